package dev.longhaul.chaos.client.probe;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Belief;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Probe.Kind;
import dev.longhaul.results.record.Probe.Result;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Reads acknowledged probe writes back, in rounds. Replication lag is not loss, so a key is missing only if a region
 * misses it several times after newer marker keys have become readable there. The same holds for a
 * wrong value, for a deleted key that is found, and for a key whose reads fail. Runs on the probes' thread.
 */
final class ReadBack {
    private static final long PAUSE = 500_000_000;
    private static final long MAX_DURATION = 600_000_000_000L;
    /** So many markers reach a given tenth of the shards or replicas in 99% of cases. */
    private static final int MARKERS = 48;
    private static final int MARKER_WRITERS = 8;
    /** Markers can be refused or lost too, so new ones follow after this many rounds. */
    private static final int ROUNDS_PER_MARKERS = 20;
    /** A round that waits for markers stays short. */
    private static final int REREADS_WHILE_WAITING = 32;
    /** On a busy host, a region reads about this many keys in each pause. */
    private static final int READERS_PER_PAUSE = 6;
    /** Keys that still fail after this long are compared with markers. */
    private static final long LASTING_ERRORS = 3_000_000_000L;
    /** A background error must not leave the markers incomplete. */
    private static final int MARKER_ATTEMPTS = 3;
    private static final int MISSES = 3;
    /** Reads that have shown lag may miss a key by chance. */
    private static final int MISSES_AFTER_LAG = 20;

    private final List<Region> regions;
    private final LoadSite site;
    private final Probes.Plan plan;
    private final ProbeKeys keys;
    private final Consumer<Probe> sink;
    private final BooleanSupplier hostIsBusy;
    private final Set<String> included = new HashSet<>();
    /** The keys without an answer. Whichever region is free reads the next one. */
    private final Deque<String> unread = new ArrayDeque<>();
    private final Set<String> unanswered = new HashSet<>();
    /** The acknowledged markers of each attempt. */
    private final List<Set<String>> markers = new ArrayList<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final WrongValues wrong = new WrongValues();
    private final UnreadableKeys unreadable;
    private boolean lagged;
    private boolean failing;
    private boolean readsAll;
    private long patience;
    private long started;
    private long deadline;
    private long lastProgress;
    /** When a key was last suspected of damage. */
    private long lastSuspect;
    private long oldKeyMissed;
    /** Since when two regions have each missed a marker that the other has read; 0 if they have not. */
    private long divergedSince;
    private int rounds;
    private int waitingRounds;
    private int unreadInRound;
    private int running;

    ReadBack(List<ProbeClient> clients, LoadSite site, Probes.Plan plan, ProbeKeys keys, Consumer<Probe> sink,
            BooleanSupplier hostIsBusy) {
        this.hostIsBusy = hostIsBusy;
        regions = clients.stream().map(Region::new).toList();
        this.site = site;
        this.plan = plan;
        this.keys = keys;
        this.sink = sink;
        unreadable = new UnreadableKeys(plan.damage(), keys);
    }

    /** Starts reading. The read-back gives up after {@code limit} nanoseconds without progress. */
    CompletableFuture<Void> start(Collection<String> wanted, long limit) {
        patience = limit;
        started = now();
        lastProgress = started;
        deadline = started + MAX_DURATION;
        include(wanted);
        round();
        return done;
    }

    static boolean isAbsent(Answer answer) {
        return answer.kind() == Answer.Kind.ABSENT || answer.done() && answer.body().isEmpty();
    }

    private void include(Collection<String> wanted) {
        wanted.stream().filter(included::add).forEach(unread::add);
    }

    /** A store that is still loading old secrets may call them absent. That is an outage until it lasts too long. */
    private boolean oldKeysMayReturn() {
        return readsAll && now() - oldKeyMissed < plan.damage();
    }

    private long now() {
        return site.now().getAsLong();
    }

    private void round() {
        unreadInRound = unread.size();
        running = 1;
        rounds++;
        regions.forEach(Region::beginRound);
        if (regions.stream().anyMatch(Region::waitsForMarkers) && waitingRounds++ % ROUNDS_PER_MARKERS == 0) {
            writeMarkers();
        }
        for (int reader = 0; reader < plan.readers(site) * regions.size(); reader++) {
            region(reader).readNext();
        }
        requestEnded();
    }

    /** Each round starts in another region, in case one of them cannot read. */
    private Region region(int number) {
        return regions.get((rounds + number) % regions.size());
    }

    private void writeMarkers() {
        String series = keys.nextSeries("marker");
        markers.add(new LinkedHashSet<>());
        IntStream.range(0, MARKER_WRITERS).forEach(first -> writeMarker(series, first, failing ? MARKER_ATTEMPTS : 1));
    }

    private void writeMarker(String series, int number, int attempts) {
        String marker = keys.key(series, number);
        running++;
        region(number % MARKER_WRITERS).client.send(Kind.WRITE, marker, false, reply -> {
            if (reply.answer().done()) {
                markers.get(markers.size() - 1).add(marker);
                if (number + MARKER_WRITERS < MARKERS) {
                    writeMarker(series, number + MARKER_WRITERS, failing ? MARKER_ATTEMPTS : 1);
                }
            } else if (attempts > 1 && !markers.get(markers.size() - 1).isEmpty()) {
                writeMarker(series, number, attempts - 1);
            }
            requestEnded();
        });
    }

    private void requestEnded() {
        if (--running > 0) {
            return;
        }
        boolean open = !unread.isEmpty() || regions.stream().anyMatch(region -> !region.misses.isEmpty());
        failing = plan.damage() > 0 && now() - started >= LASTING_ERRORS
                && unread.stream().anyMatch(unanswered::contains);
        boolean down = failing && !markers.isEmpty() && markers.stream().allMatch(Set::isEmpty);
        divergedSince = !areRegionsDiverged() ? 0 : divergedSince == 0 ? now() : divergedSince;
        boolean diverged = divergedSince > 0 && now() - divergedSince >= plan.damage();
        // However slow the system is, the first markers get written, read and used.
        boolean stuck = now() - Math.max(lastProgress, lastSuspect) > patience
                && (waitingRounds > 2 || down || regions.stream().noneMatch(Region::waitsForMarkers));
        if (open && (!stuck || divergedSince > 0 && !diverged) && now() < deadline) {
            region(0).client.schedule(PAUSE, this::round);
            return;
        }
        // A key that no reader reached keeps the result of its earlier read-back, if it had one.
        unread.stream().filter(unanswered::contains)
                .forEach(key -> region(0).record(key, Result.FAILED, now(), Belief.NOBODY, "", ""));
        regions.forEach(region -> region.misses.keySet()
                .forEach(key -> region.record(key, Result.FAILED, now(), Belief.NOBODY, "",
                        diverged ? Probe.DIVERGED : "")));
        done.complete(null);
    }

    /** Replicas of one primary lag in one direction only. Later markers would always be in transit somewhere. */
    private boolean areRegionsDiverged() {
        Set<String> first = markers.stream().filter(set -> !set.isEmpty()).findFirst().orElse(Set.of());
        return plan.damage() > 0 && regions.stream().anyMatch(one -> regions.stream()
                .anyMatch(other -> one.lacksSomeOf(other, first) && other.lacksSomeOf(one, first)));
    }

    /** A region rereads the keys that it missed itself. Another region might find them at a stale primary. */
    private final class Region {
        private final ProbeClient client;
        /** For each missed key: its misses since the reads converged. */
        private final Map<String, Integer> misses = new LinkedHashMap<>();
        private final Set<String> seenMarkers = new HashSet<>();
        private final Set<String> absentMarkers = new HashSet<>();
        private final Deque<String> due = new ArrayDeque<>();
        private boolean converged;
        /** Whether the region has read a whole set of markers, so that no shard is down. */
        private boolean healthy;
        /** The node that returned a marker in this round or the one before; otherwise nobody. */
        private int witness = Belief.NOBODY;
        private int witnessed;
        /** The readers that an error has stopped in this round. */
        private int resting;

        Region(ProbeClient client) {
            this.client = client;
        }

        boolean lacksSomeOf(Region other, Set<String> keys) {
            return keys.stream().anyMatch(
                    key -> absentMarkers.contains(key) && !seenMarkers.contains(key)
                            && other.seenMarkers.contains(key));
        }

        boolean waitsForMarkers() {
            return !converged && !misses.isEmpty() || failing && !healthy;
        }

        void beginRound() {
            converged = markers.stream().anyMatch(set -> !set.isEmpty() && seenMarkers.containsAll(set));
            if (!healthy && markers.stream().anyMatch(set -> set.size() >= MARKERS && seenMarkers.containsAll(set))) {
                healthy = true;
                lastSuspect = failing ? now() : lastSuspect;
            }
            witness = witnessed < rounds - 1 ? Belief.NOBODY : witness;
            resting = 0;
            due.clear();
            if (failing && healthy) {
                due.add(seenMarkers.iterator().next());
            }
            if (waitsForMarkers()) {
                markers.stream().flatMap(Set::stream).filter(key -> !seenMarkers.contains(key)).forEach(due::add);
            }
            misses.keySet().stream().limit(converged && !oldKeysMayReturn() ? misses.size() : REREADS_WHILE_WAITING)
                    .forEach(due::add);
        }

        /** A reader near its node could use a whole core, so it waits for a busy host up to {@code pauses} times. */
        private void readSoon(int pauses) {
            if (pauses == 0 || unreadInRound <= 0 || !hostIsBusy.getAsBoolean()) {
                readNext();
                return;
            }
            running++;
            client.schedule(PAUSE, () -> {
                readSoon(pauses - 1);
                requestEnded();
            });
        }

        /** A reader that gets an error rests until another one succeeds, and leaves the keys to the others. */
        void readNext() {
            boolean first = due.isEmpty();
            while (first && unreadInRound > 0 && !unreadable.isDue(unread.element(), now())) {
                unreadInRound--;
                unread.add(unread.remove());
                lastSuspect = witness == Belief.NOBODY ? lastSuspect : now();

            }
            if (first && unreadInRound-- <= 0 || now() >= deadline) {
                return;
            }
            running++;
            String key = first ? unread.remove() : due.remove();
            long begun = now();
            // The errors of a healthy node are no reason to leave it.
            client.send(first && witness != Belief.NOBODY ? Kind.OLD_READ : Kind.READ_BACK, key, false, reply -> {
                Answer answer = reply.answer();
                int node = reply.node();
                boolean present = answer.done() && answer.body().equals(key);
                boolean absent = isAbsent(answer);
                if (present || absent || answer.done() && WrongValues.mayBeValue(key, answer.body())) {
                    if (included.contains(key)) {
                        String value = present || absent ? "" : WrongValues.shortened(answer.body());
                        decide(key, keys.isDeleted(key) ? absent : present, value)
                                .ifPresent(result -> record(key, result, begun, node, value, ""));
                    } else if (present) {
                        seenMarkers.add(key);
                        witness = failing && healthy ? node : Belief.NOBODY;
                        witnessed = rounds;
                    } else if (absent) {
                        absentMarkers.add(key);
                    }
                    readSoon(1 + plan.readers(site) / READERS_PER_PAUSE);
                    if (resting > 0 && plan.damage() > 0) {
                        // The errors were those of single keys.
                        resting--;
                        readNext();
                    }
                } else if (first) {
                    failed(key, begun, reply);
                }
                requestEnded();
            });
        }

        private void failed(String key, long begun, ProbeClient.Reply reply) {
            boolean suspect = witness != Belief.NOBODY && reply.node() == witness && !reply.answer().done();
            if (suspect && unreadable.failed(key, now())) {
                lastProgress = now();
                // The reads of a deleted key may fail by design.
                record(key, keys.isDeleted(key) ? Result.FAILED : Result.UNREADABLE, begun, reply.node(), "",
                        reply.reason());
            } else {
                unanswered.add(key);
                unread.add(key);
            }
            if (suspect) {
                lastSuspect = now();
                readSoon(1);
            } else {
                resting++;
            }
        }

        /**
         * @param intact whether the key has its value, or is absent after its delete
         * @param value the text that the key returned in place of its value, if any
         */
        private Optional<Result> decide(String key, boolean intact, String value) {
            // A text that changes with each read, such as a message with a request ID, is no progress.
            if (intact || converged && value.isEmpty() || !misses.containsKey(key)) {
                lastProgress = now();
            }
            if (intact) {
                boolean late = misses.remove(key) != null && !wrong.has(key);
                lagged |= late;
                return Optional.of(late ? Result.LAGGED : Result.OK);
            }
            if (!readsAll && keys.found().contains(key)) {
                // Old data is gone. Reading all of it now ties the loss to this trial's fault.
                readsAll = true;
                oldKeyMissed = now();
                include(keys.found());
            }
            if (!value.isEmpty()) {
                misses.putIfAbsent(key, 0);
                if (!wrong.persists(key, value, now()) || !converged) {
                    return Optional.empty();
                }
                misses.remove(key);
                lastProgress = now();
                return Optional.of(Result.CORRUPTED);
            }
            if (misses.merge(key, converged && !oldKeysMayReturn() ? 1 : 0,
                    Integer::sum) < (lagged ? MISSES_AFTER_LAG : MISSES)) {
                return Optional.empty();
            }
            misses.remove(key);
            return Optional.of(keys.isDeleted(key) ? Result.RETURNED : Result.MISSING);
        }

        void record(String key, Result result, long begun, int node, String value, String reason) {
            if (result != Result.FAILED) {
                keys.verified(key, result);
            }
            sink.accept(new Probe(begun, site.cluster(), site.trial().get(), client.region(), Kind.READ_BACK, key,
                    false, result, now(), node, value, reason));
        }
    }
}

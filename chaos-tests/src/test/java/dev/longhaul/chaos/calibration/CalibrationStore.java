package dev.longhaul.chaos.calibration;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A key-value store with a planted behavior, which logs what really happened in the format of {@link Truth}. It uses
 * only the JDK, so that a mistake in Longhaul's measurements cannot also be in the answer.
 */
final class CalibrationStore {
    private static final long OPEN = Long.MAX_VALUE;

    /** One write. Version 0 means that the key is absent. */
    record Entry(String key, String value, long version, long time) {}

    private record Window(long from, long to) {}

    final PlantedLimits limits;
    private final Plant plant;
    private final LongSupplier clock;
    private final Consumer<String> log;
    /** The writes of each key, newest first. */
    private final Map<String, Deque<Entry>> data = new HashMap<>();
    private final List<Window> outages = new ArrayList<>();
    private final List<Program.Period> periods = new ArrayList<>();
    private final List<Program.Period> damage = new ArrayList<>();
    private final Map<Program.Anchor, Integer> anchors = new HashMap<>();
    private final SplittableRandom chance = new SplittableRandom(1);
    private final Set<String> declared = new HashSet<>();
    private Program program = Program.NONE;
    private Set<String> vitalLink = Set.of();
    private long declaringUntil;
    private long version;
    private long faultAt = Long.MIN_VALUE;
    private long staleUntil = Long.MIN_VALUE;

    CalibrationStore(Plant plant, LongSupplier clock, Consumer<String> log) {
        this.plant = plant;
        this.clock = clock;
        this.log = log;
        limits = new PlantedLimits(clock);
    }

    /** Runs a program beside the planted behavior. */
    synchronized void run(Program wanted) {
        program = wanted;
        reach(Program.Anchor.START);
    }

    private void reach(Program.Anchor anchor) {
        List<Program.Period> started = program.startedBy(anchor, anchors.merge(anchor, 1, Integer::sum),
                clock.getAsLong());
        periods.addAll(started);
        started.stream().filter(one -> one.effect() == Program.Effect.DOWN).forEach(one -> Stream.of("reads", "writes")
                .forEach(kind -> log.accept(kind + "-down " + one.from() + " " + (one.to() - one.from()))));
        started.stream()
                .filter(one -> Set.of(Program.Effect.LOSE, Program.Effect.GARBLE, Program.Effect.UNDELETE)
                        .contains(one.effect()))
                .forEach(damage::add);
    }

    /** Returns the program's episodes so far. */
    synchronized List<Program.Period> periods() {
        return List.copyOf(periods);
    }

    synchronized boolean isIn(Program.Effect effect, long time) {
        return periods.stream().anyMatch(period -> period.effect() == effect && period.contains(time));
    }

    synchronized boolean has(Program.Feature feature) {
        return program.features().contains(feature);
    }

    /** Returns whether a period of this effect is under way, and satisfies a condition. */
    private boolean during(Program.Effect effect, Predicate<Program.Period> condition) {
        return periods.stream().anyMatch(
                period -> period.effect() == effect && period.contains(clock.getAsLong()) && condition.test(period));
    }

    synchronized boolean accepts(long tokenIssued) {
        return periods.stream().noneMatch(period -> period.effect() == Program.Effect.END_SESSIONS
                && tokenIssued < period.from() && period.from() <= clock.getAsLong());
    }

    synchronized boolean failsLogin() {
        return rejects() || during(Program.Effect.LOGINS_DOWN, any -> true) || during(Program.Effect.DOWN, any -> true);
    }

    synchronized boolean failsDelete() {
        return during(Program.Effect.DELETES_DOWN, any -> true);
    }

    synchronized boolean failsPut(String key) {
        return during(latest(key).version() == 0 ? Program.Effect.CREATES_DOWN : Program.Effect.UPDATES_DOWN,
                any -> true);
    }

    synchronized boolean failsRead(String key) {
        Entry entry = latest(key);
        return entry.version() > 0 && (during(Program.Effect.OLD_READS_DOWN, period -> entry.time < period.from())
                || during(Program.Effect.NEW_READS_DOWN, period -> asOf(key, period.from()).version() == 0)
                || periods.stream().anyMatch(period -> period.effect() == Program.Effect.SEAL
                        && period.from() <= clock.getAsLong() && entry.time < period.from()
                        && entry.time >= 2 * period.from() - period.to()));
    }

    synchronized void declare(List<String> keys) {
        declared.addAll(keys);
    }

    /** Returns the nanoseconds until a key can be written; empty if another new key is in the way. */
    synchronized OptionalLong admit(String key) {
        if (!has(Program.Feature.COSTLY_KEYS) || declared.contains(key)) {
            return OptionalLong.of(0);
        }
        if (clock.getAsLong() < declaringUntil) {
            return OptionalLong.empty();
        }
        declaringUntil = clock.getAsLong() + Program.NEW_KEY_TIME;
        declared.add(key);
        return OptionalLong.of(Program.NEW_KEY_TIME);
    }

    /** Whether the next request is a background error. */
    synchronized boolean rejects() {
        return program.errors() > 0 && chance.nextDouble() < program.errors();
    }

    private void applyDamage() {
        for (Program.Period due : damage.stream().filter(one -> one.from() <= clock.getAsLong()).toList()) {
            damage.remove(due);
            Predicate<Entry> hit = write -> write.time >= 2 * due.from() - due.to() && write.time < due.from();
            List<Entry> garbled = data.values().stream().flatMap(Deque::stream).filter(hit)
                    .filter(write -> due.effect() == Program.Effect.GARBLE && write.key.equals(write.value)).toList();
            drop(switch (due.effect()) {
                case LOSE -> hit;
                case UNDELETE -> hit.and(write -> write.value.isEmpty());
                default -> garbled::contains;
            });
            garbled.forEach(write -> data.get(write.key).push(
                    new Entry(write.key, write.value.substring(0, write.key.length() / 2), write.version, write.time)));
        }
    }

    /** Starts the planted behavior. */
    synchronized void fault() {
        reach(Program.Anchor.FAULT);
        long previous = faultAt;
        faultAt = clock.getAsLong();
        log.accept("fault " + faultAt);
        switch (plant.behavior()) {
            case DOWN, READS_DOWN, NEW_CONNECTIONS_DOWN, SOME_KEYS_DOWN -> outage(faultAt, plant.length());
            case DOWN_TWICE -> {
                outage(faultAt, Plant.SECOND);
                outage(faultAt + Plant.SECOND + plant.pause(), plant.length());
            }
            case SHARD_DOWN, SMALL_SHARD_DOWN -> outages.add(new Window(faultAt, OPEN));
            case DROPS_LAST_WRITES -> drop(write -> write.version > version - plant.writes());
            case LOSES_OLD_DATA -> drop(write -> latest(write.key).time < previous);
            case STALE_READS -> staleUntil = faultAt + plant.length();
            default -> {
                // The other behaviors do not start with a fault.
            }
        }
    }

    /** Stops all requests for a time, or until the heal if the length is 0. */
    synchronized void stop(long length) {
        faultAt = length == 0 ? clock.getAsLong() : faultAt;
        outages.add(new Window(clock.getAsLong(), length == 0 ? OPEN : clock.getAsLong() + length));
    }

    /** From now on, the store serves nobody while the link between these two sites is cut. */
    synchronized void dependOn(Set<String> link) {
        vitalLink = link;
    }

    /** Returns whether the cut of a link has stopped the store. */
    synchronized boolean cut(Set<String> link) {
        boolean vital = link.equals(vitalLink);
        if (vital) {
            stop(0);
        }
        return vital;
    }

    synchronized void heal() {
        reach(Program.Anchor.HEAL);
        staleUntil = Long.MIN_VALUE;
        if (outages.removeIf(window -> window.to == OPEN)) {
            outage(faultAt, clock.getAsLong() - faultAt);
        }
    }

    /** A new leader has been elected. Returns for how many nanoseconds the old one still claims to lead. */
    synchronized long succession() {
        boolean lingers = plant.behavior() == Behavior.STALE_LEADER || plant.behavior() == Behavior.TWO_LEADERS;
        long overlap = lingers ? plant.length() : 0;
        log.accept((plant.behavior() == Behavior.TWO_LEADERS ? "same-term " : "stale-leader ") + overlap);
        return overlap;
    }

    private void outage(long from, long length) {
        outages.add(new Window(from, from + length));
        log.accept("reads-down " + from + " " + length);
        if (plant.behavior() != Behavior.READS_DOWN) {
            log.accept("writes-down " + from + " " + length);
        }
    }

    private void drop(Predicate<Entry> lost) {
        for (Entry write : data.values().stream().flatMap(Deque::stream).filter(lost).toList()) {
            data.get(write.key).remove(write);
            log.accept("dropped " + write.version + " " + write.key);
        }
    }

    /** Whether such a request fails now. */
    synchronized boolean fails(String key, boolean write, boolean newConnection) {
        long now = clock.getAsLong();
        if (periods.stream().anyMatch(period -> period.contains(now) && period.effect().stops(write)
                && (period.effect() != Program.Effect.SHARD_DOWN || slot(key) < 5))) {
            return true;
        }
        return outages.stream().anyMatch(window -> window.from <= now && now < window.to) && switch (plant.behavior()) {
            case READS_DOWN -> !write;
            case NEW_CONNECTIONS_DOWN -> newConnection;
            case SOME_KEYS_DOWN, SMALL_SHARD_DOWN -> slot(key) == 0;
            case SHARD_DOWN -> slot(key) < 5;
            default -> true;
        };
    }

    private static int slot(String key) {
        return new SplittableRandom(key.hashCode()).nextInt(10);
    }

    synchronized Entry write(String key, String value) {
        Entry write = new Entry(key, value, ++version, clock.getAsLong());
        data.computeIfAbsent(key, first -> new ArrayDeque<>()).push(write);
        return write;
    }

    /** The response to this write has been delivered. */
    synchronized void acknowledged(Entry write) {
        log.accept("acknowledged " + write.version + " " + write.key);
    }

    synchronized Entry read(String key) {
        long now = clock.getAsLong();
        applyDamage();
        if (key.contains("-probe-") && slot(key) < 2 && isIn(Program.Effect.ERROR_TEXT, now)) {
            return new Entry(key, "shard 3 is unavailable", 1, now);
        }
        if (!key.contains("-probe-") && !key.contains("-marker-") && isIn(Program.Effect.PREVIOUS_VALUE, now)) {
            return writes(key).skip(1).findFirst().orElse(latest(key));
        }
        if (during(Program.Effect.OLD_KEYS_ABSENT, period -> latest(key).time < period.from())) {
            return new Entry(key, "", 0, 0);
        }
        Optional<Entry> cached = periods.stream()
                .filter(period -> period.effect() == Program.Effect.CACHED && period.contains(now))
                .map(period -> asOf(key, period.from())).filter(entry -> entry.version() > 0).findFirst();
        if (cached.isPresent()) {
            return cached.get();
        }
        if (now >= staleUntil) {
            return latest(key);
        }
        writes(key).mapToLong(Entry::time).filter(time -> time > faultAt).min()
                .ifPresent(missed -> log.accept("stale " + (now - missed) + " " + key));
        return asOf(key, faultAt);
    }

    synchronized Entry latest(String key) {
        return asOf(key, OPEN);
    }

    private Entry asOf(String key, long time) {
        return writes(key).filter(write -> write.time <= time).findFirst().orElse(new Entry(key, "", 0, 0));
    }

    private Stream<Entry> writes(String key) {
        return data.containsKey(key) ? data.get(key).stream() : Stream.empty();
    }
}

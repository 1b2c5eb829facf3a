package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.election.Observation;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.ClusterRun;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader.ClientLinkRecord;
import dev.longhaul.results.record.RunHeader.LinkRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Write latency of a cell per client region and leader region, from its writes trials. */
final class Writes {
    /** An error that comes at most this many nanoseconds later than the usual answer is no timeout. */
    private static final long PROMPT_ERROR = 50_000_000;

    private final TreeMap<String, Pair> pairs = new TreeMap<>();

    void accept(ClusterRun run, TrialRecord trial) {
        if (trial.kind() != TrialKind.WRITES) {
            return;
        }
        for (Operation write : run.operations(new Span(trial.phases().from(), trial.phases().to()))) {
            if (run.leaderless) {
                if (write.writes()) {
                    pairs.computeIfAbsent(write.client(), client -> new Pair(run.world, client, RunEvent.NO_LEADER))
                            .accept(write, true, run.excuses(write));
                }
                continue;
            }
            Optional<Observation.Recognised> leader = run.found.leaderAt(write.t());
            if (leader.isPresent() && write.writes()) {
                boolean stayed = run.found.leaderAt(write.end()).filter(leader.get()::equals).isPresent();
                int node = leader.get().leader();
                pairs.computeIfAbsent(write.client() + "\n" + run.world.nodes().get(node),
                        key -> new Pair(run.world, write.client(), node)).accept(write, stayed, run.excuses(write));
            }
        }
    }

    List<WriteLatency> result() {
        return pairs.values().stream().map(Pair::result).toList();
    }

    /**
     * RTT(client, leader) and the round trip from the leader to the floor(n/2)-th nearest follower, by the configured base delays; empty
     * where the world lacks one of these links.
     */
    static OptionalLong bound(WorldRecord world, String client, int leader) {
        Optional<ClientLinkRecord> way = world.clientLinks().stream()
                .filter(l -> l.client().equals(client) && l.node() == leader).findFirst();
        OptionalLong commit = commitBound(world, leader);
        return way.isEmpty() || commit.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(way.get().there() + way.get().back() + commit.getAsLong());
    }

    /** The same through the node that is best for the client; empty where the world lacks the links of each. */
    static OptionalLong bound(WorldRecord world, String client) {
        return IntStream.range(0, world.nodes().size()).filter(node -> !world.witnesses().contains(node))
                .mapToObj(node -> bound(world, client, node))
                .flatMapToLong(OptionalLong::stream).min();
    }

    /** What a write takes at the least where nobody leads, ns: the way from the best node to a majority, and the turns of the processes. */
    static double least(WorldRecord world) {
        return IntStream.range(0, world.nodes().size()).mapToDouble(node -> least(world, node)).min().orElse(0);
    }

    /** What a write takes at the least under a leader, ns: its way to a majority, and the turns of the processes. */
    static double least(WorldRecord world, int leader) {
        return WriteLatency.PROCESSING + (leader < 0 ? 0 : commitBound(world, leader).orElse(0));
    }

    /** Round trip from the leader to the floor(n/2)-th nearest voting follower, ns. */
    static OptionalLong commitBound(WorldRecord world, int leader) {
        List<Integer> voting = world.votingNodes();
        long[] roundTrips = new long[voting.size()];
        for (int i = 0; i < roundTrips.length; i++) {
            int node = voting.get(i);
            if (node != leader) {
                OptionalLong there = delay(world, leader, node);
                OptionalLong back = delay(world, node, leader);
                if (there.isEmpty() || back.isEmpty()) {
                    return OptionalLong.empty();
                }
                roundTrips[i] = there.getAsLong() + back.getAsLong();
            }
        }
        // the leader itself comes first, with 0
        Arrays.sort(roundTrips);
        return OptionalLong.of(roundTrips[roundTrips.length / 2]);
    }

    private static OptionalLong delay(WorldRecord world, int from, int to) {
        return world.links().stream().filter(l -> l.from() == from && l.to() == to).mapToLong(LinkRecord::delay)
                .findFirst();
    }

    private static final class Pair {
        final WorldRecord world;
        final String client;
        final int leader;
        final List<Long> latencies = new ArrayList<>();
        /** How long the writes without an acknowledgment waited. */
        final List<Long> unanswered = new ArrayList<>();
        long refused;
        long unknown;
        long moved;

        Pair(WorldRecord world, String client, int leader) {
            this.world = world;
            this.client = client;
            this.leader = leader;
        }

        void accept(Operation write, boolean stayed, boolean late) {
            if (write.outcome() == Outcome.REFUSED) {
                refused++;
            } else if (write.outcome() == Outcome.UNKNOWN) {
                unknown++;
                if (stayed && !late) {
                    unanswered.add(write.end() - write.t());
                }
            } else if (stayed) {
                latencies.add(write.end() - write.t());
            } else {
                moved++;
            }
        }

        WriteLatency result() {
            boolean led = leader != RunEvent.NO_LEADER;
            return new WriteLatency(client, led ? world.nodes().get(leader) : WriteLatency.NO_LEADER,
                    led ? bound(world, client, leader) : bound(world, client),
                    latency(), refused, unknown, moved);
        }

        /** A write that timed out stays in the sample as a lower bound. A prompt error says nothing about latency. */
        private Sample latency() {
            Sample acknowledged = Sample.of(latencies.stream().mapToLong(Long::longValue));
            long prompt = acknowledged.median().map(Quantile::value).orElse(0L) + PROMPT_ERROR;
            return Sample.of(acknowledged.observed(),
                    unanswered.stream().mapToLong(Long::longValue).filter(waited -> waited >= prompt));
        }
    }
}

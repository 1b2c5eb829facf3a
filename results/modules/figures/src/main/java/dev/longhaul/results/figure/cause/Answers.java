package dev.longhaul.results.figure.cause;

import dev.longhaul.results.figure.downtime.Timelines;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** What the probes of one cluster got, or its workload if it had no probes. */
final class Answers {
    /** Fewer requests can grow in turn by chance. */
    private static final int LEAST_GROWING = 4;
    /** Each third of a steady growth has at least this share of it. A jump in latency has all of it in one. */
    private static final double LEAST_SHARE = 0.1;

    /** @param node the node that was asked last; -1 if the client found none */
    record Request(String client, Probe.Kind kind, long due, long end, boolean served, int node, String reason) {
        long waited() {
            return end - due;
        }
    }

    /** In the order in which they were due. */
    private final List<Request> all;

    private final List<Operation> workload;

    private Answers(Stream<Request> requests, List<Operation> workload) {
        this.workload = workload;
        all = requests.sorted(Comparator.comparingLong(Request::due)).toList();
    }

    static Answers ofProbes(Run run, TrialRecord trial) {
        return new Answers(run.probes().stream().filter(probe -> probe.cluster().equals(trial.cluster()))
                .filter(probe -> probe.periodic() || probe.kind().occasional())
                .filter(probe -> probe.result() == Probe.Result.OK || probe.result() == Probe.Result.FAILED)
                .map(probe -> new Request(probe.client(), probe.kind().series(), probe.t(), probe.end(),
                        probe.result() == Probe.Result.OK, probe.node(), probe.reason())),
                Timelines.of(run).workload(trial));
    }

    static Answers ofWorkload(List<Operation> workload) {
        return new Answers(workload.stream().map(one -> new Request(one.client(),
                one.writes() ? Probe.Kind.WRITE : Probe.Kind.READ, one.t(), one.end(), !one.failed(), one.node(), "")),
                workload);
    }

    /** Returns the requests that were due in a period. */
    Stream<Request> due(Span period) {
        return all.stream().dropWhile(one -> one.due() < period.from()).takeWhile(one -> one.due() < period.to());
    }

    /** Returns the requests that were both due and served within a period. */
    Stream<Request> served(Span period) {
        return due(period).filter(one -> one.served() && one.end() < period.to());
    }

    /** Returns when the first write of a period was acknowledged to anybody; the period's end if none was. */
    long firstCommit(Span period) {
        LongStream ofProbes = served(period).filter(one -> one.kind() == Probe.Kind.WRITE).mapToLong(Request::end);
        LongStream ofWorkload = workload.stream()
                .filter(one -> one.writes() && one.outcome() == Operation.Outcome.OK && period.contains(one.t()))
                .mapToLong(Operation::end);
        return LongStream.concat(ofProbes, ofWorkload).reduce(period.to(), Math::min);
    }

    /** Returns the nodes that a site's clients ever asked. */
    Set<Integer> entries(String client) {
        return all.stream().filter(one -> one.client().equals(client) && one.node() >= 0).map(Request::node)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether the waits of some served requests grew steadily, up to the last of them. */
    static boolean keptGrowing(List<Request> served) {
        // The requests that were held during a failover come first, and each waits less than the one before.
        int shortest = 0;
        for (int at = 0; at < served.size(); at++) {
            if (served.get(at).waited() <= served.get(shortest).waited()) {
                shortest = at;
            }
        }
        List<Request> rest = served.subList(shortest, served.size());
        if (rest.size() < LEAST_GROWING) {
            return false;
        }
        int steps = LEAST_GROWING - 1;
        long growth = rest.getLast().waited() - rest.getFirst().waited();
        for (int step = 0; step < steps; step++) {
            long before = rest.get(step * (rest.size() - 1) / steps).waited();
            long after = rest.get((step + 1) * (rest.size() - 1) / steps).waited();
            if (after - before < LEAST_SHARE * growth) {
                return false;
            }
        }
        return growth >= Wait.IN_FLIGHT;
    }
}

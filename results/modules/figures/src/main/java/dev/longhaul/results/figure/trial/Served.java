package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A part of a trial in which one node acknowledged all writes: what its clients saw of who leads, and where.
 *
 * @param node that acknowledged them
 * @param region in which it is
 * @param from when the first of them was acknowledged, ns since the trial's first operation
 * @param without for how long nobody had acknowledged a write before it, ns; of the first 0
 * @param latency of them all, from the moment when the client wanted to write
 */
public record Served(int node, String region, long from, long without, Sample latency) {
    /** The parts of a trial, in order. */
    public static List<Served> of(Run run, TrialRecord trial) {
        WorldRecord world = run.header().worlds().stream().filter(one -> one.name().equals(trial.cell().world()))
                .findFirst().orElseThrow();
        List<Operation> operations = of(trial, run);
        List<Operation> writes = acknowledged(operations);
        List<Served> parts = new ArrayList<>();
        long begun = operations.stream().mapToLong(Operation::t).min().orElse(0);
        for (int first = 0; first < writes.size();) {
            int node = writes.get(first).node();
            int next = first + 1;
            while (next < writes.size() && writes.get(next).node() == node) {
                next++;
            }
            long from = writes.get(first).end();
            parts.add(new Served(node, world.nodes().get(node), from - begun,
                    first == 0 ? 0 : from - writes.get(first - 1).end(),
                    Sample.of(writes.subList(first, next).stream().mapToLong(write -> write.end() - write.t()))));
            first = next;
        }
        return parts;
    }

    /**
     * Returns one part for each node, over the whole trial. Its {@code without} is the longest time in which that node
     * acknowledged no write, from its first one up to the last write that was due.
     */
    public static List<Served> byNode(Run run, TrialRecord trial) {
        List<Operation> operations = of(trial, run);
        List<Operation> writes = acknowledged(operations);
        long due = operations.stream().filter(Operation::writes).mapToLong(Operation::t).max().orElse(0);
        Map<Integer, Served> firsts = new TreeMap<>();
        of(run, trial).forEach(part -> firsts.putIfAbsent(part.node, part));
        return firsts.values().stream().map(first -> {
            List<Operation> own = writes.stream().filter(write -> write.node() == first.node).toList();
            long gap = Math.max(longestWithout(own), due - own.get(own.size() - 1).end());
            return new Served(first.node, first.region, first.from, gap,
                    Sample.of(own.stream().mapToLong(write -> write.end() - write.t())));
        }).toList();
    }

    /**
     * Returns the longest write gap of all clients together, in nanoseconds, up to the last write that was due. Unlike
     * write downtime, it needs no single fault to count from, so it suits a scenario with many.
     */
    public static long longestWithout(Run run, TrialRecord trial) {
        return longestWithout(of(trial, run));
    }

    static long longestWithout(List<Operation> operations) {
        long longest = 0;
        long last = -1;
        for (Operation write : acknowledged(operations)) {
            longest = last < 0 ? longest : Math.max(longest, write.end() - last);
            last = write.end();
        }
        long wanted = operations.stream().filter(Operation::writes).mapToLong(Operation::t).max().orElse(0);
        return last < 0 ? longest : Math.max(longest, wanted - last);
    }

    private static List<Operation> of(TrialRecord trial, Run run) {
        return run.operations().stream().filter(one -> one.trial().equals(trial.trial())).toList();
    }

    private static List<Operation> acknowledged(List<Operation> operations) {
        return operations.stream()
                .filter(one -> one.writes() && one.node() >= 0 && one.outcome() == Operation.Outcome.OK)
                .sorted(Comparator.comparingLong(Operation::end)).toList();
    }
}

package dev.longhaul.results.safety;

import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The period whose writes a failover may lose within the RPO. It splits the workload's history in two: what the old
 * primary served, and what remains without the writes of this period. Both must pass all checks.
 *
 * @param from writes that were acknowledged before this must survive
 * @param to when the old primary stopped serving
 * @param isolatedTo the same for the clients that were cut off with it
 * @param resumed when its successor first acknowledged a probe
 * @param isolated whether a client region was cut off
 * @param proven whether a probe write was lost
 */
record Rollback(long from, long to, long isolatedTo, long resumed, Predicate<String> isolated, boolean proven) {
    /** Returns whether the rollback can explain anything in a history. */
    boolean touches(List<Operation> history) {
        return history.stream().anyMatch(one -> one.writes() && covers(one));
    }

    private long lastServed(Operation request) {
        return isolated.test(request.client()) ? Math.max(to, isolatedTo) : to;
    }

    private boolean covers(Operation request) {
        return request.outcome() == Outcome.OK && request.end() >= from && request.end() < resumed
                && request.invoked() <= lastServed(request);
    }

    /** Returns what the old primary served. */
    List<Operation> before(List<Operation> history) {
        List<Operation> served = new ArrayList<>();
        for (Operation request : history) {
            if (request.end() <= lastServed(request)) {
                served.add(request);
            } else if (request.writes() && request.invoked() < resumed) {
                served.add(uncertain(request));
            }
        }
        return served;
    }

    /** Returns the history in which each write of the period may be gone, together with the reads that saw it. */
    List<Operation> after(List<Operation> history) {
        List<Operation> remaining = new ArrayList<>();
        for (Operation request : history) {
            if (!covers(request)) {
                remaining.add(request);
            } else if (request.writes()) {
                remaining.add(uncertain(request));
            }
        }
        return remaining;
    }

    private static Operation uncertain(Operation write) {
        if (write.outcome() != Outcome.OK) {
            return write;
        }
        return new Operation(write.t(), write.cluster(), write.trial(), write.client(), write.process(), write.op(),
                write.key(), write.value(), Outcome.UNKNOWN, write.sent(), write.end(), write.node(), 0, 0,
                write.leader());
    }

    /** Returns whether a write that the successor lacked at first may have come back. Then its reads were stale. */
    boolean mayReappear(KeyHistory key) {
        List<Operation> undone = key.acknowledged().stream().filter(this::covers).toList();
        List<Operation> later = key.operations().stream()
                .filter(one -> one.outcome() == Outcome.OK && !one.op().equals("stale_get"))
                .filter(one -> one.invoked() > to && !covers(one)).toList();
        if (undone.isEmpty() || later.isEmpty()) {
            return false;
        }
        return switch (key.kind()) {
            case REGISTER -> valueReappears(key, undone, later);
            case LIST -> elementReappears(Contents.of(key), undone, later);
            // Their reads do not tell which write they saw.
            case COUNTER, LOCK, MIXED -> !proven;
        };
    }

    private boolean valueReappears(KeyHistory key, List<Operation> undone, List<Operation> later) {
        Operation first = later.stream().min(Comparator.comparingLong(Operation::end)).orElseThrow();
        Set<String> gone = undone.stream().map(Age::value).collect(Collectors.toCollection(HashSet::new));
        gone.remove(Age.value(first));
        key.attempted().stream().filter(write -> write.end() >= from && !covers(write)).map(Age::value)
                .forEach(gone::remove);
        return later.stream().filter(one -> one.invoked() > first.end()).flatMap(one -> found(one).stream())
                .anyMatch(gone::contains);
    }

    private static Optional<String> found(Operation request) {
        if (request.op().equals("cas")) {
            return Age.expected(request);
        }
        return request.writes() ? Optional.empty() : Optional.of(request.value());
    }

    private static boolean elementReappears(Contents list, List<Operation> undone, List<Operation> later) {
        List<Operation> reads = later.stream().filter(one -> !one.writes())
                .sorted(Comparator.comparingLong(Operation::end)).toList();
        if (reads.isEmpty()) {
            return false;
        }
        List<Operation> gone = list.missing(reads.getFirst(), undone);
        return reads.stream().filter(read -> read.invoked() > reads.getFirst().end())
                .anyMatch(read -> list.missing(read, gone).size() < gone.size());
    }
}

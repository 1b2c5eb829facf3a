package dev.longhaul.results.measure;

import dev.longhaul.results.record.Operation;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * How the clients' writes fared in one period of each of several trials. Times are in nanoseconds.
 *
 * @param downtime one value for each trial: the longest wait for a successful write in any client region
 * @param latencies of the acknowledged writes, by client region
 * @param errors the writes that were refused or got no response, of all writes
 */
@API(status = API.Status.INTERNAL)
public record ClientImpact(Sample downtime, Map<String, Sample> latencies, Proportion errors) {
    static final ClientImpact NONE = new ClientImpact(Sample.EMPTY, Map.of(), Proportion.of(0, 0));

    /**
     * Measures the writes that were due in a period. A wait that is open at its end lasts until a later write succeeds.
     *
     * @param writes of one trial, by the time at which they were due
     */
    static ClientImpact of(List<Operation> writes, Span period, Lateness lateness) {
        List<Operation> due = writes.stream()
                .filter(write -> write.t() >= period.from() && write.t() < period.to() && !lateness.excuses(write))
                .toList();
        Map<String, Sample> latencies = new TreeMap<>();
        byClient(due.stream().filter(ClientImpact::acknowledged).toList()).forEach((client, own) -> latencies
                .put(client, Sample.of(own.stream().mapToLong(write -> write.end() - write.t()))));
        Sample downtime = byClient(writes.stream().filter(write -> write.t() >= period.from()).toList()).values()
                .stream().map(own -> longestWait(own, period, lateness))
                .max(Comparator.comparingLong(Sample::longest)).orElse(Sample.EMPTY);
        return new ClientImpact(downtime, latencies,
                Proportion.of(due.stream().filter(write -> !acknowledged(write)).count(), due.size()));
    }

    private static Sample longestWait(List<Operation> writes, Span period, Lateness lateness) {
        int end = 0;
        while (end < writes.size()
                && (writes.get(end).t() < period.to() || end == 0 || !acknowledged(writes.get(end - 1)))) {
            end++;
        }
        List<Operation> meant = writes.subList(0, end);
        Operation first = meant.get(0);
        // Clients write only a few times a second. If the first write succeeds, nobody waited before it was due.
        long from = acknowledged(first) ? first.t() : period.from();
        return Wait.longest(meant, from, meant.stream().mapToLong(Operation::end).max().orElseThrow(),
                (since, until) -> lateness.of(first.cluster(), first.client(), since, until)).sample();
    }

    private static Map<String, List<Operation>> byClient(Collection<Operation> writes) {
        return writes.stream().collect(Collectors.groupingBy(Operation::client, TreeMap::new, Collectors.toList()));
    }

    private static boolean acknowledged(Operation write) {
        return write.outcome() == Operation.Outcome.OK;
    }

    ClientImpact plus(ClientImpact other) {
        Map<String, Sample> both = new TreeMap<>(latencies);
        other.latencies.forEach((client, times) -> both.merge(client, times, Sample::plus));
        return new ClientImpact(downtime.plus(other.downtime), both,
                Proportion.of(errors.hits() + other.errors.hits(), errors.n() + other.errors.n()));
    }

    /** Returns the write latency of the client region with the highest median. */
    public Sample latency() {
        return latencies.values().stream().max(Comparator.comparingLong(times -> times.median().orElseThrow().value()))
                .orElse(Sample.EMPTY);
    }
}

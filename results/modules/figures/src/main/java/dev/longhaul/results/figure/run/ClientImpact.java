package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.downtime.Lateness;
import dev.longhaul.results.figure.downtime.Requests;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How the clients' writes fared in one period of each of several trials. Times are in nanoseconds.
 *
 * @param downtime one value for each trial: the longest wait for a successful write in any client region
 * @param latencies of the acknowledged writes, by client region
 * @param errors the writes that were refused or got no response, of all writes
 */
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
        Requests.byClient(due.stream().filter(ClientImpact::acknowledged)).forEach((client, own) -> latencies
                .put(client, Sample.of(own.stream().mapToLong(write -> write.end() - write.t()))));
        Sample downtime = Requests.byClient(writes.stream()).values().stream()
                .flatMap(own -> Requests.longestWaitFrom(own, period, lateness).stream()).map(Wait::sample)
                .max(Comparator.comparingLong(Sample::longest)).orElse(Sample.EMPTY);
        return new ClientImpact(downtime, latencies,
                Proportion.of(due.stream().filter(Operation::failed).count(), due.size()));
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

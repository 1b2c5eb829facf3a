package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.election.Takeover;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * Which trials of one kind and cell tell a time: those whose error is small beside what such trials take, their median. Beside its own time the
 * short ones would be left out and the long ones kept. No time is expected to be shorter than the least election timeout.
 */
public final class ExactTrials {
    private ExactTrials() {
    }

    /** Of these the ones that have a time to a leader, and tell it well enough. */
    public static List<TrialResult> ofLeader(List<TrialResult> trials) {
        List<TrialResult> timed = trials.stream().filter(r -> r.takeover().isPresent()).toList();
        return exact(timed, timed.stream().mapToLong(r -> r.takeover().orElseThrow().total()),
                r -> r.replacedAtOnce() ? 0 : r.decisiveError().ofElection());
    }

    /** Of these the ones that have a time to a first write, and tell it well enough. */
    public static List<TrialResult> ofFirstWrite(List<TrialResult> trials) {
        List<TrialResult> timed = trials.stream().filter(r -> !r.firstWrite().isEmpty()).toList();
        return exact(timed, timed.stream().flatMap(r -> r.firstWrite().values().stream()).mapToLong(Sample::sum),
                r -> r.decisiveError().ofFirstWrite());
    }

    private static List<TrialResult> exact(List<TrialResult> timed, LongStream times,
            ToLongFunction<TrialResult> error) {
        if (timed.stream().allMatch(r -> error.applyAsLong(r) == 0)) {
            return timed;
        }
        double usual = Math.max(timed.get(0).trial().cell().timeouts().least(),
                Sample.of(times).median().orElseThrow().value());
        return timed.stream().filter(r -> TrialError.small(error.applyAsLong(r), usual)).toList();
    }

    /** Whether its error is small beside the wait of a trial that saw no leader, or no write: else what was off may be why. */
    public static boolean waitedInVain(TrialResult result) {
        long waited = result.takeover().map(Takeover::total)
                .or(() -> result.fault().map(fault -> result.trial().phases().to() - fault.inEffect()))
                .or(() -> SteadyState.planned(result.trial(), result.fault().map(FaultRecord::t)).map(Span::length))
                .orElse(0L);
        long error = result.error().ofElection();
        return error == 0 || TrialError.small(error, waited);
    }
}

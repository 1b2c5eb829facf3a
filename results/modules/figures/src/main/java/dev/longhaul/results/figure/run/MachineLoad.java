package dev.longhaul.results.figure.run;

import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import java.util.List;
import java.util.stream.Stream;

/**
 * Whether the machine was busy with something else, by what a run can see of that: links between its nodes took longer than they were told to, or
 * trials were left out for it.
 *
 * @param trials that measured their links
 * @param late those in which a pair was beyond the tolerance
 * @param worst longest that a round trip took too long, ns
 * @param leftOut whether trials were left out because of it
 */
public record MachineLoad(int trials, int late, long worst, boolean leftOut) {
    static MachineLoad of(Run run) {
        List<TrialRecord> real = run.header().backendDescription().simulated() ? List.of() : run.trials();
        return of(real, run.header().cells().stream().flatMap(cell -> cell.leftOut().stream())
                .anyMatch(left -> left.cause() == SkipCause.HOST_BUSY));
    }

    private static MachineLoad of(List<TrialRecord> all, boolean leftOut) {
        List<List<PairProbe>> measured = all.stream()
                .map(trial -> Stream.concat(trial.before().stream(), trial.after().stream())
                        .filter(pair -> pair.measured() >= 0).toList())
                .filter(pairs -> !pairs.isEmpty()).toList();
        return new MachineLoad(measured.size(),
                (int) measured.stream().filter(pairs -> pairs.stream().anyMatch(MachineLoad::late)).count(),
                measured.stream().flatMap(List::stream).filter(MachineLoad::late)
                        .mapToLong(pair -> pair.measured() - pair.configured()).max().orElse(0),
                leftOut);
    }

    private static boolean late(PairProbe pair) {
        return !pair.ok() && pair.measured() > pair.configured();
    }

    /** In more than half of the trials: a single slow link, or one moment, is not the machine. */
    public boolean busy() {
        return leftOut || 2 * late > trials;
    }
}

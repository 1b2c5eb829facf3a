package dev.longhaul.chaos.experiment;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SkipCause;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** How a run ends, for scripts. */
public enum ExitCode {
    AS_WANTED(0),
    UNSAFE(1),
    UNKNOWN(2),
    OBJECTIVE_MISSED(3),
    HARNESS_FAILED(4);

    private final int code;

    ExitCode(int code) {
        this.code = code;
    }

    /** The process's exit status. */
    public int code() {
        return code;
    }

    /** The worst that is true of a run: a violation outweighs all else; a slow world is nothing to fail for unless an objective says so. */
    public static ExitCode of(Analysis analysis, boolean harnessFailed) {
        int code = analysis.exitCode();
        ExitCode judged = Stream.of(values()).filter(exit -> exit.code == code).findFirst().orElseThrow();
        if (harnessFailed && judged != UNSAFE) {
            return HARNESS_FAILED;
        }
        return judged == AS_WANTED && !Unmeasured.worlds(analysis).isEmpty() ? UNKNOWN : judged;
    }

    /** Judges a run directory. One that lacks planned trials because it stopped early is at best unknown. */
    @API(status = API.Status.INTERNAL)
    public static ExitCode ofStored(Analysis analysis) {
        RunHeader run = analysis.run().header();
        ExitCode judged = of(analysis, run.status().equals("failed"));
        return judged == AS_WANTED && (!run.status().equals("complete") || gaveUp(run)) ? UNKNOWN : judged;
    }

    /** A shard is inconclusive by itself if it lacks a kind of trial. That only matters if it was meant to have one. */
    static boolean gaveUp(RunHeader run) {
        return run.exitCode() == UNKNOWN.code && givenUp(run).isPresent();
    }

    /** Says why Longhaul gave up trials of a configuration, as when its product did not start. */
    static Optional<String> givenUp(RunHeader run) {
        return run.cells().stream().flatMap(cell -> cell.leftOut().stream()
                .filter(left -> left.cause() == SkipCause.OTHER && cell.trials().containsKey(left.kind()))
                .map(left -> "trials of " + run.label(cell.cell()) + " were skipped (" + left.why().split(" \\| ")[0]
                        + ")"))
                .findFirst();
    }
}

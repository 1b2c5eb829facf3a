package dev.longhaul.chaos.cli;

import dev.longhaul.results.page.text.RpoText;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.VerdictFiles;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.safety.IllegalHistory;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.safety.linearizability.ContradictionText;
import dev.longhaul.results.safety.linearizability.Limits;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code longhaul recheck DIR}: every verdict again, from the run directory alone; also of a run that is still going or whose harness was killed. A line a
 * check, then what was found; {@code verdicts.json} and {@code contradictions/} are written anew. Exit codes: {@link ExitCode}.
 */
@Command(name = "recheck", mixinStandardHelpOptions = true, description = {
        "Repeats the safety checks of a run, even an unfinished one.",
        "Rewrites verdicts.json in the run directory."}, footer = {
                "  longhaul recheck results/runs/RUN"})
final class RecheckCommand implements Callable<Integer> {
    private static final int SHOWN = 5;

    @Spec
    private CommandSpec spec;

    @Option(names = "--budget", paramLabel = "TIME", defaultValue = "40s", description = "Time limit for the linearizability check, after which the"
            + " verdict is UNKNOWN. Default: ${DEFAULT-VALUE}")
    private Duration budget = Duration.ofSeconds(40);

    @Parameters(paramLabel = "DIR", description = "A run directory.")
    private Path directory;

    @Override
    public Integer call() throws Exception {
        PrintWriter out = spec.commandLine().getOut();
        Writable.input(directory);
        Run run = RunReader.read(directory);
        run.remarks().forEach(remark -> out.println("remark: " + remark));
        Summary.gaps(run).forEach(out::println);
        Safety safety = Safety.of(run, Limits.ofTime(budget), (check, nanos) -> line(out, check,
                nanos));
        for (CheckResult check : safety.checks()) {
            check.violations().stream().sorted(Comparator.comparing(Violation::allowed)).limit(SHOWN)
                    .forEach(violation -> tell(out, check, violation));
            if (check.violations().size() > SHOWN) {
                out.println(check.name() + ": " + (check.violations().size() - SHOWN) + " more in verdicts.json");
            }
        }
        safety.illegal().stream().limit(1).forEach(history -> explain(out, history));
        VerdictFiles.write(run, safety, directory);
        Analysis analysis = Analysis.of(run, safety);
        Summary.exitReason(new Facts(analysis)).ifPresent(out::println);
        out.flush();
        return analysis.evaluation().ending().code();
    }

    private static void line(PrintWriter out, CheckResult check, long nanos) {
        out.println(check.name() + " " + check.answer() + " " + check.examined() + " operations " + nanos / 1_000_000
                + " ms" + (check.remark().isEmpty() ? "" : " (" + check.remark() + ")"));
        out.flush();
    }

    private static void tell(PrintWriter out, CheckResult check, Violation violation) {
        out.println(check.name() + ": " + (violation.trial().isEmpty() ? "" : violation.trial() + ": ")
                + violation.detail() + (violation.allowed() ? " (allowed by the RPO)" : "")
                + RpoText.objection(List.of(violation)).map(why -> " (" + why + ")").orElse(""));
    }

    private static void explain(PrintWriter out, IllegalHistory history) {
        ContradictionText.lines(history.contradiction(), true).forEach(line -> out.println("    " + line));
        out.println("    sequentially consistent: " + VerdictFiles.yes(history.sequential()));
    }
}

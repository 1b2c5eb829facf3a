package dev.longhaul.chaos.cli;

import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.ComparisonReport;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.study.Comparison;
import dev.longhaul.results.page.study.ComparisonPage;
import dev.longhaul.results.page.text.LinkNotes;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.safety.answer.CheckResult;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul compare DIR1 DIR2}: two runs side by side. Exits with 1 if one is unsafe, and 2 if one is partial. */
@Command(name = "compare", mixinStandardHelpOptions = true, description = {
        "Compares two runs, with a confidence interval for each difference."}, footer = {
                "  longhaul compare results/runs/BEFORE results/runs/AFTER"})
final class CompareCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "DIR1", description = "The baseline run.")
    private Path first;

    @Parameters(index = "1", paramLabel = "DIR2", description = "The run to compare with the baseline.")
    private Path second;

    @Option(names = "--out", paramLabel = "FILE", description = "The page to write. A JSON file goes beside it."
            + " Default: DIR2/comparison.html")
    private Path out;

    @Override
    public Integer call() throws Exception {
        Run before = RunReader.read(first);
        Run after = RunReader.read(second);
        Path file = out == null ? second.resolve("comparison.html") : out;
        Writable.file("--out", file);
        Comparison comparison = Comparison.of(Analysis.of(before), Analysis.of(after));
        Path page = ComparisonReport.write(comparison, file);
        ComparisonPage figures = new ComparisonPage(comparison);
        System.out.print(figures.text());
        LinkNotes.difference(before.header(), after.header()).map(TerminalText::paragraph)
                .ifPresent(System.out::println);
        List<Run> partial = Stream.of(before, after).filter(run -> !Summary.gaps(run).isEmpty()).toList();
        partial.forEach(run -> System.out.println(run.directory() + ": " + Summary.gaps(run).get(0)));
        System.out.println("json: " + ComparisonReport.json(page).toAbsolutePath().normalize());
        System.out.println("Result: " + figures.title());
        System.out.println("comparison: " + page.toAbsolutePath().normalize());
        if (unsafe(comparison.before()) || unsafe(comparison.after())) {
            return ExitCode.UNSAFE.code();
        }
        return (partial.isEmpty() ? ExitCode.AS_WANTED : ExitCode.UNKNOWN).code();
    }

    private static boolean unsafe(Analysis run) {
        return run.safety().answer() == CheckResult.Answer.ILLEGAL;
    }
}

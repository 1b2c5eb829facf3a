package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.experiment.ExitCode;
import dev.longhaul.chaos.experiment.Optimiser;
import dev.longhaul.chaos.experiment.Summary;
import dev.longhaul.chaos.experiment.Unmeasured;
import dev.longhaul.chaos.scenario.DocumentedFile;
import dev.longhaul.results.decision.Documented;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.report.Report;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul report DIR}: the report again, from the run directory alone. */
@Command(name = "report", description = "Rebuilds the report of a run directory.", mixinStandardHelpOptions = true)
final class ReportCommand implements Callable<Integer> {
    @Parameters(paramLabel = "DIR", description = "A directory under results/runs.")
    private Path directory;

    @Option(names = "--documented", paramLabel = "FILE", description = "What the decision page is to show beside what was measured (YAML).")
    private Optional<Path> documented = Optional.empty();

    @Override
    public Integer call() throws Exception {
        Writable.input(directory);
        if (documented.isPresent()) {
            Documented.write(directory, DocumentedFile.read(documented.get()));
        }
        Optimiser.leaveOut();
        Analysis analysis = Analysis.of(RunReader.read(directory));
        Path page = Report.write(analysis, directory);
        System.out.println(Summary.of(analysis));
        HarnessFailure.summary(analysis.run().header()).or(() -> Unmeasured.told(analysis))
                .ifPresent(System.out::println);
        System.out.println("report: " + page.toAbsolutePath().normalize());
        return ExitCode.of(analysis, "failed".equals(analysis.run().header().status())).code();
    }
}

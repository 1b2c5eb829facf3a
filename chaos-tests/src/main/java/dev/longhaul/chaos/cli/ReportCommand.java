package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.experiment.ExitCode;
import dev.longhaul.chaos.experiment.Optimiser;
import dev.longhaul.chaos.experiment.Summary;
import dev.longhaul.chaos.scenario.DocumentedFile;
import dev.longhaul.results.decision.Documented;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.report.Report;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul report DIR}: the report again, from the run directory alone. */
@Command(name = "report", mixinStandardHelpOptions = true, description = {
        "Rebuilds the report from a run directory."}, footer = {
                "  longhaul report results/runs/RUN"})
final class ReportCommand implements Callable<Integer> {
    @Parameters(paramLabel = "DIR", description = "A run directory.")
    private Path directory;

    @Option(names = "--documented", paramLabel = "FILE", description = "A YAML file of vendor-documented figures to add to the decision page.")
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
        System.out.println(Summary.ending(analysis, page));
        return ExitCode.of(analysis, "failed".equals(analysis.run().header().status())).code();
    }
}

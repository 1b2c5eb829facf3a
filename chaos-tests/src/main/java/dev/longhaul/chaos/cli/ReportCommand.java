package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.DocumentedFile;
import dev.longhaul.chaos.input.ObjectiveSettings;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Setting;
import dev.longhaul.chaos.input.SettingValues;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.chaos.runner.host.Optimiser;
import dev.longhaul.chaos.tool.sweep.SweepRun;
import dev.longhaul.results.figure.Documented;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.FindingList.Baseline;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.store.SweepDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul report DIR}: the report again, from the run or sweep directory alone. */
@Command(name = "report", mixinStandardHelpOptions = true, description = {
        "Rebuilds the report from a run or sweep directory. Objectives replace those of the run, in this "
                + "report only."}, footer = {
                        "  longhaul report results/runs/RUN",
                        "  longhaul report results/runs/RUN --objective.rto 10s"})
final class ReportCommand implements Callable<Integer>, Flags.TakesProperties {
    @Parameters(paramLabel = "DIR", description = "A run or sweep directory.")
    private Path directory;

    @Option(names = "--documented", paramLabel = "FILE", description = "A YAML file of vendor-documented figures to "
            + "show in the comparison of products (decision.html).")
    private Optional<Path> documented = Optional.empty();

    @Option(names = "--author", paramLabel = "TEXT", description = "The author that the test record names.")
    private Optional<String> author = Optional.empty();

    @Option(names = "--baseline", paramLabel = "DIR", description = {
            "An earlier run to compare with. The test record marks each finding as new, unchanged or fixed."})
    private Optional<String> baseline = Optional.empty();

    @Mixin
    private PropertyOptions properties;

    @Override
    public List<Setting<?>> properties() {
        return ObjectiveSettings.properties();
    }

    @Override
    public Integer call() throws Exception {
        refuseOthers("report", properties.given, "");
        if (properties.printHelp()) {
            return 0;
        }
        Writable.input(directory);
        return SweepDirectory.isOne(directory) ? reportSweep() : reportRun();
    }

    private int reportSweep() throws IOException {
        refuseForSweep("--documented", documented);
        refuseForSweep("--author", author);
        refuseForSweep("--baseline", baseline);
        properties.given.forEach((name, value) -> refuseForSweep("--" + name, Optional.of(value)));
        Optimiser.leaveOut();
        return SweepCommand.conclude(SweepRun.report(directory));
    }

    private void refuseForSweep(String option, Optional<?> value) {
        if (value.isPresent()) {
            throw new BadOption(option, value.get().toString(),
                    directory + " holds a sweep, and this option applies only to runs. Remove it.");
        }
    }

    private int reportRun() throws IOException {
        Map<String, Long> objectives = ObjectiveSettings
                .chosen(new SettingValues(RunProperties.withReleasedNames(properties.given)));
        Optional<String> name = author.map(text -> parse(Settings.AUTHOR, text));
        Optional<Baseline> earlier = baseline.map(text -> parse(Settings.BASELINE, text));
        if (name.isPresent() || earlier.isPresent()) {
            RunHeader run = RunReader.header(directory);
            if (earlier.filter(before -> !before.precedes(run)).isPresent()) {
                throw new BadOption("--baseline", baseline.orElseThrow(), "that run did not start before " + run.id()
                        + ". Pass the later run as DIR, and the earlier run as --baseline.");
            }
            RecordInputs.read(directory).with(name, earlier).write(directory);
        }
        if (documented.isPresent()) {
            Documented.write(directory, DocumentedFile.read(documented.get()));
        }
        Optimiser.leaveOut();
        Analysis analysis = Analysis.of(judgedBy(objectives, RunReader.read(directory)));
        Path page = Report.write(analysis, directory);
        System.out.println(Summary.ending(analysis, page));
        return analysis.evaluation().ending().code();
    }

    private Run judgedBy(Map<String, Long> objectives, Run run) {
        if (objectives.isEmpty()) {
            return run;
        }
        List<String> remarks = new ArrayList<>(run.remarks());
        remarks.add("This report was rebuilt with " + Words.list(properties.given.entrySet().stream()
                .map(given -> "--" + given.getKey() + " " + given.getValue()).toList())
                + ". The run's own objectives are in run.json.");
        return run.withHeader(run.header().withObjectives(objectives)).withRemarks(remarks);
    }

    private static <T> T parse(Setting<T> setting, String text) {
        try {
            return setting.parser().parse(setting.name(), text);
        } catch (BadChoice wrong) {
            throw new BadOption("--" + setting.name(), text, wrong.cure());
        }
    }
}

package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.results.figure.Documented;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.store.RunWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Analyzes a run after its last trial, writes the report, and decides the exit code. */
record RunConclusion(RunConfig config, Console console, RunWriter writer, Header header, ShutdownHook stop) {
    /** @param failed whether the harness failed during the trials */
    Finished conclude(boolean failed) throws IOException {
        try {
            Run run = RunReader.readOwn(writer.directory())
                    .withHeader(header.ended(failed ? ExitCode.HARNESS_FAILED : ExitCode.AS_WANTED));
            Analysis analysis = Analysis.of(run);
            return writer.failure().isEmpty()
                    ? finish(analysis, failed)
                    : cutShort(analysis);
        } catch (OutOfMemoryError tooLarge) {
            return tooLarge(failed);
        }
    }

    /** Writes the report of a run that a signal has stopped. The process ends when this returns. */
    void afterInterrupt() {
        Path directory = writer.directory();
        try {
            Analysis analysis = Analysis.of(RunReader.read(directory));
            console.afterLast(System.lineSeparator() + Summary.ending(analysis, writeReport(analysis), false));
        } catch (IOException | RuntimeException | OutOfMemoryError failure) {
            console.afterLast("Cannot write the report (" + failure + "). Run 'longhaul report "
                    + ConfigurationFile.word(directory.toString()) + "'.");
        }
    }

    private Path writeReport(Analysis analysis) throws IOException {
        return stop.report(() -> {
            if (config.find(Settings.DOCUMENTED).isPresent()) {
                Documented.write(writer.directory(), config.get(Settings.DOCUMENTED));
            }
            keepRecordInputs(analysis);
            return Report.write(analysis, writer.directory());
        });
    }

    /** There is a run, and no room in memory to judge it: another process may have it. */
    private Finished tooLarge(boolean failed) throws IOException {
        Path directory = writer.directory();
        ExitCode exit = failed ? ExitCode.HARNESS_FAILED : ExitCode.UNKNOWN;
        RunHeader ended = header.ended(exit);
        stop.header(ended);
        console.block("UNKNOWN: the run is too large to analyze in " + (Runtime.getRuntime().maxMemory() >> 20)
                + " MiB of heap. All data is saved in " + directory
                + ". Set a larger heap with JAVA_TOOL_OPTIONS=-XmxSIZE, then run 'longhaul recheck "
                + ConfigurationFile.word(directory.toString())
                + "' and 'longhaul report " + ConfigurationFile.word(directory.toString()) + "'.");
        return new Finished(directory, directory, Analysis.of(Run.of(directory, ended)), exit);
    }

    /** The disk took no more: the verdict is of what it has, and open unless that is a violation. */
    private Finished cutShort(Analysis analysis) {
        Path directory = writer.directory();
        boolean unsafe = analysis.evaluation().ending(false).exit() == ExitCode.UNSAFE;
        ExitCode exit = unsafe ? ExitCode.UNSAFE : ExitCode.UNKNOWN;
        String end = "";
        try {
            stop.header(header.cutShort(exit));
        } catch (IOException full) {
            end = " Longhaul could not record this failure in run.json either.";
        }
        console.block(System.lineSeparator() + Summary.of(analysis));
        console.block("Run cut short: cannot write to " + directory + " (" + writer.failure().orElseThrow().getMessage()
                + "). The data written so far is readable. Free some disk"
                + " space, then repeat the run or run 'longhaul report " + ConfigurationFile.word(directory.toString())
                + "'." + end);
        return new Finished(directory, directory, analysis, exit);
    }

    private Finished finish(Analysis analysis, boolean failed) {
        ExitCode exit = analysis.evaluation().ending(failed).exit();
        RunHeader ended = header.ended(exit);
        Path report;
        try {
            report = writeReport(analysis.with(ended));
            // last, with the room that is kept for it: what it says has to be true
            stop.header(ended);
        } catch (IOException full) {
            writer.fail(full);
            return cutShort(analysis);
        }
        console.block(System.lineSeparator() + Summary.ending(analysis.with(ended), report, console.verbose()));
        return new Finished(writer.directory(), report, analysis, exit);
    }

    private void keepRecordInputs(Analysis analysis) throws IOException {
        RecordInputs inputs = new RecordInputs("", Instant.now().toString(), List.of())
                .with(config.find(Settings.AUTHOR), config.find(Settings.BASELINE));
        if (inputs.requested() || !analysis.figures().hasOnlyBuiltInRaft()) {
            inputs.write(writer.directory());
        }
    }
}

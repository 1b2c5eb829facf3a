package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.cluster.Operator;
import dev.longhaul.chaos.experiment.Experiment;
import dev.longhaul.chaos.experiment.TopologyText;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.RunConfig;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.results.record.FileFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What every command that makes a run takes: the properties of the Maven profiles, and where run directories are kept. */
final class RunOptions {
    @Mixin
    private PropertyOptions properties;

    @Option(names = "--runs", paramLabel = "DIR", defaultValue = "results/runs", description = "Parent of the new run directory. Default: ${DEFAULT-VALUE}")
    private Path runs = Path.of("results/runs");

    /** Prints the help that a property asks for, or runs what {@code command} makes of the properties; the exit code. */
    int run(Function<RunProperties, RunConfig> command) throws Exception {
        properties.printWarnings();
        if (properties.printHelp()) {
            return 0;
        }
        RunConfig run = command.apply(properties.parsed());
        Writable.directory("--runs", runs);
        TopologyText.print(run, System.out);
        Plan.tooShort(run).ifPresent(remark -> System.err.println("longhaul: " + remark));
        try {
            return new Experiment(run, System.out, operator(run)).aloneInTheJvm()
                    .showing(Printable.display(properties.parsed().verbose())).run(runs).exit().code();
        } catch (IOException full) {
            throw FileFailure.at(runs, full);
        }
    }

    /** Standard input is read only where somebody may have to do something by hand. */
    private static Operator operator(RunConfig run) {
        return new Operator(run.installation().map(installation -> new BufferedReader(
                new InputStreamReader(System.in, Charset.defaultCharset()))), System.out);
    }
}

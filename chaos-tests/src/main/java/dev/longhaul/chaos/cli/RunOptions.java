package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.cluster.Operator;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.chaos.runner.PlanText;
import dev.longhaul.chaos.runner.console.TopologyText;
import dev.longhaul.chaos.scheduler.Estimate;
import dev.longhaul.chaos.tool.advice.StudyAdvice;
import dev.longhaul.chaos.tool.spark.ShardProcess;
import dev.longhaul.chaos.tool.spark.SparkDriver;
import dev.longhaul.results.record.FileFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The base of the commands that make one run: their properties, their output directory, and the run itself. */
abstract class RunOptions implements Callable<Integer>, Flags.TakesProperties {
    @Mixin
    private PropertyOptions properties;

    @Option(names = "--runs", paramLabel = "DIR", defaultValue = "results/runs", description = "Parent of the"
            + " new run directory. Default: ${DEFAULT-VALUE}")
    private Path runs = Path.of("results/runs");

    @Option(names = "--plan", description = "Prints the trials and their duration, and starts nothing.")
    private boolean plan;

    @Option(names = "--help-all", hidden = true)
    private boolean helpAll;

    @Spec
    private CommandSpec command;

    abstract RunConfig config(RunProperties given, long freshSeed);

    /** The command's name and parameters for a Spark worker; empty if the command cannot be divided. */
    List<String> words() {
        return List.of();
    }

    /** The product's configuration file that the user has passed, if any. */
    Optional<ConfigurationFile> configuration() {
        return Optional.empty();
    }

    SparkRun.Options spark() {
        return new SparkRun.Options();
    }

    @Override
    public Integer call() throws Exception {
        if (helpAll) {
            System.out.print(HelpText.all(command.commandLine()));
            return 0;
        }
        properties.parsed().refuseUnknown();
        if (properties.printHelp()) {
            return 0;
        }
        Optional<ConfigurationFile> configuration = configuration();
        configuration.ifPresent(file -> ConfigurationRun.apply(file, properties.given, System.out::println));
        if (plan) {
            RunConfig run = config(properties.parsed().configuredBy(configuration), System.nanoTime());
            TopologyText.print(run, System.out);
            configuration.ifPresent(file -> ConfigurationRun.compare(file, run, System.out::println));
            System.out.println(new PlanText(run).whole());
            return 0;
        }
        if (SparkDriver.isHere() && !words().isEmpty()) {
            Writable.directory("--runs", runs);
            return new SparkRun(this, properties.given, spark(), runs).call(configuration);
        }
        spark().refuseWithoutSpark();
        ShardProcess.join();
        RunConfig run = config(properties.parsed().configuredBy(configuration), System.nanoTime());
        Writable.directory("--runs", runs);
        TopologyText.print(run, System.out);
        configuration.ifPresent(file -> ConfigurationRun.compare(file, run, System.out::println));
        StudyAdvice.addTo(run, System.out::println);
        // This is not stored, because a continuation outdates it. The pages list what a deadline left out.
        Estimate.tooShort(run).ifPresent(text -> System.err.println("longhaul: warning: " + text));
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

package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.Host;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Setting;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.runner.console.Display;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.tool.distance.DistancePlan;
import dev.longhaul.chaos.tool.distance.SimulatedDistances;
import dev.longhaul.chaos.tool.distance.SimulatedDistances.Effort;
import dev.longhaul.results.page.RoundTripPage;
import dev.longhaul.results.record.store.SweepDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code longhaul distance}: what breaks at which round trip between regions, a picture for each system. */
@Command(name = "distance", mixinStandardHelpOptions = true, description = {
        "Shows how failover and write latency change as the RTT between regions grows."}, footer = {
                "  longhaul distance --systems etcd --cluster simulated",
                "  longhaul distance --systems etcd,openbao --measured 1,150"})
final class DistanceCommand implements Callable<Integer>, Flags.TakesProperties {
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss")
            .withZone(ZoneOffset.UTC);

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "DIR", arity = "0..1", description = "A result directory that 'longhaul distance' wrote "
            + "earlier. Given a directory, Longhaul rebuilds the HTML page in it and runs no trials.")
    private Path earlier;

    @Mixin
    private PropertyOptions options;

    @Option(names = "--runs", paramLabel = "DIR", defaultValue = "results/distance", description = "Parent of the new result directory. Default: ${DEFAULT-VALUE}")
    private Path runs = Path.of("results/distance");

    @Override
    public List<Setting<?>> properties() {
        return DistancePlan.SETTINGS;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (earlier != null) {
            options.given.forEach((name, value) -> {
                throw new BadChoice(name, value, "properties cannot change the earlier results in " + earlier
                        + ". Omit the directory to start a new measurement.");
            });
            Writable.input(earlier);
            return told(RoundTripPage.write(earlier));
        }
        Map<String, String> properties = RunProperties.withReleasedNames(options.given);
        Optional<String> help = DistancePlan.help(properties);
        if (help.isPresent()) {
            System.out.println(help.get());
            return 0;
        }
        DistancePlan.refuseUnknown(properties);
        Display display = Printable.display(options.parsed().verbose());
        properties.remove(Settings.VERBOSE.name());
        fallBackToSimulation(properties);
        DistancePlan plan = DistancePlan.of(properties);
        Writable.directory("--runs", runs);
        Path directory = runs.resolve(NAME.format(Instant.now()));
        String version = Optional.ofNullable(DistanceCommand.class.getPackage().getImplementationVersion())
                .orElse("unpacked");
        System.out.println(plan.text());
        new SimulatedDistances(plan, Effort.USUAL, System.out).run(directory, version, command(properties));
        told(RoundTripPage.write(directory));
        boolean safe = SweepDirectory.read(directory).cells().stream().allMatch(cell -> cell.violations().isEmpty());
        int real = 0;
        if (!plan.measured().isEmpty()) {
            real = RealDistances.run(plan, directory, System.out, spec.commandLine().getErr(), display);
            told(RoundTripPage.write(directory));
        }
        return safe ? real : ExitCode.UNSAFE.code();
    }

    /** Only Linux has real nodes without a container engine. */
    private static void fallBackToSimulation(Map<String, String> properties) {
        if (Host.isLinux() || Host.isWindows() || properties.containsKey(DistancePlan.MEASURED)
                || !properties.getOrDefault("cluster", Backend.AUTO).equals(Backend.AUTO)) {
            return;
        }
        try {
            Engine.find();
        } catch (EngineException missing) {
            System.out.println("All distances are simulated, because real nodes need Linux or containers: "
                    + missing.getMessage());
            properties.put("cluster", Backend.SIMULATED);
        }
    }

    private static int told(Path page) {
        System.out.println("page: " + page.toAbsolutePath().normalize());
        return 0;
    }

    private static String command(Map<String, String> properties) {
        return "longhaul distance" + properties.entrySet().stream()
                .map(property -> " -D" + property.getKey() + "=" + ConfigurationFile.word(property.getValue()))
                .collect(Collectors.joining());
    }
}

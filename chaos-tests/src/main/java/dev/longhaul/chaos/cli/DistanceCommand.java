package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.distance.DistancePlan;
import dev.longhaul.chaos.distance.SimulatedDistances;
import dev.longhaul.chaos.distance.SimulatedDistances.Effort;
import dev.longhaul.chaos.engine.Engine;
import dev.longhaul.chaos.engine.EngineException;
import dev.longhaul.chaos.engine.Host;
import dev.longhaul.chaos.experiment.ExitCode;
import dev.longhaul.chaos.scenario.BadChoice;
import dev.longhaul.results.record.SweepDirectory;
import dev.longhaul.results.report.RoundTripPage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code longhaul distance}: what breaks at which round trip between regions, a picture for each system. */
@Command(name = "distance", description = "Shows what breaks as the regions of a cluster move apart.", mixinStandardHelpOptions = true)
final class DistanceCommand implements Callable<Integer> {
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss")
            .withZone(ZoneOffset.UTC);

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "DIR", arity = "0..1", description = "The directory of an earlier call: its page is written again, and nothing else is done.")
    private Path earlier;

    @Option(names = "-D", paramLabel = "NAME=VALUE", mapFallbackValue = "", description = "-Dsystems, -Dtimeouts, -Dseed, -Dcluster, -Dbudget and more as of 'run'; -Ddistances and -Dmeasured: round trips in ms, simulated and with trials on real nodes. VALUE 'help' lists the choices.")
    private final Map<String, String> properties = new LinkedHashMap<>();

    @Option(names = "--runs", paramLabel = "DIR", defaultValue = "results/distance", description = "Where the directories of such calls are kept (${DEFAULT-VALUE}).")
    private Path runs = Path.of("results/distance");

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (earlier != null) {
            if (!properties.isEmpty()) {
                String name = properties.keySet().iterator().next();
                throw new BadChoice(name, properties.get(name),
                        "the page of " + earlier + " has what was chosen then; leave the directory out for a new one");
            }
            Writable.input(earlier);
            return told(RoundTripPage.write(earlier));
        }
        Optional<String> help = DistancePlan.help(properties);
        if (help.isPresent()) {
            System.out.println(help.get());
            return 0;
        }
        DistancePlan.refuseUnknown(properties);
        fallBackToSimulation();
        DistancePlan plan = DistancePlan.of(properties);
        Writable.directory("--runs", runs);
        Path directory = runs.resolve(NAME.format(Instant.now()));
        String version = Optional.ofNullable(DistanceCommand.class.getPackage().getImplementationVersion())
                .orElse("unpacked");
        System.out.println(plan.text());
        new SimulatedDistances(plan, Effort.USUAL, System.out).run(directory, version, command());
        told(RoundTripPage.write(directory));
        boolean safe = SweepDirectory.read(directory).cells().stream().allMatch(cell -> cell.violations().isEmpty());
        int real = 0;
        if (!plan.measured().isEmpty()) {
            real = RealDistances.run(plan, directory, System.out, spec.commandLine().getErr());
            told(RoundTripPage.write(directory));
        }
        return safe ? real : ExitCode.UNSAFE.code();
    }

    /** Only Linux has real nodes without a container engine. */
    private void fallBackToSimulation() {
        if (Host.isLinux() || Host.isWindows() || properties.containsKey(DistancePlan.MEASURED)
                || !properties.getOrDefault("cluster", "auto").equals("auto")) {
            return;
        }
        try {
            Engine.find();
        } catch (EngineException missing) {
            System.out.println("All distances are simulated, because real nodes need Linux or containers: "
                    + missing.getMessage());
            properties.put("cluster", "simulated");
        }
    }

    private static int told(Path page) {
        System.out.println("page: " + page.toAbsolutePath().normalize());
        return 0;
    }

    private String command() {
        return "longhaul distance" + properties.entrySet().stream()
                .map(property -> " -D" + property.getKey() + "=" + property.getValue()).collect(Collectors.joining());
    }
}

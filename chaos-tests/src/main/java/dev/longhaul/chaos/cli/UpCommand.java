package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Setting;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.product.cluster.RequestSession;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.tool.manual.LiveTry;
import dev.longhaul.chaos.tool.manual.ManualRun;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul up}: a cluster that runs until Ctrl-C. */
@Command(name = "up", mixinStandardHelpOptions = true, description = {
        "Starts a cluster across regions, and keeps it running until Ctrl-C.",
        "Prints the addresses for your application. In another terminal, use 'longhaul fault',"
                + " 'longhaul exec' and 'longhaul systems --try'."}, footer = {
                        "  longhaul up longhaul.yaml",
                        "  longhaul up etcd --regions three-az --name staging"})
final class UpCommand implements Callable<Integer>, Flags.TakesProperties {
    private static final String TOPOLOGY = "us-eu-ap";
    private static final String TIMEOUTS = "default";

    @Parameters(paramLabel = "SYSTEM", arity = "0..1", description = "The file of a Compose project, a descriptor, or a"
            + " name from 'longhaul systems'")
    private String system;

    @Option(names = "--name", paramLabel = "NAME", description = "The cluster's name for 'fault' and 'exec'. Default:"
            + " the system's name")
    private String name;

    @Mixin
    private PropertyOptions properties;

    @Override
    public List<Setting<?>> properties() {
        return List.of(
                Settings.REGIONS.byDefault(TOPOLOGY)
                        .help("The topology. A Compose project's file has its own default."),
                Settings.SITES, Settings.PRIVILEGED,
                Settings.TIMEOUTS.byDefault(TIMEOUTS).help("The election timeouts in ms, such as `1000-2000/100`."),
                Settings.SYSCTLS.help("Kernel settings of the nodes, such as `tcp_retries2=5`. Join several with `+`."),
                Settings.IMAGE_NODE, Settings.IMAGE_JRE, Settings.IMAGE_PACKETS);
    }

    @Override
    public Integer call() throws IOException {
        refuseOthers("up", properties.given, "");
        if (properties.printHelp()) {
            return 0;
        }
        try (RequestSession session = RequestSession.editable()) {
            return run(new ManualRun(config(), Optional.ofNullable(name), new LiveTry(session, system), System.out));
        }
    }

    private static int run(ManualRun run) throws IOException {
        try {
            run.run();
        } catch (BadChoice wrong) {
            throw wrong;
        } catch (RuntimeException failed) {
            System.err.println("longhaul: " + Optional.ofNullable(failed.getMessage()).orElse(failed.toString()));
        }
        return ExitCode.HARNESS_FAILED.code();
    }

    private RunConfig config() {
        if (system == null) {
            throw new BadOption("up", "SYSTEM", "name the system to start, for example: longhaul up longhaul.yaml");
        }
        Map<String, String> fixed = Map.of("systems", system, "cluster", Backend.CONTAINERS, "links",
                LinkServer.PACKETS.text());
        Map<String, String> defaults = new HashMap<>(Map.of("timeouts", TIMEOUTS));
        long seed = System.nanoTime();
        RunConfig config = properties.run(defaults, fixed, seed);
        // Only a Compose project has a single default topology.
        if (config.worlds().size() > 1) {
            defaults.put("regions", TOPOLOGY);
            config = properties.run(defaults, fixed, seed);
        }
        if (config.worlds().size() > 1 || config.systems().size() > 1 || config.timeouts().size() > 1) {
            throw new BadOption("up", system, "this command starts one cluster. Give one system, and one value for"
                    + " each of --regions, --timeouts and --sysctls.");
        }
        if (config.worlds().get(0).clients().isEmpty()) {
            throw new BadOption("--regions", config.worlds().get(0).name(),
                    "the topology has no client regions. List at least one under 'clients'.");
        }
        return config;
    }
}

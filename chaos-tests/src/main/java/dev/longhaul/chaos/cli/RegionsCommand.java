package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.input.SiteHelp;
import dev.longhaul.chaos.runner.console.TopologyText;
import dev.longhaul.regions.CloudSites;
import dev.longhaul.regions.World;
import dev.longhaul.text.Doubts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul regions}: lists the built-in topologies or the cloud sites, or shows the RTTs of a topology. */
@Command(name = "regions", aliases = "topologies", mixinStandardHelpOptions = true, description = {
        "Lists the built-in topologies and cloud sites, or shows the RTTs of a topology.",
        "Pass the name of a topology to --regions, or a list of sites to --sites."}, footer = {
                "  longhaul topologies",
                "  longhaul topologies my-topology.yaml",
                "  longhaul topologies --sites",
                "  longhaul topologies --sites aws:eu-central-1,gcp:europe-west4,azure:northeurope"})
final class RegionsCommand implements Callable<Integer> {
    @Parameters(paramLabel = "TOPOLOGY", arity = "0..*", description = "Topology names or YAML files. Shows each "
            + "topology's sites, nodes and RTTs, and the sources of the RTTs.")
    private List<String> named = List.of();

    @Option(names = "--sites", paramLabel = "SITES", arity = "0..1", description = "Shows the RTTs between these cloud"
            + " sites. Without a value, lists all sites by cloud.")
    private String sites;

    @Override
    public Integer call() {
        List<World> worlds = new ArrayList<>(Doubts.asWarnings(() -> named.stream().map(World::load).toList()));
        List<String> blocks = new ArrayList<>();
        if (sites != null && (sites.isEmpty() || sites.equals("help"))) {
            blocks.add(SiteHelp.text());
        } else if (sites != null) {
            worlds.add(CloudSites.topology(sites));
        }
        worlds.forEach(world -> blocks.add(String.join(System.lineSeparator(), TopologyText.allLines(world))));
        if (blocks.isEmpty()) {
            list();
        } else {
            System.out.println(String.join(System.lineSeparator().repeat(2), blocks));
        }
        return 0;
    }

    private static void list() {
        for (String name : World.names()) {
            World world = Doubts.asWarnings(() -> World.load(name));
            System.out.println(String.format(Locale.ROOT, "%-12s %s (nodes in %s)", name, world.title(),
                    String.join(", ", world.nodes())));
        }
    }
}

package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.advice.Advice;
import dev.longhaul.chaos.scenario.BadChoice;
import dev.longhaul.chaos.scenario.Properties;
import dev.longhaul.chaos.scenario.Property;
import dev.longhaul.regions.World;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code longhaul advise}: what to set and where to put nodes in a world, from virtual time alone. */
@Command(name = "advise", mixinStandardHelpOptions = true, description = {
        "Recommends election timeouts and node placement for a topology.",
        "The command uses only simulation, and takes about a minute."}, footer = {
                "  longhaul advise --regions us-eu-ap",
                "  longhaul advise --regions my-topology.yaml"})
final class AdviseCommand implements Callable<Integer>, Flags.TakesProperties {
    private static final String WORLDS = "regions";
    private static final String SEED = "seed";
    private static final List<String> TAKEN = List.of(WORLDS, SEED);

    @Option(names = "-D", paramLabel = "NAME=VALUE", mapFallbackValue = "", hidden = true)
    private final Map<String, String> properties = new LinkedHashMap<>();

    @Override
    public List<Property> properties() {
        return Property.only(TAKEN).stream()
                .map(property -> property.name().equals(SEED)
                        ? new Property(SEED, "N", "1", "Simulation", "Seed for every random choice.")
                        : property)
                .toList();
    }

    @Override
    public Integer call() {
        properties.keySet().stream().filter(name -> !TAKEN.contains(Property.released(name))).findFirst()
                .ifPresent(other -> {
                    throw new BadChoice(other, properties.get(other),
                            "'longhaul advise' takes only -Dregions and -Dseed. Use 'longhaul run' for other properties.");
                });
        Map<String, String> chosen = new LinkedHashMap<>(Map.of("cluster", "simulated", SEED, "1"));
        chosen.putAll(properties);
        Optional<String> help = new Properties(chosen).help();
        if (help.isPresent()) {
            System.out.println(help.get());
            return 0;
        }
        var selection = new Properties(chosen).selection(1);
        boolean first = true;
        for (World world : selection.worlds()) {
            System.out.print(first ? "" : System.lineSeparator());
            Advice.of(world, selection.seed()).forEach(System.out::println);
            first = false;
        }
        return 0;
    }
}

package dev.longhaul.chaos.junit;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.runtime.NodeRuntimes;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.junit.service.ServiceSystem;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.CloudSites;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.yaml.ProfileException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * What a test asked for, read.
 *
 * @param world with as many nodes as are wanted
 * @param backend a name of {@link Backend#names()}
 * @param place of the annotation, for errors
 * @param config the same as the main job has it
 * @param service of the test's own, in the place of the selected system
 */
record ClusterChoice(World world, Timeouts timeouts, String protection, String backend, ImageNames images, long seed,
        Place place, RunConfig config, Optional<ServiceSystem> service) {
    private static final String OWN_TIMEOUTS = "800-1200";
    private static final String OWN_PROTECTION = "all";
    private static final String PREFIX = "longhaul.";
    private static final Pattern REPETITION = Pattern.compile("\\[test-template-invocation:#(\\d+)]");
    private static final List<String> OVERRIDABLE = List.of("cluster", "seed", "privileged", "probe.rate");
    private static final List<String> IMAGES = List.of("image.node", "image.toxiproxy", "image.jre", "image.links",
            "image.packets");

    /** @throws ExtensionConfigurationException naming the place, the value and what would be right */
    static ClusterChoice of(Place place, ExtensionContext context) {
        LonghaulCluster asked = place.annotation();
        Map<String, String> words = new LinkedHashMap<>();
        words.put("regions", CloudSites.isList(place.topology())
                ? place.topology()
                : one(place, "topology", place.topology(), "topology"));
        words.put("systems", one(place, "system", asked.system(), "system"));
        boolean own = asked.system().equals(Cell.OWN);
        if (own || !asked.timeouts().isEmpty()) {
            words.put("timeouts", one(place, "timeouts", asked.timeouts().isEmpty() ? OWN_TIMEOUTS : asked.timeouts(),
                    "timeout setting, such as 150-300/50"));
        }
        if (own || !asked.protection().equals(OWN_PROTECTION)) {
            words.put("protection", asked.protection());
        }
        words.put("cluster", asked.cluster());
        words.put("seed", Long.toString(asked.seed()));
        for (String name : OVERRIDABLE) {
            context.getConfigurationParameter(PREFIX + name).ifPresent(value -> words.put(name, value));
        }
        for (String name : IMAGES) {
            context.getConfigurationParameter(PREFIX + name).ifPresent(value -> words.put(name, value));
        }
        Optional<ServiceSystem> service = Services.of(place);
        try {
            if (service.isPresent()) {
                words.put("cluster", Services.backend(words.get("cluster")));
            }
            words.putAll(links(place, context, words.get("cluster")));
            // the main job has other systems in containers alone
            boolean beside = !own && words.remove("cluster", Backend.PROCESSES);
            RunConfig read = new RunProperties(words).run(asked.seed()).withRealProducts();
            if (read.images().mayFallBack()
                    && read.others().stream().noneMatch(system -> system.descriptor().needsPackets())) {
                // A test's assertions about time hold for one kind of links, so the engine must not choose the kind.
                read = read.withLinks().apply(LinkServer.LONGHAUL);
            }
            if (beside) {
                TestSystem.demandCommandAlone(read.others().get(0).descriptor());
            }
            World world = read.systems().get(0).packaging().placesNodes()
                    ? placed(place, read)
                    : sized(place, read.worlds().get(0), asked.nodes());
            service.ifPresent(system -> requireRoles(place, system, world));
            read.others().forEach(system -> requireRoles(place, system, world));
            return new ClusterChoice(world, read.timeouts().get(0), read.protection(),
                    beside ? Backend.PROCESSES : read.backend(), read.images(),
                    seed(read.seed(), context), place, read, service);
        } catch (BadChoice wrong) {
            throw new ExtensionConfigurationException(told(place, context, wrong), wrong);
        } catch (ProfileException wrong) {
            throw place.refused("topology", '"' + place.topology() + '"', wrong.getMessage(), wrong);
        }
    }

    /** A configuration parameter applies to all tests, so it is ignored where a test has no containers. */
    private static Map<String, String> links(Place place, ExtensionContext context, String cluster) {
        String asked = place.annotation().links();
        if (!NodeRuntimes.canRunImages(cluster)) {
            if (!asked.isEmpty() && context.getConfigurationParameter(PREFIX + "cluster").isEmpty()) {
                throw place.refused("links", '"' + asked + '"', "this attribute selects the links between containers,"
                        + " but the test runs with cluster = \"" + cluster + "\". Remove 'links'.", null);
            }
            return Map.of();
        }
        Map<String, String> given = new LinkedHashMap<>();
        for (String name : Settings.LINKS.spellings()) {
            context.getConfigurationParameter(PREFIX + name).ifPresent(value -> given.put(name, value));
        }
        return given.isEmpty() && !asked.isEmpty() ? Map.of("links", asked) : given;
    }

    private static void requireRoles(Place place, SystemUnderTest system, World world) {
        try {
            system.requireRoles(world);
        } catch (IllegalArgumentException lacking) {
            throw place.refused("topology", '"' + place.topology() + '"', lacking.getMessage(), null);
        }
    }

    /** Each repetition of a test, and each set of its parameters, has one of its own; the first has the one that was given. */
    private static long seed(long given, ExtensionContext context) {
        Matcher repetition = REPETITION.matcher(context.getUniqueId());
        String number = repetition.find() ? repetition.group(1) : "1";
        return number.equals("1") ? given : new Streams(given).named("repetition " + number).seed();
    }

    /** The properties of a run take lists; a test has one cluster. */
    private static String one(Place place, String attribute, String value, String what) {
        if (value.isBlank() || value.contains(",")) {
            throw place.refused(attribute, '"' + value + '"', "specify exactly one " + what, null);
        }
        return value;
    }

    private static String told(Place place, ExtensionContext context, BadChoice wrong) {
        String name = wrong.property();
        Optional<String> override = context.getConfigurationParameter(PREFIX + name);
        String cure = wrong.cure().replace("-Dsystems", "system").replaceAll("-D(cluster|timeouts|protection)\\b",
                "$1");
        String attribute = name.equals("regions") ? "topology" : name.equals("systems") ? "system" : name;
        return override.isPresent()
                ? "configuration parameter " + PREFIX + name + " = " + override.get() + ": " + cure
                : place.told(attribute, '"' + wrong.value() + '"') + ": " + cure;
    }

    private static World placed(Place place, RunConfig config) {
        if (place.annotation().nodes() != 0) {
            throw place.refused("nodes", Integer.toString(place.annotation().nodes()),
                    "the Compose file decides which services run. Remove 'nodes'.", null);
        }
        return config.systems().get(0).place(config.worlds().get(0));
    }

    private static World sized(Place place, World world, int nodes) {
        int there = world.nodes().size();
        if (nodes == 0 || nodes == there) {
            return world;
        }
        if (nodes < 0 || nodes > there) {
            throw place.refused("nodes", Integer.toString(nodes), "topology " + world.name() + " has " + there
                    + " nodes, in " + String.join(", ", world.nodes()) + ". Set 'nodes' to a number from 1 to " + there
                    + ", or choose another topology.", null);
        }
        if (!world.roles().subList(0, nodes).contains(NodeRole.VOTER)) {
            throw place.refused("nodes", Integer.toString(nodes), "none of the first " + nodes + " nodes of topology "
                    + world.name() + " can become leader. Increase 'nodes', or list the voters first.", null);
        }
        return new World(world.name() + "-first-" + nodes, world.title() + " (the first " + nodes + " nodes)",
                world.nodes().subList(0, nodes), world.clients(), world.oneWay(), world.jitterShare(), world.drift(),
                world.episodes(), world.sources(), world.roles().subList(0, nodes), world.loss(),
                world.packets(), world.exposure(), world.spare(), world.processes());
    }

    Cell cell() {
        return new Cell(world.name(), service.map(ServiceSystem::name).orElse(config.systems().get(0).name()),
                timeouts, protection);
    }

    /** Whether Longhaul's clients speak to the nodes: not to those of a service of the test's own. */
    boolean takesLoads() {
        return service.isEmpty();
    }
}

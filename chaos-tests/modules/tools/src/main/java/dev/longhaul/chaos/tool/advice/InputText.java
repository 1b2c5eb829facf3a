package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.input.Differences;
import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.tuning.TuningReading;
import dev.longhaul.chaos.tool.advice.Statement.Part;
import dev.longhaul.chaos.tool.advice.Statement.Weight;
import dev.longhaul.regions.Exposure;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what the advice has read, what it assumes, and which inputs it does not use. */
final class InputText {
    private static final int MOST_NAMES = 6;

    private final AdviceRequest request;
    private final List<TopologyAdvice> topologies;
    private final List<Statement> statements = new ArrayList<>();

    private InputText(AdviceRequest request, List<TopologyAdvice> topologies) {
        this.request = request;
        this.topologies = topologies;
    }

    static List<Statement> of(AdviceRequest request, List<TopologyAdvice> topologies) {
        InputText text = new InputText(request, topologies);
        request.settings().ifPresent(text::addSettings);
        text.addTopologies();
        topologies.forEach(text::addRoles);
        topologies.forEach(text::addAssumedRates);
        topologies.forEach(text::addUnused);
        request.settings().flatMap(CurrentSettings::file).ifPresent(text::addFile);
        return text.statements.stream().distinct().toList();
    }

    private void add(Part part, Weight weight, String text) {
        statements.add(Statement.of(part, text).weighing(weight));
    }

    private void addSettings(CurrentSettings settings) {
        String product = settings.tuning().title() + settings.version().map(one -> ", version " + one).orElse("");
        add(Part.READ, Weight.ESSENTIAL,
                settings.file().map(file -> "Read " + file.name()).orElse("Read --timeouts") + " (" + product + "): "
                        + settings.sources().stream().map(CurrentSettings.Value::text).collect(Collectors.joining(", "))
                        + ".");
        settings.assumption().ifPresent(text -> add(Part.ASSUMED, Weight.ESSENTIAL, text));
        settings.file().ifPresent(file -> file.remarks().forEach(text -> add(Part.WARNING,
                file.reading().conflicts().contains(text) ? Weight.ESSENTIAL : Weight.HIGH, text)));
    }

    private void addTopologies() {
        List<String> examples = names(true);
        if (!request.usesTopology()) {
            add(Part.READ, Weight.ESSENTIAL, "No topology was given, so this advice covers only the settings.");
        } else if (topologies.size() == 1) {
            TopologyAdvice one = topologies.get(0);
            String name = one.example() ? "Example topology " : "Topology ";
            add(Part.READ, Weight.ESSENTIAL, name + one.world().name() + ": " + one.summary()
                    + ", RTT up to " + Numbers.duration(TimeoutAdvice.rtt(one.world())) + " ("
                    + new NetworkText(one.world()).rttBasis() + ").");
        } else if (request.options().isEmpty()) {
            add(Part.READ, Weight.ESSENTIAL,
                    "No topology was given, so this advice is for " + examples.size() + " example topologies.");
        } else {
            add(Part.READ, Weight.ESSENTIAL, Stream.of(list("Topologies: ", names(false)), list("Examples: ", examples))
                    .flatMap(Optional::stream).collect(Collectors.joining(" ")));
        }
        topologies.stream().flatMap(one -> one.dcs().stream()).flatMap(dcs -> dcs.assumption(request.usesTopology())
                .stream()).forEach(text -> add(Part.ASSUMED, Weight.ESSENTIAL, text));
        if (request.aggressive() && request.families().isEmpty()) {
            add(Part.UNUSED, Weight.ESSENTIAL, "Not used: --aggressive, which needs a simulation of the product.");
        }
    }

    private List<String> names(boolean examples) {
        return topologies.stream().filter(one -> one.example() == examples).map(one -> one.world().name()).toList();
    }

    private static Optional<String> list(String start, List<String> names) {
        return Optional.of(start + String.join(", ", names.subList(0, Math.min(MOST_NAMES, names.size())))
                + (names.size() > MOST_NAMES ? " and " + (names.size() - MOST_NAMES) + " more." : "."))
                .filter(any -> !names.isEmpty());
    }

    private void addRoles(TopologyAdvice topology) {
        String products = request.settings().map(own -> own.tuning().title() + " has")
                .orElse("etcd, OpenBao, Vault and Consul have");
        for (NodeRole role : topology.missingRoles()) {
            World given = topology.given();
            String sites = Words.list(given.nodesWith(role).stream().map(given.nodes()::get).distinct().toList());
            if (role != NodeRole.WITNESS) {
                add(Part.ASSUMED, Weight.ESSENTIAL, "Longhaul assumes that your edition supports the non-voters in "
                        + sites + ". It cannot set them up in a run.");
            } else if (topology.world().roles().contains(role)) {
                add(Part.ASSUMED, Weight.ESSENTIAL,
                        "Longhaul takes the witness in " + sites + " for a vote without a database server.");
            } else {
                add(Part.ASSUMED, Weight.ESSENTIAL, products + " no witness role, so this advice has a full voter in "
                        + sites + ". It holds data, and can become the leader.");
            }
        }
    }

    private void addAssumedRates(TopologyAdvice topology) {
        if (!topology.assumedRates().isEmpty()) {
            add(Part.ASSUMED, Weight.ESSENTIAL, "Rates of " + Words.list(topology.assumedRates()) + " in "
                    + topology.world().name() + " are assumed, not measured. The forecasts take them as exact.");
        }
    }

    private void addUnused(TopologyAdvice topology) {
        World world = topology.world();
        Exposure exposure = world.exposure();
        boolean simulated = topology.simulation().isPresent();
        boolean advised = !topology.recommendations().isEmpty();
        List<String> keys = new ArrayList<>();
        if (!simulated) {
            keys.add("RTTs");
            addIf(keys, world.jitterShare() > 0, "jitter");
            addIf(keys, world.drift().spread() > 0, "drift");
            addIf(keys, world.episodes().perHour() > 0, "episodes");
            addIf(keys, world.loss().values().stream().anyMatch(share -> share > 0), "loss");
        }
        addIf(keys, !simulated && !Set.copyOf(world.clients()).equals(Layout.of(world).nodes().stream()
                .filter(node -> node.role() != NodeRole.WITNESS).map(Layout.Node::site).collect(Collectors.toSet())),
                "clients");
        addIf(keys, !advised && !exposure.disturbances().isEmpty(), "disturbances");
        addIf(keys, !simulated && exposure.disturbances().stream()
                .anyMatch(series -> series.kind() == Exposure.Kind.DISK_STALL), "disk stalls");
        addIf(keys, !exposure.failures().isEmpty() && !(simulated && advised), "failures");
        addIf(keys, !advised && !exposure.observed().isEmpty(), "observed");
        for (String kind : world.processes().kinds().keySet()) {
            addIf(keys, topology.dcs().isEmpty() || !kind.equals(DcsMembers.KIND), "sites." + kind);
        }
        String start = "Not used from " + world.name() + ": ";
        if (!keys.isEmpty() && !topology.example()) {
            String why = simulated
                    ? ", because no timeouts were simulated."
                    : ", because Longhaul cannot simulate " + request.settings().orElseThrow().tuning().title() + ".";
            add(Part.UNUSED, Weight.ESSENTIAL, start + String.join(", ", keys) + topology.dcs()
                    .filter(dcs -> !dcs.timeToLeader().isEmpty())
                    .map(any -> ". The network counts only for the DCS's own failover.").orElse(why));
        }
        if (simulated && advised && !exposure.failures().isEmpty() && exposure.disturbances().isEmpty()) {
            add(Part.UNUSED, Weight.ESSENTIAL, start + "failures, which count only beside disturbances or recordings.");
        }
        if (advised && !exposure.observed().isEmpty() && !topology.usesCount()) {
            add(Part.UNUSED, Weight.ESSENTIAL, start + "observed. Name your product in 'observed.system', and give"
                    + " timeouts that it supports.");
        }
    }

    private static void addIf(List<String> keys, boolean condition, String key) {
        if (condition) {
            keys.add(key);
        }
    }

    /** The differences are those that a run of the same file reports. */
    private void addFile(ConfigurationFile file) {
        TuningReading reading = file.reading();
        // One example is enough to show that the sizes differ.
        List<World> worlds = Stream.concat(topologies.stream().filter(one -> !one.example()),
                topologies.stream().filter(one -> one.example() && request.usesTopology()).limit(1))
                .map(TopologyAdvice::world).toList();
        Stream.concat(reading.others().unsimulated().stream().filter(any -> !request.families().isEmpty()),
                Differences.ofSize(reading, worlds).stream()).forEach(text -> add(Part.WARNING, Weight.HIGH, text));
        List<String> unused = new ArrayList<>();
        addIf(unused, reading.others().version().isPresent() && reading.others().preVote().isEmpty(),
                "the image's version");
        if (request.families().isEmpty()) {
            unused.addAll(reading.others().names().stream().filter(name -> !Dcs.SETTINGS.contains(name)).toList());
        }
        unused.addAll(reading.unused());
        reading.others().lock().ifPresent(dcs -> unused.removeIf(key -> key.replace("3", "").equalsIgnoreCase(dcs)));
        list("Not used from " + file.name() + ": ", unused).ifPresent(text -> add(Part.UNUSED, Weight.HIGH, text));
    }
}

package dev.longhaul.chaos.runner.merge;

import dev.longhaul.chaos.product.descriptor.EarlierText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.EngineFacts;
import dev.longhaul.results.record.ImageRecord;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.SystemRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether trials of two runs are of one kind, so that their figures may be taken together. */
public final class SameKind {
    public static final String OWN_TITLE = "Built-in Raft node";
    /** Of Longhaul's own nodes. */
    private static final String NODE_IMAGE = "node_image";
    /** Facts that tell what nodes and links were made of, where both runs have them. */
    private static final List<String> IMAGES = List.of(NODE_IMAGE, "toxiproxy_image", "links_image", "packets_image");
    private static final List<String> MACHINE = List.of("architecture", "cores");
    static final List<Map.Entry<String, Function<SystemRecord, Object>>> SYSTEM = List.of(
            Map.entry("kind", system -> EarlierText.title(reworded(system.title()))),
            Map.entry("version", SystemRecord::version),
            Map.entry("image", SameKind::images),
            Map.entry("sysctl setting", system -> system.sysctls().isEmpty() ? "default" : system.sysctls()),
            Map.entry("network", system -> reworded(system.links())),
            // Releases stored the built-in node's default for imitated timers.
            Map.entry("default election timeout",
                    system -> system.name().startsWith("timers-of-") ? "" : system.shipped().label()));

    private SameKind() {
    }

    /** Says why a later run cannot be added, and what helps. It may have fewer systems, and further ones. */
    static Optional<String> difference(RunHeader earlier, RunHeader later) {
        Variants variants = new Variants(earlier, later);
        RunHeader before = earlier.systems().isEmpty() ? earlier : variants.header();
        // The objectives of a study apply to all of its candidates, whenever they ran.
        boolean sameStudy = Origin.systems(before).stream().anyMatch(variants::isCandidate);
        Optional<String> further = Comparability.difference(before, later, !sameStudy)
                .filter(any -> !Origin.systems(before).containsAll(Origin.systems(later)))
                .map(what -> "the earlier run and this run differ in " + what
                        + ". Match the earlier run, or remove -Dadd.");
        Stream<String> topologies = TopologyMatch.of(before, later).flatMap(match -> match.difference().stream()
                .map(what -> "in topology " + match.now().name() + ", " + what
                        + " has changed since the earlier run. Restore that topology, or remove -Dadd."));
        return further.or(topologies::findFirst)
                .or(() -> Origin.systems(later).stream().flatMap(name -> pooling(before, later, name).stream())
                        .findFirst())
                .or(() -> RunInputs.difference(before, later).map(input -> "the runs differ in " + input
                        + ". Restore that input, or remove -Dadd."));
    }

    /** Compares a system with the earlier runs that measured it, if any did. */
    private static Optional<String> pooling(RunHeader all, RunHeader later, String name) {
        List<Origin> origins = Origin.measuring(all, List.of(name));
        if (origins.isEmpty()) {
            return Optional.empty();
        }
        RunHeader before = origins.get(origins.size() - 1).view(all);
        if (origins.stream().anyMatch(origin -> !origin.run().prefix().isEmpty())) {
            return Optional.of("that is a merged run. Run the new trials without -Dadd and with another seed, then"
                    + " pass all parts to 'longhaul merge'.");
        }
        if (!before.backend().equals(later.backend())) {
            return Optional.of("the earlier run used the " + before.backend() + " backend, but this run uses "
                    + later.backend() + ". Use -Dcluster=" + before.backend() + ".");
        }
        Optional<LinkKind> links = LinkKind.of(before);
        if (!links.equals(LinkKind.of(later))) {
            return Optional.of("the earlier run used " + links.orElseThrow().label() + ", but this run uses "
                    + LinkKind.of(later).orElseThrow().label() + ". Use -Dlinks=" + links.orElseThrow().option() + ".");
        }
        boolean pooled = before.cells().stream().anyMatch(one -> EarlierVariant.isLatest(one.cell().system(), name));
        if (pooled && origins.stream().anyMatch(origin -> origin.run().seed() == later.seed())) {
            return Optional.of("the earlier run used the same seed " + later.seed()
                    + ", so this run would repeat its trials. Remove -Dseed.");
        }
        List<Cell> cells = later.cells().stream().map(PlannedCell::cell).filter(cell -> cell.system().equals(name))
                .toList();
        boolean own = cells.stream().anyMatch(Cell::own);
        List<String> images = IMAGES.stream().filter(image -> own || !image.equals(NODE_IMAGE)).toList();
        Optional<String> product = pooled
                ? later.system(cells.get(0)).flatMap(system -> system(before, system))
                : Optional.empty();
        return product.or(() -> cells.stream().flatMap(cell -> cell(before, cell, pooled).stream()).findFirst())
                .or(() -> facts(before.backendFacts(), later.backendFacts(), images))
                .or(() -> facts(before.backendFacts(), later.backendFacts(), List.of(EngineFacts.CORES)))
                .or(() -> facts(before.machine(), later.machine(), MACHINE));
    }

    private static Optional<String> system(RunHeader before, SystemRecord now) {
        Optional<SystemRecord> there = before.systems().stream()
                .filter(one -> EarlierVariant.isLatest(one.name(), now.name()))
                .findFirst();
        // Format 5 lists no systems, and has only the built-in node.
        if (there.isEmpty()) {
            return other(now.name() + "'s version", before.versions().get(Cell.OWN), now.version())
                    .or(() -> other(now.name() + "'s kind", OWN_TITLE, now.title()));
        }
        return SYSTEM.stream()
                .flatMap(part -> other(now.name() + "'s " + part.getKey(), part.getValue().apply(there.get()),
                        part.getValue().apply(now)).stream())
                .findFirst().map(text -> text
                        + (Cell.isYardstick(now.name()) ? "" : " To compare the two, give this one another 'name'."));
    }

    /** The first releases did not mark substitutes. */
    private static String images(SystemRecord system) {
        return system.images().stream().map(image -> new ImageRecord(image.name(), image.id(), false).text())
                .collect(Collectors.joining(", "));
    }

    /** Earlier versions recorded the same node and the same proxies in other words. */
    private static String reworded(String recorded) {
        return recorded.replace("Longhaul's own node, on Raft", OWN_TITLE)
                .replace("Longhaul's own link server, in the harness", "Longhaul's embedded proxy, in process")
                .replace("none of Longhaul's", "not emulated")
                .replaceFirst("^none between nodes, for clients (.*)",
                        "direct connections between nodes; $1 for clients");
    }

    /** @param pooled whether the earlier run must have the configuration itself, or only its topology */
    private static Optional<String> cell(RunHeader before, Cell now, boolean pooled) {
        List<Cell> cells = before.cells().stream().map(PlannedCell::cell)
                .map(cell -> cell.withSystem(EarlierVariant.base(cell.system()))).distinct().toList();
        boolean sameTopology = pooled
                ? cells.stream().anyMatch(cell -> cell.world().equals(now.world()))
                : before.topologies().contains(now.world().split("/")[0]);
        if (!sameTopology) {
            return Optional.of("the earlier run has no topology " + now.world() + ". Use -Dregions="
                    + String.join(",", before.topologies()));
        }
        return !pooled || cells.contains(now)
                ? Optional.empty()
                : Optional
                        .of("the earlier run has no configuration " + now.label() + ". It has "
                                + cells.stream().map(Cell::label)
                                        .collect(Collectors.joining(", "))
                                + ". Use the same -Dtimeouts and -Dprotection.");
    }

    private static Optional<String> facts(Map<String, String> before, Map<String, String> now, List<String> names) {
        return names.stream().filter(name -> before.containsKey(name) && now.containsKey(name))
                .flatMap(name -> other(name.replace('_', ' '), before.get(name), now.get(name)).stream()).findFirst();
    }

    private static Optional<String> other(String what, Object before, Object now) {
        return Objects.equals(before, now)
                ? Optional.empty()
                : Optional.of(what + " was " + before + " and is " + now
                        + " now, so the two runs cannot be combined. Remove -Dadd.");
    }
}

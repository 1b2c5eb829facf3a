package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.system.EarlierText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.EngineFacts;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.MergedParts;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.ClientLinkRecord;
import dev.longhaul.results.record.RunHeader.LinkRecord;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SystemRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether trials of two runs are of one kind, so that their figures may be taken together. */
final class SameKind {
    /** Of Longhaul's own nodes. */
    private static final String NODE_IMAGE = "node_image";
    /** Facts that tell what nodes and links were made of, where both runs have them. */
    private static final List<String> IMAGES = List.of(NODE_IMAGE, "toxiproxy_image", "links_image", "packets_image");
    private static final List<String> MACHINE = List.of("architecture", "cores");
    static final List<Map.Entry<String, Function<SystemRecord, Object>>> SYSTEM = List.of(
            Map.entry("kind", system -> EarlierText.title(reworded(system.title()))),
            Map.entry("version", SystemRecord::version),
            Map.entry("image", SystemRecord::image),
            Map.entry("sysctl setting", system -> system.sysctls().isEmpty() ? "default" : system.sysctls()),
            Map.entry("network", system -> reworded(system.links())),
            Map.entry("default election timeout", system -> system.shipped().label()));

    private SameKind() {
    }

    /** What the later run would do otherwise, and what helps; empty if nothing. It may do less than the earlier one. */
    static Optional<String> difference(RunHeader before, RunHeader later) {
        if (!MergedParts.byHost(before).isEmpty()) {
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
        if (Stream.concat(Stream.of(before.seed()), before.earlierRuns().stream().map(RunHeader.EarlierRun::seed))
                .anyMatch(seed -> seed == later.seed())) {
            return Optional.of("the earlier run used the same seed " + later.seed()
                    + ", so this run would repeat its trials. Remove -Dseed.");
        }
        boolean own = later.cells().stream().anyMatch(cell -> cell.cell().own());
        List<String> images = IMAGES.stream().filter(image -> own || !image.equals(NODE_IMAGE)).toList();
        return Stream.<Optional<String>>concat(
                later.worlds().stream().map(world -> world(before, world)),
                Stream.concat(later.systems().stream().map(system -> system(before, system)), Stream.concat(
                        later.cells().stream().map(cell -> cell(before, cell.cell())),
                        Stream.of(facts(before.backendFacts(), later.backendFacts(), images),
                                facts(before.backendFacts(), later.backendFacts(), List.of(EngineFacts.CORES)),
                                facts(before.machine(), later.machine(), MACHINE)))))
                .flatMap(Optional::stream).findFirst()
                .or(() -> RunInputs.difference(before, later).map(input -> "the runs differ in " + input
                        + ". Restore that input, or remove -Dadd."));
    }

    private static Optional<String> world(RunHeader before, WorldRecord now) {
        Optional<WorldRecord> there = before.worlds().stream().filter(world -> world.name().equals(now.name()))
                .findFirst();
        if (there.isEmpty()) {
            return Optional.of("the earlier run has no topology " + now.name() + ". Use -Dregions="
                    + before.worlds().stream().map(WorldRecord::name).collect(Collectors.joining(",")));
        }
        WorldRecord old = there.get();
        if (!old.nodesWithRoles().equals(now.nodesWithRoles()) || !old.clients().equals(now.clients())) {
            return Optional.of("topology " + now.name() + " has changed. In the earlier run, it had nodes in "
                    + String.join(", ", old.nodesWithRoles())
                    + " and clients in " + String.join(", ", old.clients())
                    + ". Restore that topology, or remove -Dadd.");
        }
        Stream<String> links = now.links().stream()
                .filter(link -> !old.links().contains(link) && !hadFactorSpikes(old, link))
                .map(link -> "the link from node " + link.from() + " to " + link.to() + delay(old, link));
        Stream<String> clients = now.clientLinks().stream().filter(link -> !old.clientLinks().contains(link))
                .map(ClientLinkRecord::client).map(client -> "the latency of the clients in " + client);
        return Stream.concat(links, clients).findFirst()
                .or(() -> Optional.of("an MTU or packet effect").filter(any -> !old.packets().equals(now.packets())))
                .map(what -> "in topology " + now.name() + ", " + what
                        + " has changed since the earlier run. Restore that topology, or remove -Dadd.");
    }

    /** Whether a link differs from its earlier record only by the built-in spikes of earlier releases. */
    static boolean hadFactorSpikes(WorldRecord old, LinkRecord now) {
        return now.episodeAdded() > 0 && old.links().contains(
                new LinkRecord(now.from(), now.to(), now.delay(), now.jitter(), 1, 10_000_000_000L, 4, now.loss()));
    }

    private static String delay(WorldRecord old, LinkRecord now) {
        return old.links().stream().filter(link -> link.from() == now.from() && link.to() == now.to()).findFirst()
                .map(link -> " (" + Console.time(link.delay()) + " before, " + Console.time(now.delay()) + " now)")
                .orElse("");
    }

    private static Optional<String> system(RunHeader before, SystemRecord now) {
        Optional<SystemRecord> there = before.systems().stream()
                .filter(one -> EarlierVariant.base(one.name()).equals(now.name()))
                .findFirst();
        if (there.isEmpty() && before.systems().isEmpty() && now.name().equals(Cell.OWN)) {
            return other(now.name() + "'s version", before.versions().get(Cell.OWN), now.version())
                    .or(() -> other(now.name() + "'s kind", RunSystems.OWN_TITLE, now.title()));
        }
        if (there.isEmpty()) {
            return Optional.of("the earlier run has no system " + now.name() + ". Use -Dsystems="
                    + before.systems().stream().map(system -> EarlierVariant.base(system.name())
                            .replaceFirst("\\+\\w+=.*", "")).distinct()
                            .collect(Collectors.joining(","))
                    + sysctls(before, now));
        }
        return SYSTEM.stream()
                .flatMap(part -> other(now.name() + "'s " + part.getKey(), part.getValue().apply(there.get()),
                        part.getValue().apply(now)).stream())
                .findFirst();
    }

    /** A system's name includes its setting of {@code -Dsysctls}. */
    private static String sysctls(RunHeader before, SystemRecord now) {
        return Optional.ofNullable(before.settings().get("sysctls")).map(settings -> " -Dsysctls=" + settings)
                .orElse(now.sysctls().isEmpty() ? "" : " without -Dsysctls");
    }

    /** Earlier versions recorded the same node and the same proxies in other words. */
    private static String reworded(String recorded) {
        return recorded.replace("Longhaul's own node, on Raft", RunSystems.OWN_TITLE)
                .replace("Longhaul's own link server, in the harness", "Longhaul's embedded proxy, in process")
                .replace("none of Longhaul's", "not emulated")
                .replaceFirst("^none between nodes, for clients (.*)",
                        "direct connections between nodes; $1 for clients");
    }

    private static Optional<String> cell(RunHeader before, Cell now) {
        List<Cell> cells = before.cells().stream().map(PlannedCell::cell)
                .map(cell -> cell.withSystem(EarlierVariant.base(cell.system()))).distinct().toList();
        return cells.contains(now)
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

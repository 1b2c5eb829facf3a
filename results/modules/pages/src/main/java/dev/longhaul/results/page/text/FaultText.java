package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Describes a recorded fault in one line: what it was, and which nodes or links it hit. */
public final class FaultText {
    private static final Pattern LINKS_IN_PROOF = Pattern.compile("\\[([^]]+)]");

    private FaultText() {
    }

    /**
     * Returns a line such as "Network partition: all links between dc1 (node 0, clients) and dc2 (node 1)".
     *
     * @param services the names of a Compose project's services, if there are any
     */
    public static String of(FaultRecord fault, WorldRecord topology, List<String> services) {
        return Words.sentence(name(fault)) + ": "
                + (fault.between().isEmpty() ? target(fault, topology, services) : sites(fault, topology));
    }

    /** Returns "node 0 (dc1)", or "service db (dc1)" if the nodes have service names. */
    public static String node(int node, WorldRecord topology, List<String> services) {
        String name = node >= 0 && node < services.size() ? "service " + services.get(node) : "node " + node;
        return name + (node >= 0 && node < topology.nodes().size()
                ? " (" + topology.nodes().get(node) + ")"
                : "");
    }

    /** Returns how long the fault lasted, including the time to heal it, or nothing if it was never healed. */
    public static Optional<String> duration(FaultRecord fault) {
        return Optional.of(fault.healed() - fault.inEffect()).filter(length -> fault.healed() > 0 && length > 0)
                .map(length -> Numbers.duration(length));
    }

    /** Returns the kind of fault, such as "network partition". */
    public static String name(FaultRecord fault) {
        return switch (fault.nature()) {
            case CUT_OFF -> "network partition";
            case DEAF -> "inbound partition";
            case MUTE -> "outbound partition";
            case BRIDGE -> "partial partition";
            case LOSS -> fault.loss() > 0
                    ? Numbers.significant(100 * fault.loss()) + "% packet loss"
                    : "packet loss";
            case BURST_LOSS -> Numbers.significant(100 * fault.loss()) + "% packet loss in bursts";
            case DUPLICATE -> "duplicated packets";
            case REORDER -> "reordered packets";
            case MTU -> "MTU limit";
            case SLOW -> "added latency";
            case GROWING -> "growing latency";
            case ONE_LINK -> "link failure";
            case DISK_SLOW -> "slow disk";
            case DISK_STALL -> "stalled disk";
            case DISK_FULL -> "full disk";
            case DISK_ERROR -> "disk I/O errors";
            case POWER_CUT -> "power loss";
            case REFUSE -> "refused connections";
            default -> fault.kind().replace('_', ' ');
        };
    }

    /** A link fault on a region that did not act on whole sites names its links, because they are a surprise. */
    private static String target(FaultRecord fault, WorldRecord topology, List<String> services) {
        Matcher links = LINKS_IN_PROOF.matcher(fault.proof());
        if (fault.nature().hits() == FaultNature.Hits.LINKS && fault.target().startsWith("region ") && links.find()) {
            return fault.target() + ", links " + links.group(1);
        }
        return fault.nodes().isEmpty()
                ? fault.target().replaceFirst("^client ", "clients in ")
                : Words.list(fault.nodes().stream().map(node -> node(node, topology, services)).toList());
    }

    private static String sites(FaultRecord fault, WorldRecord topology) {
        List<String> sides = fault.between().stream()
                .map(side -> side.stream().map(site -> site(site, topology)).collect(Collectors.joining(" + ")))
                .toList();
        return fault.oneWay()
                ? "all traffic from " + sides.get(0) + " to " + sides.get(1)
                : "all links between " + sides.get(0) + " and " + sides.get(1);
    }

    private static String site(String site, WorldRecord topology) {
        List<String> nodes = IntStream.range(0, topology.nodes().size())
                .filter(node -> topology.nodes().get(node).equals(site)).mapToObj(Integer::toString).toList();
        List<String> parts = new ArrayList<>();
        if (!nodes.isEmpty()) {
            parts.add((nodes.size() == 1 ? "node " : "nodes ") + String.join(", ", nodes));
        }
        if (topology.clients().contains(site)) {
            parts.add("clients");
        }
        return parts.isEmpty() ? site : site + " (" + String.join("; ", parts) + ")";
    }
}

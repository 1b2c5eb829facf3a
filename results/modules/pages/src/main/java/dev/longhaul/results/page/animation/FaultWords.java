package dev.longhaul.results.page.animation;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** What each fault does, for somebody who has never heard its name. */
final class FaultWords {
    /** How a fault's target begins where no node is meant. */
    private static final String CLIENT = "client ";

    private final Scene scene;

    FaultWords(Scene scene) {
        this.scene = scene;
    }

    String begins(FaultRecord fault) {
        if (!fault.between().isEmpty()) {
            return onSites(fault);
        }
        List<Integer> hit = fault.nodes();
        if (hit.isEmpty()) {
            return fault.nature() == FaultNature.CUT_OFF && fault.target().startsWith(CLIENT)
                    ? "Clients in " + Names.place(fault.target().substring(CLIENT.length()))
                            + " are partitioned from all nodes."
                    : "A fault begins: " + kind(fault)
                            + (fault.services().isEmpty() ? "" : " of " + Names.list(fault.services())) + ".";
        }
        List<Integer> led = new ArrayList<>(scene.leaders(fault.t() - 1));
        led.retainAll(hit);
        boolean one = hit.size() == 1;
        String nodes = scene.names.all(hit);
        String who = Names.capital(nodes) + (led.isEmpty() || !one ? "" : ", the leader,");
        String is = one ? " is " : " are ";
        boolean all = hit.size() == scene.nodes.members();
        return switch (fault.nature()) {
            case KILL, KILL_ALL -> who + is + "killed. " + (all
                    ? "No node is left to serve clients."
                    : "The other nodes get no warning: they simply stop receiving messages.");
            case POWER_CUT -> who + (one ? " loses" : " lose") + " power. Data that was not yet synced to disk may "
                    + "be lost.";
            case PAUSE -> who + is + "paused. A paused process stays alive but does no work.";
            case CUT_OFF -> who + is + "partitioned from the other nodes" + clients(fault) + ".";
            case REGION_LOSS -> who + is + "partitioned and killed, because the whole region is lost.";
            case DEAF -> who + " can still send messages but no longer " + (one ? "receives" : "receive")
                    + " any (inbound partition).";
            case MUTE -> who + " can still receive messages but can no longer send any (outbound partition).";
            case BRIDGE -> Names.capital(nodes) + " can no longer reach each other." + between(fault);
            default -> onLinks(fault, "of " + nodes).orElseGet(() -> elsewhere(fault, nodes));
        };
    }

    private String onSites(FaultRecord fault) {
        List<String> sides = fault.between().stream()
                .map(side -> String.join(" + ", side.stream().map(Names::place).toList())).toList();
        String where = fault.oneWay()
                ? "from " + sides.get(0) + " to " + sides.get(1)
                : "between " + sides.get(0) + " and " + sides.get(1);
        boolean clients = fault.between().stream().flatMap(List::stream).anyMatch(scene.world.clients()::contains);
        return onLinks(fault, where).orElse("All links " + where + " stop delivering messages.")
                + (clients ? " Client traffic is affected too." : "");
    }

    /** @param where which links, such as "of Ireland" or "between Ireland and Tokyo" */
    private static Optional<String> onLinks(FaultRecord fault, String where) {
        return Optional.ofNullable(switch (fault.nature()) {
            case FLAPPING -> "The links " + where + " go down and come back repeatedly.";
            case SLOW -> "Latency increases on the links " + where + ".";
            case GROWING -> "Latency keeps growing on the links " + where + ".";
            case JITTER -> "The links " + where + " delay each message by a random extra time (jitter).";
            case ROUTE_FLAP -> "The links " + where + " alternate between normal and higher latency.";
            case LOSS -> "The links " + where + " lose "
                    + (fault.loss() > 0 ? Numbers.significant(100 * fault.loss()) + "% of their " : "")
                    + "packets. Data behind a lost packet waits for the retransmission.";
            case BURST_LOSS -> "The links " + where + " lose " + Numbers.significant(100 * fault.loss())
                    + "% of their packets, in bursts.";
            case DUPLICATE -> "The links " + where + " deliver some packets twice.";
            case REORDER -> "The links " + where + " deliver some packets out of order.";
            case MTU -> "The links " + where + " drop packets above a size limit (MTU).";
            case BANDWIDTH -> "Bandwidth is limited on the links " + where + ".";
            case RESET -> "The connections " + where + " are reset repeatedly. Messages in flight are lost.";
            case REFUSE -> "The connections " + where + " are closed, and new connections are refused.";
            default -> null;
        });
    }

    /** Of what happens on links, to clocks and to disks. */
    private String elsewhere(FaultRecord fault, String nodes) {
        String first = scene.names.node(fault.nodes().get(0));
        String s = fault.nodes().size() == 1 ? "s" : "";
        return switch (fault.nature()) {
            case ONE_LINK -> fault.nodes().size() == 2
                    ? "Messages from " + first + " to " + scene.names.node(fault.nodes().get(1))
                            + " no longer arrive. All other links still work."
                    : "Some links from " + nodes + " no longer deliver messages.";
            case BRIDGED_HALVES ->
                "The cluster is partitioned into two halves. Only " + first + " can reach both halves.";
            case RING -> "Each node can still reach a quorum, but no two nodes reach the same quorum.";
            case SWIZZLE -> "Nodes are repeatedly partitioned one by one and then reconnected in a different order.";
            case POD_KILL -> "The main process of each pod on " + nodes + " is killed.";
            case POD_DELETE -> "The pods on " + nodes + " are deleted.";
            case DRAIN -> "The pods on " + nodes + " are evicted.";
            case CLOCK_STEP -> part("clock", fault) + " jump" + s + " ahead.";
            case CLOCK_RATE -> part("clock", fault) + " run" + s + " at the wrong speed.";
            case DISK_SLOW -> part("disk", fault) + " become" + s + " slow.";
            case DISK_STALL -> part("disk", fault) + " stall" + s + ", which blocks all disk writes.";
            case DISK_FULL -> part("disk", fault) + (s.isEmpty() ? " are" : " is")
                    + " full. " + (scene.own ? "The next disk write stops the process." : "All disk writes fail.");
            case DISK_ERROR -> part("disk", fault) + " fail" + s + " with I/O errors.";
            default -> Names.capital(nodes) + (s.isEmpty() ? " are" : " is") + " hit by a fault: " + kind(fault) + ".";
        };
    }

    /** The clock or disk of each node that is hit, as the first words of a sentence. */
    private String part(String thing, FaultRecord fault) {
        return "The " + thing + (fault.nodes().size() == 1 ? "" : "s") + " of " + scene.names.all(fault.nodes());
    }

    /** Empty where the nodes' own events tell it. */
    String ends(FaultRecord fault) {
        FaultNature nature = fault.nature();
        if (nature.onLinks()) {
            return nature.cuts() ? "The partition heals and messages flow again." : "The links return to normal.";
        }
        return switch (nature) {
            case DISK_SLOW, DISK_STALL, DISK_FULL, DISK_ERROR ->
                part("disk", fault) + (fault.nodes().size() == 1 ? " returns" : " return") + " to normal.";
            case CLOCK_RATE ->
                part("clock", fault) + (fault.nodes().size() == 1 ? " runs" : " run") + " at normal speed again.";
            default -> "";
        };
    }

    private String clients(FaultRecord fault) {
        List<String> inside = scene.world.clients().stream().filter(c -> fault.cutsOff(c, scene.world.nodes()))
                .map(Names::place).toList();
        return inside.isEmpty()
                ? ""
                : ", along with the clients in " + Names.list(inside);
    }

    private String between(FaultRecord fault) {
        List<Integer> others = IntStream.range(0, scene.nodes.members()).filter(n -> !fault.nodes().contains(n)).boxed()
                .toList();
        return others.isEmpty()
                ? ""
                : " " + Names.capital(scene.names.all(others)) + " can still reach both nodes.";
    }

    private static String kind(FaultRecord fault) {
        return fault.kind().replace('_', ' ');
    }
}

package dev.longhaul.chaos.runner.merge;

import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.results.figure.SiteRtts;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.ClientLinkRecord;
import dev.longhaul.results.record.RunHeader.LinkRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares two records of one topology. Deployments place their own nodes, so those are compared by their sites. */
record TopologyMatch(WorldRecord old, WorldRecord now) {
    /** The links add about 0.25 ms to a round trip, so they cannot reproduce a smaller difference. */
    private static final long ONE_WAY_ERROR = 125_000;
    private static final double RELATIVE_ERROR = 0.01;
    private static final long JITTER_STEP = 1_000_000;

    /** Pairs each later record with the earlier one of its name, or else with every placement in its topology. */
    static Stream<TopologyMatch> of(RunHeader before, RunHeader later) {
        List<TopologyMatch> matches = new ArrayList<>();
        for (WorldRecord now : later.worlds()) {
            List<WorldRecord> earlier = before.worlds().stream().filter(old -> old.name().equals(now.name())).toList();
            if (earlier.isEmpty()) {
                earlier = before.worlds().stream().filter(old -> old.topology().equals(now.topology())).toList();
            }
            earlier.forEach(old -> matches.add(new TopologyMatch(old, now)));
        }
        return matches.stream();
    }

    /** Returns whether both are the own placement of one deployment, with other nodes. */
    boolean movesOwnNodes() {
        return old.name().equals(now.name()) && !now.name().equals(now.topology())
                && !old.nodesWithRoles().equals(now.nodesWithRoles());
    }

    /** Names the first thing that differs. */
    Optional<String> difference() {
        if (old.name().equals(now.name())
                ? !old.nodesWithRoles().equals(now.nodesWithRoles()) || !old.clients().equals(now.clients())
                : !sites(old).containsAll(sites(now)) && !sites(now).containsAll(sites(old))) {
            return Optional.of("the layout (nodes in " + String.join(", ", old.nodesWithRoles()) + " and clients in "
                    + String.join(", ", old.clients()) + " before)");
        }
        if (old.clientLinks().isEmpty() != now.clientLinks().isEmpty()) {
            return Optional.of("the network (one run tested an existing cluster of that name)");
        }
        Stream<String> links = now.links().stream().flatMap(link -> earlier(link).filter(was -> !alike(was, link))
                .map(was -> "the link from node " + link.from() + " to " + link.to() + " ("
                        + (close(was.delay(), link.delay())
                                ? "its jitter, spikes or loss)"
                                : Console.time(was.delay()) + " before, " + Console.time(link.delay()) + " now)")));
        Stream<String> clients = now.clientLinks().stream().filter(link -> old.clientLinks().stream()
                .anyMatch(was -> was.client().equals(link.client()) && same(was.node(), link.node())
                        && !alike(was, link)))
                .map(link -> "the latency of the clients in " + link.client());
        Stream<String> supporting = now.supportLinks().stream()
                .filter(link -> old.supportLink(link.from(), link.to())
                        .filter(was -> !close(was.delay(), link.delay()) || was.loss() != link.loss()).isPresent())
                .map(link -> "the link from " + link.from() + " to " + link.to());
        return Stream.of(links, clients, supporting).flatMap(differences -> differences).findFirst()
                .or(() -> Optional.of("an MTU or packet effect")
                        .filter(any -> !packets(old, now).equals(packets(now, old))));
    }

    /** Returns whether one record has the built-in spikes of earlier releases. */
    boolean differsInSpikes() {
        return now.links().stream().anyMatch(link -> earlier(link).anyMatch(was -> spikesReplaced(was, link)));
    }

    private Stream<LinkRecord> earlier(LinkRecord link) {
        return old.links().stream().filter(was -> same(was.from(), link.from()) && same(was.to(), link.to()));
    }

    private boolean same(int oldNode, int node) {
        return old.name().equals(now.name()) ? oldNode == node : old.nodes().get(oldNode).equals(now.nodes().get(node));
    }

    /** The default jitter follows from the delay, and is rounded to whole milliseconds. */
    private static boolean alike(LinkRecord was, LinkRecord is) {
        return close(was.delay(), is.delay()) && was.loss() == is.loss()
                && Math.abs(was.jitter() - is.jitter()) <= (was.delay() == is.delay() ? 0 : JITTER_STEP)
                && (spikes(was).equals(spikes(is)) || spikesReplaced(was, is));
    }

    private static boolean alike(ClientLinkRecord was, ClientLinkRecord is) {
        return close(was.there(), is.there()) && close(was.back(), is.back()) && was.lossThere() == is.lossThere()
                && was.lossBack() == is.lossBack();
    }

    private static boolean close(long was, long is) {
        return Math.abs(was - is) <= Math.max(ONE_WAY_ERROR, RELATIVE_ERROR * was);
    }

    private static boolean spikesReplaced(LinkRecord was, LinkRecord is) {
        return was.episodeAdded() + is.episodeAdded() > 0
                && List.of(spikes(was), spikes(is)).contains(List.<Number>of(1.0, 10_000_000_000L, 4.0, 0L));
    }

    private static List<Number> spikes(LinkRecord link) {
        return List.of(link.episodesPerHour(), link.episodeLength(), link.episodeFactor(), link.episodeAdded());
    }

    private static List<String> sites(WorldRecord world) {
        return new SiteRtts(world).sites();
    }

    /** The order of a pair's sites depends on the placement of the nodes. */
    private static Set<List<Object>> packets(WorldRecord world, WorldRecord other) {
        return world.packets().stream().filter(pair -> sites(other).containsAll(List.of(pair.from(), pair.to())))
                .map(pair -> List.<Object>of(new TreeSet<>(List.of(pair.from(), pair.to())), pair.lossBurst(),
                        pair.duplication(), pair.reordering(), pair.mtu(), pair.icmp()))
                .collect(Collectors.toSet());
    }
}

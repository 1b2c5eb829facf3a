package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import java.util.List;
import java.util.stream.Stream;

/** The nodes of a cluster, including those that only the others' logs name. */
final class Members {
    final List<NodeLog> nodes;
    /** The nodes without a log, as the others name them. */
    final List<String> absent;
    final int count;

    Members(List<NodeLog> nodes, LogPatterns.Product product) {
        this.nodes = nodes;
        if ("hashicorp".equals(product.rules())) {
            // Addresses can change, so they name the absent nodes but do not count them.
            count = Math.max(nodes.size(), 1 + nodes.stream().mapToInt(Members::mostFollowers).max().orElse(0));
            absent = count > nodes.size() ? unclaimed(Kind.CONTACT, Kind.TIMED_OUT) : List.of();
        } else {
            absent = unclaimed(Kind.PEER, Kind.LEADER, Kind.LOST);
            count = nodes.size() + absent.size();
        }
    }

    private static int mostFollowers(NodeLog node) {
        long most = 0;
        for (int at = node.next(-1, Kind.WON); at < node.events.size(); at = node.next(at, Kind.WON)) {
            List<Event> tenure = node.events.subList(at, Tenure.after(node, at).end());
            most = Math.max(most,
                    tenure.stream().filter(event -> event.is(Kind.PEER)).map(Event::peer).distinct().count());
        }
        return (int) most;
    }

    private List<String> unclaimed(Kind... kinds) {
        return nodes.stream().flatMap(node -> node.events.stream()).filter(event -> event.is(kinds)).map(Event::peer)
                .distinct().filter(this::hasNoLog).sorted().toList();
    }

    static boolean hasLeft(NodeLog node, long time) {
        return node.latest(time, Kind.REMOVED, Kind.START, Kind.WON, Kind.CAMPAIGN, Kind.TIMED_OUT)
                .filter(event -> event.is(Kind.REMOVED)).isPresent();
    }

    /** The logs of replaced machines are of more nodes than the cluster ever had at once. */
    int countAt(long time) {
        return count - (int) nodes.stream().filter(node -> hasLeft(node, time)).count();
    }

    boolean hasNoLog(String id) {
        return !id.isEmpty() && nodes.stream().allMatch(node -> node.isNot(id));
    }

    /** Whether all have logs of level info. One log that names no other node is rarely a whole cluster. */
    boolean haveLogs() {
        return nodes.stream().filter(node -> node.showsRoles).count() >= Math.max(2, count);
    }

    boolean haveLogsFrom(long time) {
        return haveLogs() && nodes.stream().allMatch(node -> node.first <= time);
    }

    /**
     * Returns the nodes whose logs could tell more about a period.
     *
     * @param oldLeader as the others name it; empty if its log is known to be there
     */
    List<String> missing(String oldLeader, long start, Period.End end, Finding finding) {
        boolean unseen = end.outcome() == Period.Outcome.UNSEEN;
        if (finding.cause() != Cause.UNKNOWN && !unseen) {
            return List.of();
        }
        if (hasNoLog(oldLeader)) {
            return List.of(oldLeader);
        }
        // Above level info, a log's first line says little about the time that it covers.
        Stream<String> partial = nodes.stream().filter(node -> node.showsRoles && node.first > start)
                .map(node -> node.name);
        return Stream.concat(absent.stream(), partial).toList();
    }
}

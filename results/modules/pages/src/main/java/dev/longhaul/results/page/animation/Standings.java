package dev.longhaul.results.page.animation;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.RunEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The nodes of a cluster over time, as their events tell it. */
final class Standings {
    /** In order of time. */
    final List<NodeChange> steps = new ArrayList<>();
    private final List<List<Standing>> nodes = new ArrayList<>();
    private final List<Integer> nonVoters;

    /**
     * @param events of one cluster, from its start on
     * @param told what is asked for: older steps are known by what they left, later ones not at all
     */
    Standings(int members, List<Integer> nonVoters, List<RunEvent> events, Span told) {
        this.nonVoters = nonVoters;
        List<RunEvent> order = events.stream()
                .filter(e -> e.node() >= 0 && e.node() < members && e.t() < told.to() && !(e instanceof RunEvent.Stall)
                        && !(e instanceof RunEvent.ClockOffset))
                .sorted(Comparator.comparingLong(RunEvent::t).thenComparingInt(RunEvent::node)).toList();
        for (int node = 0; node < members; node++) {
            int id = node;
            // A real node reports before it answers, and only that is "up".
            boolean down = order.stream()
                    .filter(e -> e.node() == id && (e instanceof RunEvent.Up || e instanceof RunEvent.Down)).findFirst()
                    .filter(RunEvent.Up.class::isInstance).isPresent();
            nodes.add(new ArrayList<>(List.of(Standing.first(!down))));
        }
        for (int i = 0; i < order.size();) {
            int first = i;
            RunEvent event = order.get(i);
            while (i < order.size() && order.get(i).t() == event.t() && order.get(i).node() == event.node()) {
                i++;
            }
            take(event.t(), event.node(), order.subList(first, i), event.t() >= told.from());
        }
    }

    private void take(long t, int node, List<RunEvent> events, boolean told) {
        List<Standing> known = nodes.get(node);
        Standing before = known.get(known.size() - 1);
        Standing after = before;
        for (RunEvent event : events) {
            after = after.after(event);
        }
        if (!told) {
            known.set(0, after);
            return;
        }
        if (after != before) {
            known.add(after);
        }
        steps.add(new NodeChange(t, node, before, after, List.copyOf(events)));
    }

    int members() {
        return nodes.size();
    }

    int majority() {
        return (members() - nonVoters.size()) / 2 + 1;
    }

    boolean votes(int node) {
        return !nonVoters.contains(node);
    }

    /** The size of a quorum, such as "2 of 3 nodes". */
    String quorum() {
        return majority() + " of " + (members() - nonVoters.size()) + (nonVoters.isEmpty() ? "" : " voting") + " nodes";
    }

    List<Standing> of(int node) {
        return nodes.get(node);
    }

    /** What is known of the node at {@code t}, reports of that moment included. */
    Standing at(int node, long t) {
        List<Standing> known = nodes.get(node);
        int found = 0;
        int beyond = known.size();
        while (beyond - found > 1) {
            int middle = (found + beyond) / 2;
            if (known.get(middle).t() > t) {
                beyond = middle;
            } else {
                found = middle;
            }
        }
        return known.get(found);
    }

    List<Integer> which(long t, Predicate<Standing> is) {
        return IntStream.range(0, members()).filter(node -> is.test(at(node, t))).boxed().toList();
    }

    /** Whether it was up all the time. */
    boolean up(int node, long from, long to) {
        return at(node, from).up() && of(node).stream().allMatch(s -> s.t() <= from || s.t() > to || s.up());
    }

    /** Who knows that {@code leader} leads in {@code term}, itself included. */
    List<Integer> following(long t, int leader, long term) {
        return IntStream.range(0, members()).filter(node -> {
            Standing one = at(node, t);
            return one.up() && (node == leader
                    ? one.leads() && one.term() == term
                    : one.leader() == leader && one.leaderTerm() == term);
        }).boxed().toList();
    }
}

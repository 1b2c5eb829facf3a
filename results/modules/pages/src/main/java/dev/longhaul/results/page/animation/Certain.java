package dev.longhaul.results.page.animation;

import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Who must have answered a node, though no file says so. A majority was needed and was there; so each of those who alone could reach the node in that
 * time has answered.
 */
final class Certain {
    /** Links may be a little quicker than their usual delay. */
    private static final double QUICKEST = 0.9;

    private final Standings nodes;
    private final Ways ways;

    Certain(Standings nodes, Ways ways) {
        this.nodes = nodes;
        this.ways = ways;
    }

    /**
     * The nodes whose answers {@code asker} must have had; empty where it may have been these or those.
     *
     * @param asked when it asked all others
     * @param had when it had the answers of a majority
     * @param may which nodes can have said yes, by all that is recorded of them
     */
    List<Integer> answered(int asker, long asked, long had, IntPredicate may) {
        List<Integer> possible = IntStream.range(0, nodes.members()).filter(node -> node != asker).filter(may)
                .filter(nodes::votes)
                .filter(node -> nodes.at(node, had).up())
                .filter(node -> ways.open(asker, node, asked, asked) && ways.open(node, asker, had, had))
                .filter(node -> QUICKEST * ways.roundTrip(asker, node, asked) <= had - asked).boxed().toList();
        return possible.size() == nodes.majority() - 1 ? possible : List.of();
    }

    /** Who must have voted for {@code candidate}: whoever did had heard of the term, and did not stand in it. */
    List<Integer> voted(int candidate, long term, long asked, long had) {
        return answered(candidate, asked, had,
                node -> nodes.at(node, had).term() == term && nodes.of(node).stream()
                        .noneMatch(s -> s.t() <= had && s.role() == Role.Candidate && s.term() == term));
    }

    /** Who must have said that it would vote for {@code asker}: nobody who is known to have refused. */
    List<Integer> willing(int asker, long asked, long had) {
        return answered(asker, asked, had, node -> nodes.steps.stream()
                .filter(s -> s.node() == node && s.t() > asked && s.t() <= had)
                .flatMap(s -> s.all(RunEvent.PreVoteRefused.class).stream())
                .noneMatch(refused -> refused.candidate() == asker));
    }

    /** Who must have stored what a client sent to {@code leader}. */
    List<Integer> stored(int leader, long came, long answered) {
        return answered(leader, came, answered, node -> true);
    }
}

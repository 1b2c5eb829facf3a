package dev.longhaul.chaos.simulator.fuzz;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.raft.ServerId;
import dev.longhaul.raft.ServerView;
import java.util.List;
import java.util.Optional;

/** Nodes that lost all that they had, and join again as who they were. */
final class Newcomers {
    private Newcomers() {
    }

    /** Gives a node an empty disk if the cluster has removed it, and can say so. */
    static void replaceDisk(Node node, List<Node> all) {
        settled(all).filter(view -> !view.configuration().members().containsKey(new ServerId(node.id())))
                .ifPresent(node::replaceDisk);
    }

    /**
     * Gives a member an empty disk, unless nobody else has data: then a new cluster is right.
     *
     * @return whether a majority is left that has its data, and the cluster has to go on
     */
    static boolean loseDisk(Node node, List<Node> all) {
        List<Node> others = all.stream().filter(one -> one != node && one.mayVote()).toList();
        if (others.stream().allMatch(one -> one.disk().durableLog().isEmpty())) {
            return true;
        }
        node.loseDisk();
        return others.size() > all.size() / 2;
    }

    /** What a leader says that nobody has replaced, and that has committed an entry of its term: a read would get the same. */
    private static Optional<ServerView> settled(List<Node> all) {
        return all.stream().filter(Node::leads).map(Node::view)
                .filter(view -> view.isSettled() && view.currentTerm() == termCommitted(view, all)
                        && all.stream().allMatch(one -> one.disk().hardState().currentTerm() <= view.currentTerm()))
                .findFirst();
    }

    private static long termCommitted(ServerView view, List<Node> all) {
        return view.commitIndex() == 0
                ? 0
                : all.get(view.id().value()).disk().log().get((int) view.commitIndex() - 1).term();
    }
}

package dev.longhaul.results.page.animation;

import dev.longhaul.results.record.SystemTrait;
import java.util.List;
import java.util.stream.IntStream;

/** How things stand when a film begins. */
final class Opening {
    private Opening() {
    }

    static String text(Scene scene, long t) {
        if (scene.traits.contains(SystemTrait.HIDDEN_ELECTIONS)) {
            return scene.leaders(t).stream().findFirst().map(node -> scene.names.node(node) + " claims leadership. ")
                    .orElse("") + "The clients’ requests show whether the project is available.";
        }
        if (scene.leaderless) {
            return "This system has no leader, so only the clients’ requests show whether it is available.";
        }
        List<Integer> up = scene.nodes.which(t, Standing::up);
        List<Integer> leaders = scene.leaders(t);
        if (leaders.isEmpty()) {
            return up.isEmpty()
                    ? "No node is running yet."
                    : scene.own
                            ? "The cluster has no leader, so clients cannot write."
                            : "No node reports that it is leader.";
        }
        int leader = leaders.get(0);
        if (!scene.own || scene.nodes.members() == 1) {
            return scene.names.first(leader) + (scene.own ? "" : " reports that it") + " is leader in term "
                    + scene.nodes.at(leader, t).term() + ".";
        }
        List<Integer> follow = scene.nodes.following(t, leader, scene.nodes.at(leader, t).term()).stream()
                .filter(node -> node != leader).toList();
        List<Integer> others = up.stream().filter(node -> node != leader && !follow.contains(node)).toList();
        List<Integer> down = IntStream.range(0, scene.nodes.members()).boxed().filter(n -> !up.contains(n)).toList();
        return scene.names.first(leader)
                + " is the leader and puts all writes in order. "
                + (follow.isEmpty() ? "" : some(scene, follow, " is a follower. ", " are followers. "))
                + "A write commits once " + scene.nodes.quorum() + " have stored it."
                + (others.isEmpty() ? "" : " " + some(scene, others, " does", " do") + " not follow the leader.")
                + (down.isEmpty() ? "" : " " + some(scene, down, " is", " are") + " down.");
    }

    private static String some(Scene scene, List<Integer> nodes, String one, String more) {
        return Names.capital(scene.names.all(nodes)) + (nodes.size() == 1 ? one : more);
    }
}

package dev.longhaul.results.page.animation;

import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import java.util.Optional;

/** What a product's nodes said of themselves: no more than that, for nobody here knows its code. */
final class LogMoments {
    private final Scene scene;

    LogMoments(Scene scene) {
        this.scene = scene;
    }

    Optional<String> tell(NodeChange step) {
        String node = scene.names.first(step.node());
        Role was = step.before().role();
        Role is = step.after().role();
        String term = step.after().term() > 0 ? " in term " + step.after().term() : "";
        Optional<RunEvent.ActiveChanged> active = step.one(RunEvent.ActiveChanged.class);
        if (active.isPresent()) {
            return Optional.of(node + " reports that it "
                    + (active.get().active() ? "now serves writes" + scene.after(step.t()) : "no longer serves writes")
                    + ".");
        } else if (!step.after().up()) {
            return Optional.empty();
        } else if (is != was) {
            return switch (is) {
                case Leader -> Optional.of(node + " reports that it is leader" + term + scene.after(step.t()) + ".");
                case Candidate -> Optional.of(node + " reports that it is a candidate" + term + ".");
                case PreCandidate -> Optional.of(node + " reports that it has started a pre-vote" + term + ".");
                case Follower -> was == Role.Leader
                        ? Optional.of(node + " reports that it has stepped down as leader.")
                        : follows(step);
            };
        }
        return follows(step);
    }

    private Optional<String> follows(NodeChange step) {
        int leader = step.after().leader();
        if (leader < 0 || leader == step.node() || leader == step.before().leader()
                && step.after().leaderTerm() == step.before().leaderTerm()) {
            return Optional.empty();
        }
        return Optional
                .of(scene.names.first(step.node()) + " reports that " + scene.names.node(leader) + " is the leader.");
    }
}

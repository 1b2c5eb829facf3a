package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import java.util.Optional;

/** A system serves if somebody leads, for whom clients look. */
final class RecognisedLeader implements Service {
    @Override
    public boolean isThere(ClusterView view, Optional<Load> load, long since) {
        return view.recognisedLeader().isPresent();
    }

    /** One of a later term. */
    @Override
    public boolean isBack(ClusterView view, ClusterView before, Optional<Load> load, Effect fault) {
        return view.recognisedLeader().isPresent() && view.recognisedTerm() > before.recognisedTerm();
    }

    /** The old leader has stepped down. */
    @Override
    public boolean isSettled(ClusterView view, ClusterView before, Optional<Load> load, Effect fault) {
        int old = before.leader();
        return old == RunEvent.NO_LEADER || !view.node(old).up() || view.node(old).role() != Role.Leader;
    }

    /** Where one leads by its own word, others may never say whom they follow. */
    @Override
    public boolean isWhole(ClusterView view) {
        return view.enough() == 1 ? view.allUp() && view.recognisedLeader().isPresent() : view.allFollow();
    }

    /** Somebody leads: a system of which that is never seen would else have figures that say so much of its descriptor and nothing of it. */
    @Override
    public boolean isSeen(ClusterView view) {
        return !view.leaders().isEmpty();
    }

    @Override
    public String wanting() {
        return "no leader";
    }
}

package dev.longhaul.chaos.cluster.existing;

import dev.longhaul.results.record.RunEvent;
import java.util.Optional;

/** Who of an installation was the latest to say that it leads. Each such claim has a term of its own, later than all before. */
final class Claims {
    /** @param node {@link RunEvent#NO_LEADER} before the first */
    record Claim(int node, long term) {}

    private Claim latest = new Claim(RunEvent.NO_LEADER, 0);
    /** Whether the node of the latest claim still makes it. */
    private boolean stands;

    /**
     * Returns the claim of a node that says that it leads. A leader that returns from a hang keeps its old claim,
     * unless its successor has gone.
     *
     * @param told the term that it names, 0 for none
     * @param held its earlier claim, unless it has since said that it does not lead
     */
    synchronized Claim claimed(int node, long told, Optional<Claim> held) {
        boolean continues = held.filter(claim -> told <= claim.term() && (stands || claim.equals(latest))).isPresent();
        if (!continues) {
            latest = new Claim(node, Math.max(latest.term() + 1, told));
        }
        Claim claim = continues ? held.get() : latest;
        stands |= claim.equals(latest);
        return claim;
    }

    /** The node of a claim has stepped down, or stopped answering. */
    synchronized void lapsed(Claim claim) {
        stands &= !claim.equals(latest);
    }

    synchronized Claim latest() {
        return latest;
    }
}

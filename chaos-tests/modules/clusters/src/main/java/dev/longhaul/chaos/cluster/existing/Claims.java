package dev.longhaul.chaos.cluster.existing;

import dev.longhaul.results.record.RunEvent;

/** Who of an installation was the latest to say that it leads. Each such claim has a term of its own, later than all before. */
final class Claims {
    /** @param node {@link RunEvent#NO_LEADER} before the first */
    record Claim(int node, long term) {}

    private Claim latest = new Claim(RunEvent.NO_LEADER, 0);

    /**
     * A node that did not say so before says that it leads.
     *
     * @param told the term that it names, 0 for none
     */
    synchronized Claim claimed(int node, long told) {
        latest = new Claim(node, Math.max(latest.term() + 1, told));
        return latest;
    }

    synchronized Claim latest() {
        return latest;
    }
}

package dev.longhaul.results.page.animation;

import dev.longhaul.results.record.Operation;

/**
 * A confirmed write, and where its time went; ns since it was sent.
 *
 * @param came when it reached its node
 * @param left when that answered
 * @param stored the other node that must have stored it before
 */
record WrittenWay(Operation write, long came, long left, int stored) {
    int node() {
        return write.node();
    }

    long took() {
        return write.end() - write.sent();
    }

    /** Between the client and its node, there and back. */
    long way() {
        return took() - (left - came);
    }
}

package dev.longhaul.results.page.animation;

/**
 * A message on its way. Those between nodes are in no file; the protocol makes them certain.
 *
 * @param from a node, or a client: those have the numbers after the nodes
 * @param to the same
 * @param arrives whether it does; else a cut holds it, or nobody is there
 */
record SentMessage(int from, int to, long leave, long arrive, Kind kind, boolean arrives) {
    /** What it says. */
    enum Kind {
        /** Would you vote for me? And: vote for me. */
        ASK,
        YES,
        NO,
        /** The leader's word. */
        LEAD,
        /** What a client wants to have written. */
        WRITE,
        /** The same, as the leader sends it on. */
        COPY
    }
}

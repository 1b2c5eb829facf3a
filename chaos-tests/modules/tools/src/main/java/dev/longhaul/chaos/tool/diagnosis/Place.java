package dev.longhaul.chaos.tool.diagnosis;

import java.util.stream.Stream;

/** One event in a node's log. */
record Place(NodeLog node, int index) {
    Event event() {
        return node.events.get(index);
    }

    long time() {
        return event().time();
    }

    Stream<Event> before(long within) {
        return node.before(index, within);
    }

    Stream<Event> after(long within) {
        return node.after(index, within);
    }
}

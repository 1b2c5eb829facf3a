package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import java.util.Optional;

/**
 * The events of a Raft leader, in its own log.
 *
 * @param start the index before the first event, which is that of the win if the log has it
 * @param end the index of the first event that shows another role, or the number of events
 */
record Tenure(NodeLog node, int start, int end) {
    static Tenure after(NodeLog node, int start) {
        return new Tenure(node, start, node.next(start, Kind.QUORUM_LOST, Kind.FOLLOWER, Kind.START, Kind.BREAK,
                Kind.WON, Kind.CANDIDATE, Kind.TIMED_OUT));
    }

    Optional<Place> ending() {
        return end < node.events.size() ? Optional.of(new Place(node, end)) : Optional.empty();
    }

    boolean endsWith(Kind... kinds) {
        return ending().filter(place -> place.event().is(kinds)).isPresent();
    }

    /** The latest event of these kinds, up to and including the end. */
    Optional<Event> last(Kind... kinds) {
        int at = node.previous(Math.min(end + 1, node.events.size()), start, kinds);
        return at > start ? Optional.of(node.events.get(at)) : Optional.empty();
    }

    /** The event by which the node had certainly stopped leading; empty if it may lead when its log ends. */
    Optional<Event> loss() {
        if (end == node.events.size() || endsWith(Kind.START, Kind.BREAK)) {
            int order = node.next(start, Kind.STOPPING, Kind.WRITE_FAILED);
            return order < end ? Optional.of(node.events.get(order)) : last(Kind.START);
        }
        return ending().map(Place::event);
    }
}

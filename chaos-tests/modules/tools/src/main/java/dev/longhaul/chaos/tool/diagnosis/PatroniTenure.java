package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The end of a Patroni node's time as the primary.
 *
 * @param last the index of its last event as the owner of the lock
 */
record PatroniTenure(NodeLog node, int last, ProductLogs.Timers timers) {
    /** Patroni's least ttl. */
    private static final long LEAST_PAUSE = 20 * Event.SECOND;
    /** These causes end the renewals without a line. */
    private static final Set<Cause> ABRUPT = EnumSet.of(Cause.PAUSE, Cause.RESTART, Cause.ENDED);

    Event lastEvent() {
        return node.events.get(last);
    }

    /** The events from the last renewal until the node learns that the lock is no longer its own. */
    private List<Event> aftermath() {
        int end = last + 1;
        while (end < node.events.size() && !isOver(node.events.get(end))) {
            end++;
        }
        return node.events.subList(last, end);
    }

    private boolean isOver(Event event) {
        return event.is(Kind.BREAK, Kind.WON) || event.is(Kind.LEADER) && !node.ids.contains(event.peer());
    }

    /** The first line by which it had stopped serving; empty if it logged none. */
    Optional<Event> loss() {
        return aftermath().stream().filter(event -> event.is(Kind.DCS_LOST, Kind.TRANSFER, Kind.STOPPING, Kind.START,
                Kind.STEPPED_DOWN)).findFirst();
    }

    /** By when it had stopped leading; empty if its log does not show that. */
    Optional<Long> lostBy(Finding finding) {
        Optional<Long> logged = loss().map(Event::time);
        if (!ABRUPT.contains(finding.cause()) || !logsEachLoop()) {
            return logged;
        }
        long loop = lastEvent().time() - renewalBefore().orElseThrow().time();
        long missed = lastEvent().time() + Math.max(loop, timers.heartbeat());
        return Optional.of(Math.min(missed, logged.orElse(missed)));
    }

    /** When it had still led; empty if its log does not show that. */
    Optional<Long> ledAt(Cause cause) {
        if (lastEvent().is(Kind.DCS_LOST)) {
            return Optional.empty();
        }
        return switch (cause) {
            case PLANNED -> loss().map(Event::time);
            case PAUSE, RESTART, ENDED -> Optional.of(lastEvent().time());
            // A last renewal can be logged well into an outage of the DCS.
            default -> Optional.of(renewalBefore().orElse(lastEvent()).time());
        };
    }

    private long slowestLoop() {
        return Math.max(LEAST_PAUSE, timers.timeout()) + Event.SECOND;
    }

    private Optional<Event> renewalBefore() {
        return node.before(last, slowestLoop()).filter(event -> event.is(Kind.RENEWED, Kind.WON)).findFirst();
    }

    /** With deduplicate_heartbeat_logs, a healthy primary is silent too. */
    private boolean logsEachLoop() {
        return lastEvent().is(Kind.RENEWED) && renewalBefore().isPresent();
    }

    Finding finding() {
        for (int at = last; at < node.events.size(); at++) {
            Event event = node.events.get(at);
            long silence = at == last ? 0 : event.time() - node.events.get(at - 1).time();
            if (event.is(Kind.START)) {
                return startedAgain(at);
            }
            if (event.is(Kind.TRANSFER) || event.is(Kind.STOPPING) && !isDemotion(at)) {
                return Finding.of(Cause.PLANNED);
            }
            if (silence > slowestLoop() && logsEachLoop()) {
                return afterSilence(at, silence);
            }
            if (event.is(Kind.DCS_LOST)) {
                return silence > slowestLoop() ? Finding.UNKNOWN : dcs(at);
            }
            if (at > last && isOver(event)) {
                break;
            }
        }
        return Finding.UNKNOWN;
    }

    /** Patroni logs nothing when it is stopped, so a start alone does not show a crash. */
    private Finding startedAgain(int start) {
        if (failedToWrite(start)) {
            return Finding.of(Cause.DISK_ERROR);
        }
        boolean crashed = node.after(start, slowestLoop()).anyMatch(event -> event.is(Kind.CRASHED));
        return Finding.of(crashed ? Cause.RESTART : Cause.ENDED);
    }

    /** PostgreSQL can crash between two renewals, or just before the last. */
    private boolean failedToWrite(int restart) {
        return node.between(lastEvent().time() - slowestLoop(), node.events.get(restart).time()).stream()
                .anyMatch(event -> event.is(Kind.WRITE_FAILED));
    }

    /** A demotion also shuts PostgreSQL down, and Patroni's own line about it can come second. */
    private boolean isDemotion(int stop) {
        return node.after(stop, Event.SECOND).anyMatch(event -> event.is(Kind.DCS_LOST, Kind.STEPPED_DOWN));
    }

    /**
     * A resumed primary reads the lock or fails to renew it, and demotes itself. A request that hung would have logged
     * an error within retry_timeout.
     */
    private Finding afterSilence(int at, long silence) {
        Event resumed = node.events.get(at);
        Event before = node.events.get(at - 1);
        if (resumed.is(Kind.DCS_LOST) && resumed.length() > slowestLoop() && before.is(Kind.LEADER, Kind.RENEWED)) {
            // A loop that has logged the lock's owner no longer waits for loop_wait.
            long normal = timers.timeout() - (before.is(Kind.LEADER) ? timers.heartbeat() : 0);
            return new Finding(Cause.PAUSE, resumed.length() - normal, resumed.length());
        }
        int next = node.next(at, Kind.START, Kind.STEPPED_DOWN);
        if (!node.events.get(at).is(Kind.LEADER) || next == node.events.size()
                || node.events.get(next).time() - node.events.get(at).time() > Clocks.WINDOW) {
            return Finding.UNKNOWN;
        }
        return node.events.get(next).is(Kind.START)
                ? startedAgain(next)
                : new Finding(Cause.PAUSE, Math.max(0, silence - timers.heartbeat()), silence);
    }

    private Finding dcs(int lost) {
        boolean isolated = node.before(lost, slowestLoop()).anyMatch(event -> event.is(Kind.PEER_DOWN));
        Optional<Event> back = node.events.subList(lost, node.events.size()).stream().filter(this::isOver).findFirst()
                .filter(event -> !event.is(Kind.BREAK));
        long outage = back.flatMap(event -> ledAt(Cause.DCS).map(led -> event.time() - led)).orElse(0L);
        return new Finding(isolated ? Cause.ISOLATED : Cause.DCS, 0, outage);
    }
}

package dev.longhaul.chaos.tool.published;

import dev.longhaul.chaos.simulator.DiskModel;
import dev.longhaul.chaos.simulator.LinkMode;
import dev.longhaul.chaos.simulator.Setup;
import dev.longhaul.raft.Options;
import dev.longhaul.results.record.Timeouts;

/**
 * How an election that is to be timed comes about. All times in nanoseconds.
 *
 * @param servers members
 * @param down how many of them are down during the election, a crashed leader included; a majority stays up
 * @param timeouts election timeouts, uniform, and heartbeat
 * @param oneWayMin least latency of a message
 * @param oneWayMax most; each message draws its own, uniformly, and may overtake others. Equal to the least: all take the same
 * @param disk of each server
 * @param distinctLogs all logs differ in length, dealt out anew for each election; else all are empty
 * @param preVote ask before raising the term; CheckQuorum and stickiness are always off, as in the sources
 */
public record SetUp(int servers, int down, Timeouts timeouts, long oneWayMin, long oneWayMax, DiskModel disk,
        boolean distinctLogs, boolean preVote, Begin begin, End end) {
    private static final int MAX_APPEND_BYTES = 256 << 10;
    private static final int MAX_IN_FLIGHT = 64;

    /** From what state an election starts, and from when it is timed. */
    public enum Begin {
        /** All that are up set their timers at one moment; from then. */
        FRESH,
        /** As fresh, the moment being the arrival of a last heartbeat; from the crash, which is uniform in the heartbeat interval after it. */
        LAST_HEARTBEAT,
        /** A leader whom all follow is killed, at a moment uniform in its heartbeat interval; from then. */
        CRASH
    }

    /** When an election is over. */
    public enum End {
        /** All that are up follow one leader; timed up to the moment when it began to lead. */
        LEADER,
        /** All that are up follow one leader; timed up to the moment when the last of them did. */
        FOLLOWED,
        /** The first term has a leader or has given way to a second. */
        FIRST_TERM
    }

    public SetUp {
        if (servers > Setup.MOST) {
            throw new IllegalArgumentException(servers + " servers; at most " + Setup.MOST + " can be simulated");
        }
        if (servers < 1 || down < 0 || 2 * (servers - down) <= servers) {
            throw new IllegalArgumentException(
                    down + " of " + servers + " servers are down, which leaves no quorum to elect a leader");
        }
        if (oneWayMin < 0 || oneWayMax < oneWayMin) {
            throw new IllegalArgumentException(
                    "invalid latency of " + oneWayMin + " to " + oneWayMax + " ns; use 0 <= minimum <= maximum");
        }
        if (begin == Begin.CRASH && (down < 1 || distinctLogs)) {
            throw new IllegalArgumentException(
                    "a leader crash needs equal logs and at least one server down, because the crashed leader "
                            + "counts as down");
        }
    }

    /** Servers that are up during the election. */
    public int up() {
        return servers - down;
    }

    Setup simulated() {
        Options options = new Options(timeouts.min(), timeouts.max(), timeouts.heartbeat(), preVote, false, false,
                MAX_APPEND_BYTES, MAX_IN_FLIGHT);
        LinkMode links = oneWayMin == oneWayMax
                ? LinkMode.STREAM
                : new LinkMode(true, 0, 0, oneWayMax - oneWayMin);
        return new Setup(servers, 0, options, disk, links, 0);
    }
}

package dev.longhaul.chaos.simulator.fuzz;

import dev.longhaul.raft.Configuration;
import java.util.Locale;

/**
 * One thing that is done to a cluster.
 *
 * @param at nanoseconds since the start
 * @param node whom it hits; {@link #LEADER}: whoever leads then, if anybody
 * @param other the other end of a link, a client where it is a client's, or a set of nodes; means nothing to faults of a node
 * @param amount nanoseconds of a clock's step, a link's delay or a disk's, thousandths of a clock's rate, bytes a second of a link
 */
record FuzzStep(long at, Kind kind, int node, int other, long amount) {
    static final int LEADER = -1;

    /**
     * What is done. Each begins or ends something, so that any subset of a schedule is a schedule. Faults that schedules of trials have, too, are
     * called as there.
     */
    enum Kind {
        /** The process ends. */
        KILL,
        /** The machine ends, and what was not synced may be lost. */
        POWER_CUT,
        /** The process starts, if it is down. */
        START,
        /** The process stands still. */
        PAUSE,
        /** It goes on. */
        RESUME,
        /** Nothing passes a link one way, and waits. */
        CUT,
        /** It passes again. */
        HEAL,
        /** Nothing passes between a node and the others. */
        CUT_OFF,
        /** Nothing reaches a node. */
        DEAF,
        /** Nothing leaves a node. */
        MUTE,
        /** Nothing passes between a set of nodes and the others. */
        HALVES,
        /** The same, but one node belongs to both. */
        BRIDGED_HALVES,
        /** Each node reaches only those next to it. */
        RING,
        /** All links are as they were. */
        HEAL_ALL,
        /** A link takes longer one way. */
        SLOW,
        /** A link carries so many bytes a second one way; 0: as many as come. */
        BANDWIDTH,
        /** A connection closes with what is under way, and none can be had. */
        REFUSE,
        /** It can be dialled again. */
        ACCEPT,
        /** The same between a client and a node. */
        REFUSE_CLIENT,
        /** It can be dialled again. */
        ACCEPT_CLIENT,
        /** Nothing passes between a client and a node, and waits. */
        CUT_CLIENT,
        /** It passes again. */
        HEAL_CLIENT,
        /** A clock jumps ahead. */
        CLOCK_STEP,
        /** A clock goes faster or slower. */
        CLOCK_RATE,
        /** Syncs take longer. */
        DISK_SLOW,
        /** No sync comes back. */
        DISK_STALL,
        /** They do again. */
        DISK_GO,
        /** The next write ends the process. */
        DISK_FULL,
        /** There is room again. */
        DISK_ROOM,
        /** The next sync fails, and the process ends; what was written can be read, and may not be on the disk. */
        SYNC_FAILS,
        /** A bit of the disk flips. */
        BIT_FLIP,
        /** The leader hands its leadership to another node. */
        TRANSFER,
        /** The leader adds a node to the cluster; {@code amount}: its place among the kinds of members. */
        ADD_MEMBER,
        /** The leader removes a node from the cluster, itself perhaps. */
        REMOVE_MEMBER,
        /** A node gets an empty disk, as soon as it is no member any more, or as a member that starts again as it always did. */
        REPLACE_DISK
    }

    /** For people. */
    String text() {
        String whom = node == LEADER ? "leader" : "n" + node;
        String what = switch (kind) {
            case KILL, POWER_CUT, START, PAUSE, RESUME, DEAF, MUTE, BIT_FLIP, DISK_STALL, DISK_GO, DISK_FULL,
                    DISK_ROOM, REPLACE_DISK ->
                word() + " " + whom;
            case CUT_OFF -> "partition " + whom;
            case SYNC_FAILS -> "fail the next fsync of " + whom;
            case CUT, HEAL, REFUSE, ACCEPT -> word() + " n" + node + " -> n" + other;
            case CUT_CLIENT, HEAL_CLIENT, REFUSE_CLIENT, ACCEPT_CLIENT -> word() + " c" + other + " - n" + node;
            case HALVES -> "split the cluster into halves (node mask " + Integer.toBinaryString(other) + ")";
            case BRIDGED_HALVES -> "split the cluster into halves (node mask " + Integer.toBinaryString(other)
                    + "), bridged by n" + node;
            case TRANSFER -> "transfer leadership to n" + other;
            case ADD_MEMBER ->
                "add n" + other + " to the cluster as " + Configuration.Kind.values()[(int) amount].text();
            case REMOVE_MEMBER -> "remove n" + other + " from the cluster";
            case RING, HEAL_ALL -> word();
            case SLOW -> String.format(Locale.ROOT, "delay n%d -> n%d by %.1f ms", node, other, amount / 1e6);
            case BANDWIDTH -> String.format(Locale.ROOT, "limit n%d -> n%d to %d bytes/s", node, other, amount);
            case CLOCK_STEP ->
                String.format(Locale.ROOT, "step the clock of %s forward by %.1f ms", whom, amount / 1e6);
            case CLOCK_RATE -> String.format(Locale.ROOT, "set the clock rate of %s to %.3f", whom, amount / 1e3);
            case DISK_SLOW -> String.format(Locale.ROOT, "delay each fsync of %s by %.1f ms", whom, amount / 1e6);
        };
        return String.format(Locale.ROOT, "%10.1f ms  %s", at / 1e6, what);
    }

    private String word() {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}

package dev.longhaul.results.record;

/** How long a follower waits for its leader, as the election timers of products go by the same setting. */
public enum FollowerTimer {
    /** Each message of the leader sets it anew: MIN to MAX after the last one. */
    RESET,
    /** It runs on through all messages, and the follower looks at its end whether the last one is MIN ago (hashicorp/raft): MIN to MIN + MAX. */
    LAST_CONTACT,
    /** As {@link #RESET}, counted in whole heartbeats, of which the one under way counts (etcd): a heartbeat less than MIN to one less than MAX. */
    TICKS;

    /** With {@link #LAST_CONTACT}, a leader sends at least so many heartbeats within MIN. */
    private static final int LEAST_HEARTBEATS = 5;

    /** Returns the timer of a configuration's nodes. */
    public static FollowerTimer of(RunHeader run, Cell cell) {
        return run.system(cell).map(SystemRecord::timer).orElse(RESET);
    }

    /** Returns how long a leader keeps its role without a quorum, ns. hashicorp/raft's leader lease is half of MIN. */
    public long quorumTimeout(Timeouts setting) {
        return this == LAST_CONTACT ? setting.min() / 2 : setting.least();
    }

    /** Returns the longest leader pause that cannot cause an election, ns. */
    public long toleratedPause(Timeouts setting) {
        return this == LAST_CONTACT
                ? quorumTimeout(setting) - Math.min(setting.heartbeat(), setting.min() / LEAST_HEARTBEATS)
                : setting.toleratedPause();
    }

    /** The shortest time after its leader's last message at which a follower stands, ns. */
    public long shortest(Timeouts setting) {
        return this == TICKS ? setting.min() - setting.heartbeat() : setting.min();
    }

    /** The longest, ns. */
    public long longest(Timeouts setting) {
        return switch (this) {
            case RESET -> setting.max();
            case LAST_CONTACT -> setting.min() + setting.max();
            case TICKS -> setting.max() - setting.heartbeat();
        };
    }

    /** For people: "followers wait 5 to 15 s for a leader". */
    public String text(Timeouts setting) {
        return "followers wait " + seconds(shortest(setting)) + " to " + seconds(longest(setting))
                + " s before starting an election";
    }

    private static String seconds(long nanos) {
        return java.math.BigDecimal.valueOf(nanos, 9).stripTrailingZeros().toPlainString();
    }
}

package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.random.Streams;
import java.util.random.RandomGenerator;

/**
 * What the leaders of a {@link LeaderCluster} do wrong. Times are nanoseconds.
 *
 * @param role for how long a partitioned leader keeps its role after its successor is elected
 * @param serves for how long it then still serves reads and acknowledges writes, which it discards at the heal
 * @param hangsAfter how long each leader stays in office before it hangs by itself; 0 if none does
 * @param slow whether three of five writes take {@link #SLOW_WRITE}
 */
record LeaderProgram(Way way, long role, long serves, long hangsAfter, boolean slow) {
    static final long ELECTION = Plant.SECOND;
    static final long HANG = 2500 * Plant.MILLISECOND;
    static final long SLOW_WRITE = 12 * Plant.SECOND;
    static final long UNTIL_HEAL = 1000 * Plant.SECOND;

    /** How the user describes the store. */
    enum Way {
        DESCRIPTOR,
        COMPOSE,
        EXISTING
    }

    /** Consecutive seeds take the ways in turn, and then the behaviors. */
    static LeaderProgram draw(long seed) {
        RandomGenerator random = new Streams(seed).named("leaders").generator();
        Way way = Way.values()[(int) (seed % Way.values().length)];
        long some = random.nextLong(1000, 6000) * Plant.MILLISECOND;
        long role = random.nextBoolean() ? 0 : random.nextLong(300, 8000) * Plant.MILLISECOND;
        return switch ((int) (seed / Way.values().length % 6)) {
            case 0 -> new LeaderProgram(way, 0, 0, 0, false);
            case 1 -> new LeaderProgram(way, some, 0, 0, false);
            case 2 -> new LeaderProgram(way, role, some, 0, false);
            case 3 -> new LeaderProgram(way, random.nextBoolean() ? role : UNTIL_HEAL, UNTIL_HEAL, 0, false);
            case 4 -> new LeaderProgram(way, 0, 0, 5 * Plant.SECOND + some, false);
            default -> new LeaderProgram(way, 0, 0, 0, true);
        };
    }
}

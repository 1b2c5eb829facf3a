package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.container.ClockOffset;
import dev.longhaul.results.record.RunEvent;
import java.util.function.Consumer;

/** Finds out what one life of a node does, from what it prints, says when it is asked, or reports. Has a thread of its own. */
public interface Watch {
    /**
     * Tells what it learns until the process has ended and nothing more can be learnt.
     *
     * @return the first moment at which its end was seen, {@link System#nanoTime()}; 0 if that is not known
     * @throws ClusterFailure if it says something that cannot be
     */
    long follow(Running process, Told told) throws InterruptedException;

    /** Before measuring begins: compares the clock of what it learns with the harness's again, where they are not the same one. */
    default void compareClocks(Told told) {
    }

    /** The process whose life it is. */
    interface Running {
        /** Whether it runs; a paused one does. */
        boolean alive();

        /** Whether the harness has begun to end it: it may break off in the middle of anything. */
        boolean ending();

        /** For people. */
        String name();

        /** Its id on this kernel; -1 where that is not known. */
        long pid();

        /** Passes on each line that it prints in this life, from the first, as soon as it is there; returns after the last. */
        void lines(Consumer<String> line) throws InterruptedException;

        /** Measures the offset of the wall clock that stamps its log. */
        default ClockOffset wallClock() {
            return ClockOffset.local();
        }
    }

    /** Who is told. All moments are {@link System#nanoTime()} of the harness. */
    interface Told {
        /** It answers for the first time in this life, and counts as up. Later calls do nothing. */
        void answered(long at);

        /**
         * How the clock that stamps what is learnt was compared with the harness's, nanoseconds.
         *
         * @param offset the harness's clock less that one
         * @param error most that a stamp can be wrong by
         */
        void clock(long offset, long error);

        /** Something happened at this moment. What is stamped after the node's death is not passed on. */
        void event(long at, Event event);
    }

    /** What happened, without the cluster's part of the line. */
    interface Event {
        /** @param t ns since the run's origin */
        RunEvent line(long t, String cluster, String trial, int node);
    }
}

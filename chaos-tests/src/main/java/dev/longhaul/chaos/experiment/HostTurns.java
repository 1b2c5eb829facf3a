package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.experiment.TrialQueue.Entry;
import dev.longhaul.chaos.scenario.HostReservation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Decides which open clusters may work, and which must pause. No method blocks. */
final class HostTurns {
    /** Paused products resume this far apart. Simultaneous failovers would overload the host. */
    static final long RESUME_GAP = 5_000_000_000L;
    /** After a pause of this many ns, a cluster goes before those whose configurations have had more trials. */
    private static final long MAX_PAUSE = 120_000_000_000L;

    private final ClusterLimit limit;
    private final LongSupplier clock;
    private final Runnable released;
    private final List<Turn> turns = new ArrayList<>();
    /** The cluster that has the host to itself, or null. */
    private Turn holder;
    private long nextResume = Long.MIN_VALUE;

    /** @param released runs when a reservation ends */
    HostTurns(ClusterLimit limit, LongSupplier clock, Runnable released) {
        this.limit = limit;
        this.clock = clock;
        this.released = released;
    }

    /** Admits a new cluster, unless the host is reserved before it would have opened in {@code nanos}. */
    synchronized Optional<Turn> enter(TrialQueue queue, long nanos) {
        if (blocks(nanos) || isFull(true)) {
            return Optional.empty();
        }
        Turn turn = new Turn(queue);
        turn.expect(nanos);
        turns.add(turn);
        return Optional.of(turn);
    }

    /** Returns how many clusters are not paused. */
    synchronized int working() {
        return (int) turns.stream().filter(turn -> !turn.paused).count();
    }

    private boolean isFull(boolean idle) {
        return !limit.admits(turns.stream().filter(turn -> turn.loaded).count(), idle);
    }

    private boolean isReserved() {
        return turns.stream().anyMatch(turn -> turn.reserves);
    }

    /** A reservation has to wait for the longest running trial anyway, so shorter work may fill that time. */
    private boolean blocks(long nanos) {
        long now = clock.getAsLong();
        return holder != null
                || isReserved() && turns.stream().noneMatch(turn -> !turn.paused && turn.busyUntil - now > nanos);
    }

    /** One open cluster's use of the host. */
    final class Turn implements HostReservation {
        private final TrialQueue queue;
        private boolean paused;
        private boolean loaded = true;
        private boolean reserves;
        private long busyUntil;
        private long waitingSince;
        /** From when other clusters make room for this one. */
        private long overdue = Long.MAX_VALUE;
        private long waited;
        private boolean acquired;

        private Turn(TrialQueue queue) {
            this.queue = queue;
        }

        private Stream<Turn> others() {
            return turns.stream().filter(turn -> turn != this);
        }

        /** Announces work that is expected to take {@code nanos} from now. */
        void expect(long nanos) {
            synchronized (HostTurns.this) {
                busyUntil = clock.getAsLong() + nanos;
                waited = 0;
                acquired = false;
            }
        }

        /** Announces that the cluster has no clients until its next trial. */
        void rest() {
            synchronized (HostTurns.this) {
                loaded = false;
            }
        }

        /** Announces that the cluster stays idle until {@link #mustPause} lets it go on. */
        void pause() {
            synchronized (HostTurns.this) {
                loaded = false;
                paused = true;
            }
        }

        /** Returns how many nanoseconds the latest work has waited for the other clusters. */
        long waited() {
            return waited;
        }

        /** Returns whether the latest work had the host to itself. */
        boolean wasAlone() {
            return acquired;
        }

        /** Returns whether the run has another open cluster that is not paused. */
        boolean sharesHost() {
            synchronized (HostTurns.this) {
                return others().anyMatch(turn -> !turn.paused);
            }
        }

        /**
         * Returns whether the cluster must stay idle for now, because the host has no room for its next trial. The
         * configuration with the fewest trials resumes first.
         */
        boolean mustPause(Allowance time, boolean forLongTrials) {
            synchronized (HostTurns.this) {
                long now = clock.getAsLong();
                busyUntil = now;
                loaded = false;
                int finished = queue.finished();
                long ahead = others().filter(turn -> !turn.paused || turn.queue.finished() < finished).count();
                boolean surplus = limit.withPaused() > limit.get() && ahead >= limit.get();
                boolean yields = others()
                        .anyMatch(turn -> turn.paused && now > turn.overdue && turn.queue.finished() < finished);
                boolean early = paused && !queue.plan().cell().yardstick() && sharesHost() && now < nextResume;
                boolean waits = isReserved() && blocks(queue.nextDuration(time, forLongTrials))
                        || (surplus || yields || early || isFull(paused)) && queue.hasTrial(time);
                if (paused && !waits) {
                    nextResume = now + RESUME_GAP;
                }
                overdue = waits && !isReserved() ? Math.min(overdue, now + MAX_PAUSE) : Long.MAX_VALUE;
                paused = waits;
                loaded = !waits;
                return paused;
            }
        }

        /**
         * Takes a trial for which a paused cluster can use another's reservation. Measuring write latency next saves
         * a second wait for an idle host, and a steady-state trial leaves the cluster as idle as a pause does.
         */
        Optional<Entry> pollMeanwhile(Allowance time, OptionalInt leader) {
            synchronized (HostTurns.this) {
                if (!isReserved()) {
                    return Optional.empty();
                }
                Optional<Entry> writes = holder == null ? queue.pollWrites(time, leader) : Optional.empty();
                paused = writes.isEmpty();
                return writes.or(() -> queue.pollSteadyState(time));
            }
        }

        @Override
        public void request() {
            synchronized (HostTurns.this) {
                reserves = true;
                busyUntil = clock.getAsLong();
            }
        }

        @Override
        public boolean tryAcquire() {
            synchronized (HostTurns.this) {
                long now = clock.getAsLong();
                waitingSince = paused ? waitingSince : now;
                waited = now - waitingSince;
                acquired = !sharesHost();
                paused = !acquired;
                holder = acquired ? this : holder;
                return acquired;
            }
        }

        @Override
        public void release() {
            synchronized (HostTurns.this) {
                if (reserves) {
                    reserves = false;
                    paused = false;
                    holder = holder == this ? null : holder;
                    released.run();
                }
            }
        }

        /** Call this method when the cluster has closed. */
        void leave() {
            synchronized (HostTurns.this) {
                release();
                turns.remove(this);
            }
        }
    }
}

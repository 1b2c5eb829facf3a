package dev.longhaul.chaos.simulator.fuzz;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Many seeds played on several threads. Which seeds end badly does not depend on the number of threads, only how many are played in the time.
 *
 * @param played how many seeds
 * @param events of all of them
 * @param nanos that it took
 * @param undecided how many of them had answers of which it is not known whether an order explains them
 * @param hash of all their traces, in whatever order they were played
 * @param violated how many seeds ended badly
 * @param findings of each invariant that was violated the seed that took the fewest events to it
 */
public record Swarm(long played, long events, long nanos, long undecided, long hash, long violated,
        List<Finding> findings) {
    /** Before the first seed. */
    public static final Swarm NOTHING = new Swarm(0, 0, 0, 0, 0, 0, List.of());
    /** A step of a core that takes so much processor time never ends, ns; a whole seed takes some 10 ms. */
    private static final long PATIENCE = TimeUnit.MINUTES.toNanos(1);
    private static final ThreadMXBean TIMES = ManagementFactory.getThreadMXBean();
    /** How often that is looked at, ms. */
    private static final long LOOK = 100;
    /** How often a long one says how far it is, ns. */
    private static final long SIGN = TimeUnit.MINUTES.toNanos(1);

    public Swarm {
        findings = List.copyOf(findings);
    }

    /** Both together, of other seeds; the time is that of the longer one. */
    public Swarm plus(Swarm other) {
        Map<String, Finding> least = new TreeMap<>();
        Stream.concat(findings.stream(), other.findings.stream()).forEach(found -> least.merge(found.invariant(), found,
                (a, b) -> b.isShorterThan(a) ? b : a));
        return new Swarm(played + other.played, events + other.events, Math.max(nanos, other.nanos),
                undecided + other.undecided, hash + other.hash, violated + other.violated,
                List.copyOf(least.values()));
    }

    /**
     * When no further seed is begun.
     *
     * @param seeds after so many
     * @param events after so many of all seeds together
     * @param nanos after this time
     */
    public record Bounds(long seeds, long events, long nanos) {
        /** So many seeds, however long they take. */
        public static Bounds seeds(long seeds) {
            return new Bounds(seeds, Long.MAX_VALUE, Long.MAX_VALUE);
        }
    }

    /**
     * Plays seeds from {@code from} on. A seed that does not end is a finding too, and ends the swarm; its thread is left to itself.
     *
     * @param told takes the first finding of each invariant when it is there, one at a time
     * @param soFar takes what there is, each minute
     * @throws InterruptedException if this thread is interrupted; the others end with the seeds they are at
     * @throws IllegalStateException if one of them ended by a failure of the fuzzer's own
     */
    public static Swarm run(long from, Bounds bounds, int threads, Consumer<Finding> told, Consumer<Swarm> soFar)
            throws InterruptedException {
        return new Players(from, bounds, told, soFar).play(threads, PATIENCE);
    }

    /** What the threads share. */
    static final class Players {
        private final long from;
        private final Bounds bounds;
        private final Consumer<Finding> told;
        private final Consumer<Swarm> soFar;
        private final long begun = System.nanoTime();
        private final AtomicLong next = new AtomicLong();
        private final AtomicLong events = new AtomicLong();
        private final Map<String, Finding> findings = new TreeMap<>();
        private long played;
        private long undecided;
        private long hash;
        private long violated;
        private Throwable broken;

        Players(long from, Bounds bounds, Consumer<Finding> told, Consumer<Swarm> soFar) {
            this.from = from;
            this.bounds = bounds;
            this.told = told;
            this.soFar = soFar;
        }

        /** @param patience nanoseconds after which a seed is taken for one that does not end */
        Swarm play(int threads, long patience) throws InterruptedException {
            List<Player> all = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                all.add(new Player(this, i));
            }
            all.forEach(Thread::start);
            List<Player> stuck = List.of();
            long sign = begun + SIGN;
            try {
                for (Player player : all) {
                    while (player.isAlive() && stuck.isEmpty()) {
                        player.join(LOOK);
                        if (System.nanoTime() - sign >= 0) {
                            soFar.accept(sum());
                            sign += SIGN;
                        }
                        stuck = all.stream().filter(one -> one.isStuck(patience)).toList();
                    }
                }
            } finally {
                all.forEach(Thread::interrupt);
            }
            stuck.forEach(player -> ended(Finding.endless(player.seed, patience)));
            synchronized (this) {
                if (broken != null) {
                    throw new IllegalStateException("the fuzzer failed while running a seed", broken);
                }
                return sum();
            }
        }

        private synchronized Swarm sum() {
            return new Swarm(played, events.get(), System.nanoTime() - begun, undecided, hash, violated,
                    List.copyOf(findings.values()));
        }

        private synchronized void died(Throwable failure) {
            broken = failure;
        }

        private boolean goesOn(long number) {
            return number < bounds.seeds() && events.get() < bounds.events()
                    && System.nanoTime() - begun < bounds.nanos();
        }

        private synchronized void ended(Finding found) {
            played++;
            events.addAndGet(found.events());
            undecided += found.decided() ? 0 : 1;
            hash += found.hash().hashCode();
            if (!found.clean()) {
                violated++;
                Finding known = findings.get(found.invariant());
                if (known == null) {
                    told.accept(found);
                }
                if (known == null || found.isShorterThan(known)) {
                    findings.put(found.invariant(), found);
                }
            }
        }
    }

    /** Plays one seed after the other. */
    private static final class Player extends Thread {
        private final Players players;
        private volatile long seed;
        /** Processor time of this thread when the seed was begun: on a busy machine others have the rest. */
        private volatile long since = Long.MAX_VALUE;

        Player(Players players, int number) {
            super("longhaul-fuzz-" + number);
            setDaemon(true);
            setUncaughtExceptionHandler((dead, failure) -> players.died(failure));
            this.players = players;
        }

        boolean isStuck(long patience) {
            return isAlive() && since != Long.MAX_VALUE && TIMES.getThreadCpuTime(threadId()) - since > patience;
        }

        @Override
        public void run() {
            for (long number = players.next.getAndIncrement(); players.goesOn(number)
                    && !isInterrupted(); number = players.next.getAndIncrement()) {
                seed = players.from + number;
                since = TIMES.getCurrentThreadCpuTime();
                Finding found = Fuzzer.play(seed);
                since = Long.MAX_VALUE;
                players.ended(found);
            }
        }
    }
}

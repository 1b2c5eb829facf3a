package dev.longhaul.chaos.tool.spark;

import dev.longhaul.chaos.runner.simulation.Workers;
import dev.longhaul.chaos.simulator.fuzz.Finding;
import dev.longhaul.chaos.simulator.fuzz.Swarm;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The fuzzer's seeds on the executors of Spark, in blocks. Which seeds end badly does not depend on how many executors there are. */
public final class SparkSwarm {
    /** Seeds of a task; they take a second or two. */
    private static final int BLOCK = 200;
    /** While the last blocks of one wave run, those of the next are there for whoever is free. */
    private static final int WAVES = 2;
    private static final long SIGN = TimeUnit.MINUTES.toNanos(1);

    private final SparkTasks spark;
    private final long from;
    private final Swarm.Bounds bounds;
    private final Consumer<Finding> told;
    private final SoFar soFar;
    private final long begun = System.nanoTime();
    /** By the clock on the wall, ms: executors have another {@link System#nanoTime}. */
    private final long until;
    private final TreeSet<Long> underWay = new TreeSet<>();
    private Swarm sum = Swarm.NOTHING;
    private long next;
    private long signs = 1;

    /** See {@link Swarm#run}; blocks that were begun when a bound was reached are played to their end, but for the time. */
    public SparkSwarm(SparkTasks spark, long from, Swarm.Bounds bounds, Consumer<Finding> told, SoFar soFar) {
        this.spark = spark;
        this.from = from;
        this.bounds = bounds;
        this.told = told;
        this.soFar = soFar;
        until = System.currentTimeMillis() + bounds.nanos() / 1_000_000;
    }

    /** Takes what there is, each minute. */
    public interface SoFar {
        /** @param unplayed all seeds before this one have been played */
        void accept(Swarm swarm, long unplayed);
    }

    /** Seeds that follow one another. */
    private record Block(long from, long seeds, long until) implements Serializable {
        Played played() throws InterruptedException {
            long left = TimeUnit.MILLISECONDS.toNanos(until - System.currentTimeMillis());
            Swarm swarm = Swarm.run(from, new Swarm.Bounds(seeds, Long.MAX_VALUE, left), 1, found -> {}, sum -> {});
            return new Played(swarm.played(), swarm.events(), swarm.undecided(), swarm.hash(), swarm.violated(),
                    new ArrayList<>(swarm.findings().stream().map(Found::new).toList()));
        }
    }

    /** A {@link Swarm} on its way. */
    private record Played(long played, long events, long undecided, long hash, long violated, ArrayList<Found> found)
            implements
                Serializable {
        Swarm swarm() {
            return new Swarm(played, events, 0, undecided, hash, violated, found.stream().map(Found::finding).toList());
        }
    }

    /** A {@link Finding} on its way; none of those that were just played is shrunk. */
    private record Found(long seed, String invariant, String text, long events, String hash, boolean decided)
            implements
                Serializable {
        Found(Finding finding) {
            this(finding.seed(), finding.invariant(), finding.text(), finding.events(), finding.hash(),
                    finding.decided());
        }

        Finding finding() {
            return new Finding(seed, invariant, text, events, hash, decided, Optional.empty());
        }
    }

    /** Plays them. */
    public Swarm run() throws IOException, InterruptedException {
        Callable<Void> waves = () -> {
            for (List<Block> wave = wave(); !wave.isEmpty(); wave = wave()) {
                List<Block> blocks = wave;
                spark.run(blocks, Block::played, (number, played) -> ended(blocks.get(number), played));
            }
            return null;
        };
        new Workers("longhaul-fuzz", WAVES, cause -> "The simulation of a seed failed: " + cause.getMessage())
                .run(Collections.nCopies(WAVES, waves), nothing -> {});
        return sum();
    }

    /** A block for each core; none when a bound is reached. */
    private synchronized List<Block> wave() {
        List<Block> blocks = new ArrayList<>();
        boolean goesOn = sum.events() < bounds.events() && System.nanoTime() - begun < bounds.nanos()
                && sum.findings().stream().noneMatch(Finding::isEndless);
        for (int i = spark.cores(); goesOn && i > 0 && next < bounds.seeds(); i--) {
            long seeds = Math.min(BLOCK, bounds.seeds() - next);
            blocks.add(new Block(from + next, seeds, until));
            underWay.add(from + next);
            next += seeds;
        }
        return blocks;
    }

    private synchronized void ended(Block block, Played played) {
        Swarm swarm = played.swarm();
        swarm.findings().stream().filter(one -> sum.findings().stream()
                .noneMatch(known -> known.invariant().equals(one.invariant()))).forEach(told);
        sum = sum.plus(swarm);
        underWay.remove(block.from());
        if (System.nanoTime() - begun >= signs * SIGN) {
            signs++;
            soFar.accept(sum(), underWay.isEmpty() ? from + next : underWay.first());
        }
    }

    private synchronized Swarm sum() {
        return new Swarm(sum.played(), sum.events(), System.nanoTime() - begun, sum.undecided(), sum.hash(),
                sum.violated(), sum.findings());
    }
}

package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Watch;
import dev.longhaul.chaos.cluster.Watch.Told;
import dev.longhaul.chaos.container.ClockOffset;
import dev.longhaul.chaos.product.descriptor.Poll;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.log.LogDiary;
import dev.longhaul.chaos.product.log.LogReader;
import dev.longhaul.chaos.product.log.NodeStory;
import dev.longhaul.chaos.product.log.Sign;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Timeouts;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Follows one life of a node: its log on the life's own thread, and, for what no log says, polls on another. */
final class DescribedWatch implements Watch {
    /** A node may be silent while it changes its state; then nothing is known. */
    private static final Duration POLL_WITHIN = Duration.ofSeconds(1);

    /** Characters in one life: a log that is longer would fill the disk of the engine. */
    private static final long MOST_PRINTED = 256L << 20;

    private static final long STEADY_WITHIN = 60_000_000_000L;
    private static final long LOOK_MILLIS = 500;
    private static final long DRAIN_SECONDS = 2;
    private static final long ID_TIMEOUT = 5_000_000_000L;
    private static final long POLLS_PER_TIMEOUT = 50;
    private static final long MAX_STRETCHED_POLL = 100_000_000;
    private static final long ID_POLL = 10_000_000;

    private final DescribedDeployment cluster;
    private final int node;
    private final CountDownLatch steady = new CountDownLatch(1);
    private final CountDownLatch logEnded = new CountDownLatch(1);
    private volatile Optional<Running> followed = Optional.empty();
    private volatile Supplier<ClockOffset> wallClock = ClockOffset::local;
    private volatile ClockOffset clock;
    /** The coarsest stamp of its log, ns. */
    private volatile long stamps;
    private volatile Optional<NodeStory> story = Optional.empty();
    private volatile Optional<LogReader> log = Optional.empty();

    DescribedWatch(DescribedDeployment cluster, int node) {
        this.cluster = cluster;
        this.node = node;
    }

    @Override
    public long follow(Running process, Told told) throws InterruptedException {
        NodeStory life = new NodeStory(node, cluster.leaderships(), told);
        story = Optional.of(life);
        followed = Optional.of(process);
        wallClock = process::wallClock;
        Thread asking = new Thread(() -> ask(process, told, life), "longhaul-polls-" + ClusterNames.node(node));
        asking.setDaemon(true);
        asking.start();
        try {
            compareClocks(told);
            log = cluster.system().roles().log()
                    .map(form -> new LogReader(form, node, cluster.leaderships().ids(), this::awaitNode)
                            .sharing(cluster.leaderships().preVotes));
            LongAdder printed = new LongAdder();
            AtomicBoolean flooded = new AtomicBoolean();
            Thread following = Thread.currentThread();
            Consumer<String> kept = cluster.log(node);
            try {
                process.lines(line -> {
                    printed.add(line.length());
                    if (printed.sum() <= MOST_PRINTED) {
                        log.ifPresent(reader -> reader.read(line).forEach(sign -> logged(sign, life, told)));
                        kept.accept(line);
                    } else if (flooded.compareAndSet(false, true)) {
                        following.interrupt();
                    }
                });
            } catch (InterruptedException stopped) {
                if (flooded.get()) {
                    throw flood();
                }
                throw stopped;
            }
            return System.nanoTime();
        } finally {
            logEnded.countDown();
            asking.interrupt();
            asking.join();
        }
    }

    /** What is learnt is no more exact than the stamps of its log, and the gap between polls where they are needed. */
    @Override
    public void compareClocks(Told told) {
        clock = wallClock.get();
        long gap = cluster.system().roles().polls().stream().mapToLong(this::interval).max().orElse(0);
        told.clock(clock.offset(), clock.error() + Math.max(gap, stamps));
    }

    /** Long timeouts do not need frequent polls. */
    private long interval(Poll poll) {
        long timeout = cluster.names.timeouts().or(() -> cluster.system().timing().map(Timing::usual))
                .map(Timeouts::least).orElse(0L);
        return Math.max(poll.every(), Math.min(MAX_STRETCHED_POLL, timeout / POLLS_PER_TIMEOUT));
    }

    /** Whether its process has ended; if so, waits briefly until its last lines have been read. */
    boolean hasEnded() {
        if (followed.map(Running::alive).orElse(true)) {
            return false;
        }
        try {
            logEnded.await(DRAIN_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    /** What was read of it last; empty before its life is followed. */
    Optional<NodeStory.Present> present() {
        return story.map(NodeStory::present);
    }

    /** How well the descriptor fits its log; empty where that is not read. */
    Optional<LogDiary.Page> page() {
        return log.map(reader -> reader.diary().page());
    }

    /** A follower's log can name the leader's id before the leader's own log, which gives that id, has been read. */
    private int awaitNode(String text) {
        Map<String, Integer> ids = cluster.leaderships().ids();
        long deadline = System.nanoTime() + ID_TIMEOUT;
        while (!ids.isEmpty() && ids.size() < cluster.nodes.size() && !ids.containsKey(text) && cluster.named(text) < 0
                && System.nanoTime() < deadline && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(ID_POLL);
        }
        return ids.getOrDefault(text, cluster.named(text));
    }

    private void logged(Sign sign, NodeStory story, Told told) {
        if (sign.error() > stamps) {
            stamps = sign.error();
            compareClocks(told);
        }
        story.logged(sign, sign.at() + clock.offset());
        if (sign.steady()) {
            steady.countDown();
        }
    }

    private ClusterFailure flood() {
        return new ClusterFailure(ClusterNames.node(node) + " of " + cluster.system().name() + " logged more than "
                + (MOST_PRINTED >> 20) + " MiB since it started. Lower its log level in the descriptor.");
    }

    /** Waits until its start has no more effect on its timing, or it has had a minute for that, or has ended. */
    void awaitSteady(Running process) throws InterruptedException {
        long begun = System.nanoTime();
        while (process.alive() && System.nanoTime() - begun < STEADY_WITHIN
                && !steady.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
            // it looks again
        }
    }

    private void ask(Running process, Told told, NodeStory story) {
        try {
            cluster.started(node, process);
            told.answered(System.nanoTime());
            // A response shows that the node is alive, which saves a round trip through the container engine.
            boolean responded = false;
            while (!cluster.system().roles().polls().isEmpty() && (responded && !process.ending() || process.alive())) {
                for (Poll poll : cluster.system().roles().polls()) {
                    if (responded) {
                        story.awaitNeedForPoll();
                    }
                    long begun = System.nanoTime();
                    Optional<HttpAnswer> response = cluster.ask(node, poll, POLL_WITHIN);
                    responded = response.isPresent();
                    response.flatMap(answer -> poll.leader().map(answer::text))
                            .ifPresent(leader -> polled(story, cluster.named(leader)));
                    Thread.sleep(Math.max(1, (interval(poll) - (System.nanoTime() - begun)) / 1_000_000));
                }
            }
        } catch (InterruptedException over) {
            // its process has ended
        } catch (SystemFailure | ClusterFailure over) {
            // whoever waits for the node tells what it printed, or has ended it
        }
    }

    private void polled(NodeStory story, int named) {
        story.polled(named, System.nanoTime());
        if (named != node && !logsStepDown()) {
            story.disclaimed(System.nanoTime());
        }
    }

    private boolean logsStepDown() {
        return cluster.system().roles().log().stream().flatMap(form -> form.rules().stream())
                .flatMap(rule -> rule.role().stream()).anyMatch(role -> role != Role.Leader);
    }
}

package dev.longhaul.chaos.cluster.builtin;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Watch;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.locks.LockSupport;

/** Follows the event feed of Longhaul's own node, which stamps each event with its monotonic clock. */
final class OwnWatch implements Watch {
    private static final long KNOCK = 5_000_000;

    private final InetSocketAddress rest;
    private final NodeClocks clocks;
    private volatile NodeClock clock = NodeClock.SAME;
    private boolean heard;
    private long silent;
    private long last;

    /** @param rest where its REST API will answer */
    OwnWatch(InetSocketAddress rest, NodeClocks clocks) {
        this.rest = rest;
        this.clocks = clocks;
    }

    @Override
    public long follow(Running process, Told told) {
        while (process.alive()) {
            long asked = System.nanoTime();
            try (EventFeedClient feed = EventFeedClient.open(rest, last)) {
                greet(FeedLine.parse(feed.next()), asked, process, told);
                while (true) {
                    deliver(FeedLine.parse(feed.next()), told);
                }
            } catch (IOException notYetOrNoMore) {
                silent = heard ? System.nanoTime() : silent;
                heard = false;
                LockSupport.parkNanos(KNOCK);
            }
        }
        return silent;
    }

    private void greet(FeedLine hello, long asked, Running process, Told told) {
        long received = System.nanoTime();
        if (!hello.isHello() || process.pid() >= 0 && hello.pid() != process.pid()) {
            throw new ClusterFailure("expected " + process.name() + " to answer at " + rest + ", but received "
                    + hello);
        }
        heard = true;
        compared(clocks.of(hello, asked, received, rest), told);
        told.answered(received);
    }

    private void deliver(FeedLine line, Told told) {
        last = line.sequence();
        line.event().ifPresent(event -> told.event(clock.here(line.at()), event));
    }

    /** The rates of two kernels' clocks differ a little. */
    @Override
    public void compareClocks(Told told) {
        if (clock != NodeClock.SAME) {
            compared(clocks.estimate(rest), told);
        }
    }

    private void compared(NodeClock estimated, Told told) {
        clock = estimated;
        if (estimated != NodeClock.SAME) {
            told.clock(estimated.offset(), estimated.error());
        }
    }
}

package dev.longhaul.chaos.cluster.network;

import dev.longhaul.chaos.container.ClockOffset;
import dev.longhaul.links.LinkException;
import dev.longhaul.links.embedded.StallListener;
import dev.longhaul.links.packet.RouterClient;
import dev.longhaul.links.packet.RouterReport;

/** Fetches the router's own errors, so that a trial does not blame them on the system under test. */
final class RouterWatch {
    private final RouterClient router;
    private final StallListener listener;
    /** The router may run in a VM, on another clock. */
    private ClockOffset clock = new ClockOffset(Long.MIN_VALUE, Long.MAX_VALUE);
    private long droppedPackets;

    /** @param threshold the nanoseconds by which a packet may be late before the listener hears of it */
    RouterWatch(RouterClient router, long threshold, StallListener listener) {
        this.router = router;
        this.listener = listener;
        router.watch(threshold);
    }

    /** Passes on new stalls. Once the router has dropped a packet, every call fails. */
    synchronized void check() {
        long requested = System.nanoTime();
        RouterReport report = router.report();
        clock = ClockOffset.between(requested, report.now(), System.nanoTime()).narrowedBy(clock);
        report.stalls().forEach(stall -> listener.stalled(stall.start() + clock.offset(), stall.length()));
        droppedPackets += report.droppedPackets();
        if (droppedPackets > 0) {
            throw new LinkException("the packet router was overloaded and dropped " + droppedPackets
                    + " packets. Use an idle host, or reduce the traffic between the nodes");
        }
    }
}

package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.aim.Strains;
import dev.longhaul.chaos.cluster.aim.Strains.Changed;
import dev.longhaul.chaos.fault.Strain;
import dev.longhaul.chaos.fault.Strain.Flow;
import dev.longhaul.links.Cut;
import dev.longhaul.links.LinkLoss;
import dev.longhaul.links.Links;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The one account of what faults do to a cluster's links, and the one way to cut them. It brings that to a link server, through the one latency toxic of each stream: a hold is a cut, more delay and jitter are
 * its attributes; a rate is a toxic of its own, a refusal a disabled proxy. Safe for use by several threads.
 */
final class LinkStrainer {
    private static final long MILLI = 1_000_000;

    private final Links links;
    private final LinkLoss loss;
    private final World world;
    private final BiConsumer<LinkId, String> told;
    private final Strains strains = new Strains();
    private boolean lossSuspended;

    /** @param told of each link that was changed, and how {@code links.ndjson} calls it */
    LinkStrainer(Links links, LinkLoss loss, World world, BiConsumer<LinkId, String> told) {
        this.links = links;
        this.loss = loss;
        this.world = world;
        this.told = told;
    }

    /** @param recorded whether each change is told: of a plain cut its fault says all */
    synchronized ClusterLinks.Moment strain(Object fault, Map<LinkId, Strain> wanted, boolean recorded) {
        return carryOut(strains.put(fault, wanted), recorded);
    }

    synchronized void relieve(Object fault, boolean recorded) {
        carryOut(strains.remove(fault), recorded);
    }

    /** Sets the packet loss of an open link: the topology's loss, and that of any fault. */
    synchronized void setLoss(LinkId way) {
        double share = strains.of(way.to().isNode() ? way : way.reversed()).lossWith(world.loss(way));
        loss.set(way, lossSuspended && way.betweenNodes() ? 0 : share, world.roundTrip(way));
    }

    /** Switches the packet loss between nodes off, or on again. */
    synchronized void suspendLoss(boolean suspended) {
        lossSuspended = suspended;
        world.nodeLinks().stream().filter(links::isOpen).forEach(this::setLoss);
    }

    /** Holds first, close together; delays before a release, which sets them all. */
    private ClusterLinks.Moment carryOut(Map<LinkId, Changed> changed, boolean recorded) {
        long firstCall = System.nanoTime();
        long betweenNodes = firstCall;
        List<LinkId> toHold = those(changed, change -> enters(change, Flow.HELD));
        List<LinkId> toRefuse = those(changed, change -> enters(change, Flow.REFUSED));
        if (!toHold.isEmpty()) {
            Cut cut = links.cut(toHold);
            firstCall = cut.firstCall();
            betweenNodes = cut.betweenNodes();
        }
        if (!toRefuse.isEmpty()) {
            links.refuse(toRefuse);
        }
        changed.forEach(this::shape);
        List<LinkId> toRelease = those(changed, change -> leaves(change, Flow.HELD));
        if (!toRelease.isEmpty()) {
            links.heal(toRelease);
        }
        List<LinkId> toAdmit = those(changed, change -> leaves(change, Flow.REFUSED));
        if (!toAdmit.isEmpty()) {
            links.admit(toAdmit);
        }
        long lastReturn = System.nanoTime();
        if (recorded) {
            changed.forEach(this::tell);
        }
        return new ClusterLinks.Moment(firstCall, betweenNodes, lastReturn);
    }

    private static List<LinkId> those(Map<LinkId, Changed> changed, Predicate<Changed> which) {
        return changed.keySet().stream().filter(link -> which.test(changed.get(link))).toList();
    }

    private static boolean enters(Changed change, Flow flow) {
        return change.before().flow() != flow && change.now().flow() == flow;
    }

    private static boolean leaves(Changed change, Flow flow) {
        return change.before().flow() == flow && change.now().flow() != flow;
    }

    private void shape(LinkId link, Changed change) {
        Strain before = change.before();
        Strain now = change.now();
        for (LinkId way : link.betweenNodes() ? List.of(link) : List.of(link, link.reversed())) {
            if (before.delay() != now.delay()) {
                links.extra(way, now.delay());
            }
            if (before.jitter() != now.jitter()) {
                links.jitter(way, world.model(way).jitterMillis() * MILLI + now.jitter());
            }
            if (before.kilobytes() != now.kilobytes()) {
                links.rate(way, now.kilobytes());
            }
            if (before.loss() != now.loss()) {
                setLoss(way);
            }
        }
    }

    private void tell(LinkId link, Changed change) {
        told.accept(link, change.cause());
    }
}

package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.LateLinks;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.SystemUnderTest.Port;
import dev.longhaul.chaos.cluster.place.ClusterPlace;
import dev.longhaul.chaos.cluster.place.Layout;
import dev.longhaul.chaos.fault.Strain;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.links.AppliedChange;
import dev.longhaul.links.DelayDriver;
import dev.longhaul.links.LinkCounts;
import dev.longhaul.links.LinkException;
import dev.longhaul.links.LinkLoss;
import dev.longhaul.links.Links;
import dev.longhaul.regions.DelaySchedule;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.LinkModel;
import dev.longhaul.regions.Overhead;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.DelayChange;
import dev.longhaul.results.record.TrialRecord.Traffic;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** A cluster's links: one proxy a link on the link server of its place, and the schedule of the world's delays. */
public final class ClusterLinks implements AutoCloseable {
    private static final int REHEARSALS = 4;
    private static final int DIAL_MILLIS = 1000;
    private static final int PORTS_TRIED = 5;

    private final Layout layout;
    private final World world;
    private final String cluster;
    private final long origin;
    private final Journal journal;
    private final long seed;
    private final ClusterPlace place;
    private final SystemUnderTest system;
    private final Map<Way, String> addresses = new HashMap<>();
    private DelaySchedule schedule;
    private Links links;
    private LinkCounts counts;
    private LinkStrainer strainer;
    private DelayDriver driver;

    /** A link to one of the ports of its receiver. */
    private record Way(LinkId link, String port) {}

    public ClusterLinks(World world, SystemUnderTest system, String cluster, long origin, Journal journal,
            Streams random,
            ClusterPlace place) {
        this.layout = new Layout(world, system);
        this.world = world;
        this.cluster = cluster;
        this.origin = origin;
        this.journal = journal;
        seed = random.named("delays").seed();
        this.place = place;
        this.system = system;
    }

    /**
     * Opens every link of the world, without delay.
     *
     * @throws ClusterFailure if the link server does not do it
     */
    public void open() {
        try {
            openAll();
        } catch (LinkException e) {
            throw new ClusterFailure("cannot open the links of cluster " + cluster + ": " + e.getMessage(), e);
        }
    }

    /**
     * Puts the world on the open links: sets their delays and starts their schedule.
     *
     * @param overhead what the links add themselves; delays are set less by that
     * @throws ClusterFailure if that leaves a pair of nodes too far apart, or the link server does not do it
     */
    void begin(Overhead overhead) {
        schedule = new DelaySchedule(layout.whole(), seed, overhead);
        refuseWhatIsTooFar(schedule);
        try {
            setAll();
        } catch (LinkException e) {
            throw new ClusterFailure("cannot set the link delays of cluster " + cluster + ": " + e.getMessage(), e);
        }
    }

    /** @throws LateLinks if two nodes would not be as far apart as the world says, within the tolerance of a calibration */
    static void refuseWhatIsTooFar(DelaySchedule schedule) {
        World world = schedule.world();
        Map<LinkId, Long> delays = schedule.initial();
        for (LinkId link : world.nodeLinks()) {
            long set = delays.get(link) + delays.get(link.reversed());
            long takes = set + schedule.overhead().at(set);
            if (!Calibrator.within(world.roundTrip(link), takes)) {
                throw new LateLinks(String.format(Locale.ROOT,
                        "topology %s needs an RTT between nodes %d and %d of %.2f ms, but proxy overhead on this host"
                                + " makes it at least %.2f ms",
                        world.name(), link.from().index(), link.to().index(), world.roundTrip(link) / 1e6,
                        takes / 1e6));
            }
        }
    }

    private void openAll() {
        links = new Links(place.linkServer(), cluster + "-", system.answersRideBack());
        counts = new LinkCounts(place.control());
        strainer = new LinkStrainer(links, new LinkLoss(links, place.control()), layout.whole(),
                (link, cause) -> changed(link, System.nanoTime(), links.configured(link), cause));
        for (LinkId link : layout.whole().nodeLinks()) {
            List<Port> dialled = layout.dialled(link);
            dialled.forEach(port -> open(link, port.name(), dialled.size() == 1 ? "" : port.name()));
        }
        world.clientLinks().forEach(link -> open(link, system.clientPort(), ""));
        rehearse();
    }

    private void setAll() {
        long begin = System.nanoTime();
        schedule.initial().forEach((link, delay) -> {
            if (links.isOpen(link)) {
                set(link, delay);
            }
        });
        driver = DelayDriver.start(schedule, links, begin, this::applied,
                e -> journal.fail(new ClusterFailure("cannot update the link delays of cluster " + cluster + ": "
                        + e.getMessage(), e)));
    }

    private void set(LinkId link, long delay) {
        links.delay(link, delay);
        LinkModel model = layout.whole().model(link);
        if (model.jitterMillis() > 0) {
            links.jitter(link, model.jitterNanos());
        }
        strainer.setLoss(link);
        changed(link, System.nanoTime(), delay, "base");
    }

    private void open(LinkId link, String port, String name) {
        String bound = open(links, link, name, () -> place.route(link, port));
        addresses.put(new Way(link, port), place.dialled(link, port, bound));
    }

    /** Another program may bind a port between the probe and the proxy; the link then takes the next route. */
    static String open(Links links, LinkId link, String name, Supplier<ClusterPlace.Route> routes) {
        for (int tried = 1;; tried++) {
            ClusterPlace.Route route = routes.get();
            try {
                return links.open(link, name, route.listen(), route.upstream());
            } catch (LinkException refused) {
                if (tried == PORTS_TRIED || !refused.getMessage().contains("address already in use")) {
                    throw refused;
                }
            }
        }
    }

    /** Cuts and heals before anybody uses the links: the first cut of a trial must not be slow because its code never ran before. */
    private void rehearse() {
        for (int round = 0; round < REHEARSALS; round++) {
            links.heal(links.cut(world.nodeLinks().stream().filter(links::isOpen).toList()).links());
        }
    }

    /** Whether anything is carried from its one end to the other. */
    boolean isOpen(LinkId link) {
        return links.isOpen(link);
    }

    /** Whether the link's sender dials this port. */
    boolean has(LinkId link, String port) {
        return addresses.containsKey(new Way(link, port));
    }

    /** Where the link's sender dials to reach this port. */
    String address(LinkId link, String port) {
        return addresses.get(new Way(link, port));
    }

    /** Sets the delay of an open link on which there is no world yet, ns. */
    void delay(LinkId link, long nanos) {
        try {
            links.delay(link, nanos);
        } catch (LinkException e) {
            throw new ClusterFailure("cannot set the link delays of cluster " + cluster + ": " + e.getMessage(), e);
        }
    }

    /**
     * Between the first call to the link server and the return of the last, {@link System#nanoTime()}.
     *
     * @param betweenNodes when the links between nodes were cut, and those of clients not yet; the first call where none was
     */
    record Moment(long firstCall, long betweenNodes, long lastReturn) {}

    /**
     * From now on a fault does this to these links; of a client's link both ways. Called by several threads.
     *
     * @param recorded whether the run's record has each change
     */
    Moment strain(Object fault, Map<LinkId, Strain> wanted, boolean recorded) {
        Map<LinkId, Strain> open = new LinkedHashMap<>(wanted);
        open.keySet().removeIf(link -> !links.isOpen(link));
        return strainer.strain(fault, open, recorded);
    }

    /** A fault does nothing to links any more. */
    void relieve(Object fault, boolean recorded) {
        strainer.relieve(fault, recorded);
    }

    /** Measures while no packet is lost between nodes. A retransmission would look like a link with the wrong delay. */
    <T> T withoutLoss(Supplier<T> measurement) {
        suspendLoss(true);
        try {
            return measurement.get();
        } finally {
            suspendLoss(false);
        }
    }

    private void suspendLoss(boolean suspended) {
        try {
            strainer.suspendLoss(suspended);
        } catch (LinkException e) {
            throw new ClusterFailure("cannot calibrate the links of cluster " + cluster + ": " + e.getMessage(), e);
        }
    }

    /** Reads back what was set on these links. */
    void verify(Collection<LinkId> which) {
        links.verify(which);
    }

    /** Dials a link as its sender does, and tells what came of it; for addresses on this host. */
    String dial(LinkId link) {
        String port = link.betweenNodes() ? layout.dialled(link).get(0).name() : system.clientPort();
        String[] address = address(link, port).split(":");
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address[0], Integer.parseInt(address[1])), DIAL_MILLIS);
        } catch (IOException refused) {
            return "refused a test connection";
        }
        throw new ClusterFailure("link " + link + " accepted a test connection that it should have refused");
    }

    /** What nodes and those beside them have sent to each other, as the link server counts it: bytes alone. Empty where it does not tell. */
    List<Traffic> traffic() {
        return counts.of(links).entrySet().stream().map(link -> {
            int from = link.getKey().from().index();
            int to = link.getKey().to().index();
            List<String> regions = layout.whole().nodes();
            return new Traffic(from, to, regions.get(from), regions.get(to), 0, link.getValue());
        }).toList();
    }

    boolean cutBetween(int a, int b) {
        return links.isCut(LinkId.nodes(a, b)) || links.isCut(LinkId.nodes(b, a));
    }

    /** The round trip of two nodes as it is set now, with what the links add themselves, nanoseconds. */
    public long roundTrip(int a, int b) {
        long set = links.configured(LinkId.nodes(a, b)) + links.configured(LinkId.nodes(b, a));
        return set + schedule.overhead().at(set);
    }

    private void applied(AppliedChange change) {
        changed(change.link(), change.nanoTime(), links.configured(change.link()),
                change.cause().name().toLowerCase(Locale.ROOT));
    }

    /** The run's record knows the world's own links. */
    private void changed(LinkId link, long at, long delay, String cause) {
        if (link.betweenNodes() && layout.isNode(link.from().index()) && layout.isNode(link.to().index())) {
            journal.publish(new DelayChange(at - origin, cluster, journal.trial(), link.from().index(),
                    link.to().index(), delay, cause));
        }
    }

    @Override
    public void close() {
        if (driver != null) {
            driver.close();
        }
        try {
            if (links != null) {
                links.close();
            }
        } catch (LinkException goesWithTheServer) {
            // the place look whether anything is left on it, and end it then
        }
    }
}

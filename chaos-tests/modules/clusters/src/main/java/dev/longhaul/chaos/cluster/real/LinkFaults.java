package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.Aim;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.CutLinks;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.SiteLinks;
import dev.longhaul.chaos.cluster.aim.LinkMoves;
import dev.longhaul.chaos.cluster.aim.LinkMoves.Move;
import dev.longhaul.chaos.cluster.aim.OneWayMoves;
import dev.longhaul.chaos.cluster.network.Network.Moment;
import dev.longhaul.chaos.cluster.runtime.Layout;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Trouble;
import dev.longhaul.chaos.fault.Which;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.links.LinkException;
import dev.longhaul.regions.LinkId;
import dev.longhaul.results.record.Reason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Injects and heals the link faults of a real cluster. Only the trial's thread calls this class. A fault that changes
 * over time makes its later changes on a thread of its own.
 */
final class LinkFaults {
    /** Tells active faults apart. */
    private record Key(Fault fault, long firstCall) {}

    /** The links of a healed fault, and the evidence that they are restored. */
    record Ended(Collection<LinkId> links, String how) {}

    private final Layout layout;
    private final long origin;
    private final Journal journal;
    private final EmulatedLinks links;
    private final Streams streams;
    private final boolean byMajority;
    private final Map<Key, ActiveFault> active = new HashMap<>();
    private int begun;

    /**
     * @param streams each fault's moves are drawn from one of its own
     * @param byMajority whether it is known that no minority of the nodes can acknowledge a write
     */
    LinkFaults(Layout layout, long origin, Journal journal, EmulatedLinks links, Streams streams, boolean byMajority) {
        this.byMajority = byMajority;
        this.layout = layout;
        this.origin = origin;
        this.journal = journal;
        this.links = links;
        this.streams = streams;
    }

    /** Makes the first move; the others follow on a thread of the fault's own until {@link #end}. */
    Effect begin(Fault fault, Aim aim, long planned) {
        List<LinkId> which = concerned(fault, aim);
        if (which.isEmpty() && !(fault instanceof Fault.RegionLoss)) {
            return Effect.none(fault, aim.nodes(), planned, Reason.own("the fault affects no link"));
        }
        Trouble trouble = fault instanceof Fault.OnLinks on ? on.trouble() : new Trouble.Cut();
        Iterator<Move> moves = LinkMoves.of(trouble,
                aim.nodes().isEmpty() ? layout.hitBy(fault, List.of()) : aim.nodes(), which, layout.whole(),
                streams.named("fault " + ++begun).generator());
        ActiveFault injected = new ActiveFault(which, OneWayMoves.of(fault, aim, layout.world(), moves),
                trouble instanceof Trouble.Cut);
        try {
            Moment moment = injected.apply(injected.moves.next());
            String proof = injected.partition ? cut(which, moment) : "degraded " + which + ", " + links.verify(which);
            Effect effect = new Effect(fault, aim.nodes(), planned, moment.firstCall() - origin,
                    inEffect(fault, isMinority(aim), moment) - origin, 0, 0, proof);
            active.put(new Key(fault, effect.firstCall()), injected);
            if (moves.hasNext()) {
                Thread thread = new Thread(() -> injected.applyRemaining(fault), "longhaul-moves");
                thread.setDaemon(true);
                thread.start();
            }
            return effect;
        } catch (LinkException e) {
            try {
                injected.heal();
            } catch (LinkException also) {
                e.addSuppressed(also);
            }
            return Effect.none(fault, aim.nodes(), planned, Reason.quoted(e.getMessage()));
        }
    }

    /**
     * A minority is cut off as soon as it is from the other nodes: whatever clients still reach it with comes to nothing, and the others' timers run. Counted
     * from when the clients' links are cut, too, every election would seem shorter by that.
     */
    static long inEffect(Fault fault, boolean minority, Moment moment) {
        boolean isolates = fault instanceof Fault.CutOff && !(fault.target() instanceof Target.Between);
        return minority && isolates && moment.betweenNodes() > moment.firstCall()
                ? moment.betweenNodes()
                : moment.lastReturn();
    }

    /** Whether these nodes are known to be too few to acknowledge a write. */
    private boolean isMinority(Aim aim) {
        List<Integer> voting = layout.world().votingNodes();
        return byMajority && 2 * aim.nodes().stream().filter(voting::contains).count() < voting.size();
    }

    /** Where one side of a cut is a part of the world, those to what stands beside its nodes are among them. */
    private List<LinkId> concerned(Fault fault, Aim aim) {
        if (fault.target() instanceof Target.Client || SiteLinks.of(fault, aim.nodes(), layout.world()).isPresent()) {
            return CutLinks.of(fault, aim, layout.whole()).stream().filter(links::isConnected).toList();
        }
        Which which = CutLinks.which(fault);
        if (which == null || !which.leadsOut() || layout.companions().isEmpty()) {
            return CutLinks.of(fault, aim, layout.world());
        }
        List<Integer> inside = new ArrayList<>(aim.nodes());
        inside.addAll(layout.hitBy(fault, aim.nodes()));
        // Clients stay connected even if the service is the only process in their region.
        boolean withClients = !(fault.target() instanceof Target.Service);
        return CutLinks.of(fault, new Aim(inside, aim.clients(), aim.missing()), layout.whole()).stream()
                .filter(link -> withClients || link.betweenNodes()).filter(links::isConnected).toList();
    }

    static String cut(List<LinkId> which, Moment moment) {
        List<LinkId> ofNodes = which.stream().filter(LinkId::betweenNodes).toList();
        List<LinkId> ofClients = which.stream().filter(link -> !link.betweenNodes()).toList();
        return ofNodes.isEmpty() || ofClients.isEmpty()
                ? "cut " + which
                : String.format(Locale.ROOT, "cut %s, and %.2f ms later %s", ofNodes,
                        (moment.lastReturn() - moment.betweenNodes()) / 1e6, ofClients);
    }

    /** Whether the effect is one of these, healed or not. */
    boolean has(Effect effect) {
        return active.containsKey(new Key(effect.fault(), effect.firstCall()));
    }

    /**
     * Ends a fault's moves and what it does to links; what is ended already stays so.
     *
     * @throws LinkException if a link does not come back
     */
    Ended end(Effect effect) {
        return active.get(new Key(effect.fault(), effect.firstCall())).heal();
    }

    /** Stops the faults that nobody healed. Their links stay impaired until the network is closed. */
    void abandon() {
        active.values().forEach(ActiveFault::stop);
    }

    /** The sequence of changes that one fault makes to its links. */
    private final class ActiveFault {
        private final List<LinkId> affected;
        private final Iterator<Move> moves;
        /** The changes of a plain partition are not recorded, because the fault's own record describes them. */
        private final boolean partition;
        private final long start = System.nanoTime();
        private final CountDownLatch stopped = new CountDownLatch(1);
        private int applied;

        ActiveFault(List<LinkId> affected, Iterator<Move> moves, boolean partition) {
            this.affected = affected;
            this.moves = moves;
            this.partition = partition;
        }

        Moment apply(Move move) {
            applied++;
            return links.inject(this, move.strains(), !partition);
        }

        void applyRemaining(Fault fault) {
            try {
                while (moves.hasNext()) {
                    Move move = moves.next();
                    stopped.await(start + move.after() - System.nanoTime(), TimeUnit.NANOSECONDS);
                    synchronized (this) {
                        if (stopped.getCount() == 0) {
                            return;
                        }
                        apply(move);
                    }
                }
            } catch (LinkException | InterruptedException e) {
                journal.fail(new ClusterFailure(
                        "the fault '" + fault.kind().text() + "' failed while it was active: " + e.getMessage(), e));
            }
        }

        /** Waits for a change that is under way. No change follows. */
        synchronized void stop() {
            stopped.countDown();
        }

        Ended heal() {
            stop();
            links.heal(this, !partition);
            links.verify(affected);
            return new Ended(affected,
                    (partition ? "" : applied + " link changes applied, ") + "link settings verified");
        }
    }
}

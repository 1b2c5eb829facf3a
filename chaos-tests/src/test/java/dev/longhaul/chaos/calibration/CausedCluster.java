package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.calibration.CausePlan.Flaw;
import dev.longhaul.chaos.calibration.CausePlan.Shape;
import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.ServiceInstance;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * A store in virtual time whose faults expose the flaws of a {@link CausePlan}, one after the other. It reports only
 * what its kind of deployment would, and notes for how long each flaw really kept each site waiting.
 */
final class CausedCluster extends VirtualNodes {
    private static final int NONE = RunEvent.NO_LEADER;
    private static final long TICK = 50 * Plant.MILLISECOND;
    private static final long BRIEF = 100 * Plant.MILLISECOND;
    /** After this long, a leader gives up a lock that it cannot renew. */
    private static final long LOCK_TIMEOUT = 3 * Plant.SECOND;

    /** By site, for how long each flaw was active, in the order in which they began. */
    final Map<String, Map<Flaw, Long>> truth = new HashMap<>();
    /** The site of each open request that its client sent to a node that is down or out of reach. */
    final List<String> strays = new ArrayList<>();
    final CausePlan plan;
    final CalibrationStore store;
    /** What stops or slows the service now. */
    final Set<Flaw> active = EnumSet.noneOf(Flaw.class);
    /** The node that has the leader's role. */
    int leader = NONE;
    long term;
    /** When an overloaded leader will have served its queue. */
    long busyUntil;
    private final List<ServiceInstance> processes;
    private final Map<Fault, List<ServiceInstance>> hit = new LinkedHashMap<>();
    private final Probes probes;
    /** Counts the heals and the losses of the quorum. A scheduled action lapses at the next of them. */
    private int epoch;

    CausedCluster(CausePlan plan, RunSink sink) {
        super(plan.spec(), sink);
        this.plan = plan;
        store = new CalibrationStore(spec.plant(), clock::now, _ -> {});
        processes = ServiceInstance.of(world.nodes(), plan.services(), plan.companions(world));
        probes = new Probes(this::site, () -> this::connect, Runnable::run, "", sink::accept);
        elect(plan.shape() == Shape.COMPOSE ? 3 : 0);
        advanceTo(now() + Plant.SECOND);
        noteTruth();
    }

    private void noteTruth() {
        for (String site : world.clients()) {
            Set<Flaw> blocking = EnumSet.copyOf(active);
            if (plan.has(Flaw.ROUTING) && site.equals(world.clients().get(2)) && links().findAny().isPresent()) {
                blocking.add(Flaw.ROUTING);
            }
            if (leader != NONE && strays.contains(site) && !blocking.contains(Flaw.ROUTING)) {
                blocking.add(Flaw.STALE_ROUTE);
            }
            blocking.forEach(flaw -> truth.computeIfAbsent(site, _ -> new LinkedHashMap<>()).merge(flaw, TICK,
                    Long::sum));
        }
        clock.schedule(TICK, this::noteTruth);
    }

    @Override
    public Effect apply(Fault fault) {
        aimedAt = view;
        boolean first = hit.isEmpty();
        hit.put(fault, processes.stream().filter(process -> selects(fault.target(), process)).toList());
        List<Integer> nodes = hit.get(fault).stream().flatMapToInt(one -> one.node().stream()).boxed().toList();
        if (!(fault instanceof Fault.CutOff)) {
            nodes.forEach(node -> publish(new RunEvent.Down(now(), id(), trial, node)));
        }
        if (!hasQuorum()) {
            epoch++;
            active.clear();
            active.add(Flaw.LAYOUT);
            later(Plant.SECOND, this::resign);
        } else if (first && plan.failsOver()) {
            failOver();
        } else if (first) {
            serveWithFlaws();
        }
        return new Effect(fault, nodes, now(), now(), now(), 0, 0, "planted");
    }

    private static boolean selects(Target target, ServiceInstance process) {
        return switch (target) {
            case Target.Node node -> process.node().orElse(NONE) == node.id();
            case Target.Service service -> process.isSelectedBy(service.name());
            case Target.Region region -> process.region().equals(region.name());
            default -> false;
        };
    }

    private boolean hasQuorum() {
        List<ServiceInstance> voters = switch (plan.shape()) {
            case RAFT -> processes;
            case LOCK, LAYERED -> processes.stream().filter(one -> one.kind().equals("dcs")).toList();
            case COMPOSE -> processes.subList(3, 6);
        };
        return voters.stream().filter(voter -> !isLost(voter)).count() >= 2;
    }

    private void failOver() {
        long election = Math.max(3 * BRIEF, plan.length(Flaw.ELECTION));
        int successor = plan.shape() == Shape.COMPOSE ? 4 : 1;
        later(election / 3, this::resign);
        // In strict mode, the new primary commits nothing without a standby, so no node gets the lock.
        boolean strict = plan.shape() == Shape.LAYERED && plan.has(Flaw.REPLICA);
        Runnable won = strict ? () -> active.add(Flaw.REPLICA) : () -> flap(successor, plan.length(Flaw.LEASE));
        if (plan.has(Flaw.OPERATOR) && !plan.has(Flaw.ELECTION) && !plan.has(Flaw.LEASE)) {
            awaitOperator(won);
            return;
        }
        if (plan.shape() == Shape.RAFT) {
            later(election - BRIEF, () -> role(successor, Role.Candidate));
        }
        endure(Flaw.ELECTION, election, won);
    }

    /** Elects leaders that step down at once for some time, and then one that stays. */
    private void flap(int node, long remaining) {
        elect(node);
        if (remaining > 0) {
            later(BRIEF / 2, this::resign);
            endure(Flaw.LEASE, 4 * BRIEF, () -> flap(node, remaining - 4 * BRIEF));
        } else if (plan.has(Flaw.OPERATOR) && (plan.has(Flaw.ELECTION) || plan.has(Flaw.LEASE))) {
            awaitOperator(this::serveWithFlaws);
        } else {
            serveWithFlaws();
        }
    }

    private void awaitOperator(Runnable then) {
        long length = plan.length(Flaw.OPERATOR);
        sink.accept(new ManualStep(now() + length / 2, id(), trial, "promote", ManualStep.Purpose.RECOVERY,
                ManualStep.By.COMMAND, now() + length, true));
        endure(Flaw.OPERATOR, length, then);
    }

    private void serveWithFlaws() {
        Runnable queue = () -> {
            if (plan.has(Flaw.OVERLOAD)) {
                active.add(Flaw.OVERLOAD);
            }
        };
        Runnable commit = () -> awaitReplica(queue);
        Runnable warm = () -> endure(Flaw.COLD, plan.length(Flaw.COLD), commit);
        Runnable thaw = () -> endure(Flaw.FROZEN, plan.length(Flaw.FROZEN), warm);
        endure(Flaw.STALE_ROUTE, plan.length(Flaw.STALE_ROUTE), thaw);
    }

    private void awaitReplica(Runnable then) {
        int holder = leader;
        boolean losesLock = plan.shape() == Shape.LAYERED && plan.has(Flaw.REPLICA);
        if (losesLock) {
            later(LOCK_TIMEOUT, this::resign);
        }
        endure(Flaw.REPLICA, plan.length(Flaw.REPLICA), () -> {
            if (losesLock) {
                elect(holder);
            }
            then.run();
        });
    }

    private void endure(Flaw flaw, long length, Runnable then) {
        if (length == 0) {
            then.run();
            return;
        }
        active.add(flaw);
        later(length, () -> {
            active.remove(flaw);
            then.run();
        });
    }

    private void later(long delay, Runnable action) {
        int before = epoch;
        clock.schedule(delay, () -> {
            if (epoch == before) {
                action.run();
            }
        });
    }

    private void elect(int node) {
        leader = node;
        term++;
        role(node, Role.Leader);
        followLeader();
    }

    private void followLeader() {
        for (int node : except(List.of())) {
            if (plan.shape() != Shape.COMPOSE && !isLost(processes.get(node))) {
                role(node, node == leader ? Role.Leader : Role.Follower);
                publish(new RunEvent.LeaderChanged(now(), id(), trial, node, leader, term));
            }
        }
    }

    private void resign() {
        if (leader != NONE && view.node(leader).up()) {
            role(leader, Role.Follower);
        }
        leader = NONE;
        followLeader();
    }

    private void role(int node, Role role) {
        publish(new RunEvent.RoleChanged(now(), id(), trial, node, role, term));
    }

    @Override
    public Effect heal(Effect effect) {
        if (effect.healed() != 0) {
            return effect;
        }
        hit.remove(effect.fault());
        for (int node : effect.nodes()) {
            if (!view.node(node).up()) {
                publish(new RunEvent.Up(now(), id(), trial, node));
            }
        }
        if (hit.isEmpty()) {
            epoch++;
            active.clear();
            if (leader == NONE) {
                elect(plan.shape() == Shape.COMPOSE ? 3 : 0);
            }
            followLeader();
        }
        return effect.healed(now(), now(), "healed");
    }

    private boolean isLost(ServiceInstance process) {
        return hit.values().stream().anyMatch(lost -> lost.contains(process));
    }

    boolean isLost(int node) {
        return isLost(processes.get(node));
    }

    /** Returns whether packets pass between two sites. */
    boolean isOpen(String one, String other) {
        boolean isolated = hit.keySet().stream().anyMatch(
                fault -> fault.target() instanceof Target.Region(String site) && List.of(one, other).contains(site));
        boolean cut = links().anyMatch(link -> List.of(link.first(), link.second()).containsAll(List.of(one, other)));
        return one.equals(other) || !isolated && !cut;
    }

    private Stream<Target.Between> links() {
        return hit.keySet().stream().map(Fault::target).filter(Target.Between.class::isInstance)
                .map(Target.Between.class::cast);
    }

    @Override
    public List<ServiceInstance> instances() {
        return processes;
    }

    @Override
    public List<ServiceInstance> hitBy(Effect effect) {
        return processes.stream().filter(process -> selects(effect.fault().target(), process)).toList();
    }

    /** The clients of a Compose project know only the proxy of their own site. */
    private LoadSite site() {
        List<LoadSite.ClientSite> clients = new ArrayList<>(spec.clients());
        for (int client = 0; client < clients.size() && plan.shape() == Shape.COMPOSE; client++) {
            clients.set(client, clients.get(client).through(List.of(client)));
        }
        return new LoadSite(id(), clients, this::now, () -> trial, () -> view.leader(), sink::accept, spec.stay(),
                true, false, view.isLeaderless(), true, false, sink::accept);
    }

    private Transport connect(int client, IntConsumer idleLost) {
        return new CausedConnection(this, client);
    }

    @Override
    public Load start(Workload workload) {
        return start(workload, site(), this::connect);
    }

    @Override
    public Optional<Probes> probes() {
        return Optional.of(probes);
    }
}

package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.ClientSessions;
import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.Login;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.application.ClientHost;
import dev.longhaul.chaos.client.probe.DeclaredKeys;
import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.FilledCluster;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Trouble;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster in virtual time whose nodes all serve one {@link CalibrationStore}. A fault starts the planted behavior,
 * replaces the leader and isolates the clients of a region that is cut off. The failed node's address keeps serving, as
 * a load balancer would, so the other clients see no outage that is not in the store's log.
 */
final class VirtualCluster extends VirtualNodes {
    private static final long ELECTION = 10 * Plant.MILLISECOND;
    private static final long RESTART = 200 * Plant.MILLISECOND;

    private final CalibrationStore store;
    private final Probes probes;
    private final List<Measurement> measured = new ArrayList<>();
    private LongUnaryOperator busyUntil = time -> 0;
    private Set<String> isolated = Set.of();
    private int leader;
    private Optional<PlantedThreshold> threshold = Optional.empty();
    private int heals;
    private long term;
    private UnaryOperator<Transport.Maker> clients = UnaryOperator.identity();
    private Optional<DeclaredKeys> declared = Optional.empty();
    final VirtualLogin login = new VirtualLogin(this);
    /** When each request was sent, except those for a node's status. */
    final List<Long> requests = new ArrayList<>();
    /** What the store answers in place of an error with an unknown outcome. */
    Optional<Answer> rejection = Optional.empty();
    /** The nodes that keep campaigning after a heal, as members do that the cluster has removed. */
    Set<Integer> removed = Set.of();
    /** How the system's own check fails after a heal. */
    Optional<String> unrestored = Optional.empty();
    /** If it is set, only a fault on the leader replaces the leader. */
    private Optional<VirtualProject> project = Optional.empty();
    private boolean harmed = true;
    private Set<String> cutLink = Set.of();
    private int openRequests;
    private int toleratedRequests = Integer.MAX_VALUE;
    /** Whether a follower passes a request to the leader while a link is cut, if the client allows that. */
    boolean forwards = true;
    /** Whether every node serves while a link is cut, by relaying requests through a third one. */
    boolean relays;
    /** Whether the file has an application login. */
    boolean logsIn;
    /** For how long other clusters keep this one from restarting nodes. */
    long turnWait;

    VirtualCluster(VirtualCase spec, RunSink sink, Consumer<String> truth) {
        this("c1", spec, sink, truth);
    }

    VirtualCluster(String id, VirtualCase spec, RunSink sink, Consumer<String> truth) {
        super(id, spec, sink);
        probes = new Probes(this::site, this::transports, Runnable::run, "", sink::accept);
        store = new CalibrationStore(spec.plant(), clock::now, truth);
        elect(except(List.of()));
        advanceTo(now() + RESTART);
    }

    @Override
    public Effect apply(Fault fault) {
        aimedAt = view;
        if (fault.target() instanceof Target.Between link) {
            cutLink = Set.of(link.first(), link.second());
            harmed = store.cut(cutLink);
            return new Effect(fault, List.of(), now(), now(), now(), 0, 0, "planted");
        }
        List<Integer> hit = roles.aim(fault, view).nodes();
        if (threshold.isPresent()) {
            return disturb(fault, hit, threshold.get());
        }
        boolean failover = project.isEmpty() || hit.contains(leader);
        harmed = project.filter(one -> one.stops(store, hit)).isPresent() || failover;
        if (failover) {
            store.fault();
        }
        if (!(fault instanceof Fault.Kill)) {
            isolated = hit.stream().map(world.nodes()::get).collect(Collectors.toCollection(HashSet::new));
            except(hit).forEach(node -> isolated.remove(world.nodes().get(node)));
        }
        if (!(fault instanceof Fault.CutOff)) {
            hit.forEach(node -> publish(new RunEvent.Down(now(), id(), trial, node)));
        }
        if (failover && !except(hit).isEmpty()) {
            clock.schedule(ELECTION, () -> replaceLeader(except(hit)));
        }
        return new Effect(fault, hit, now(), now(), now(), 0, 0, "planted");
    }

    void runAs(VirtualProject services) {
        project = Optional.of(services);
        elect(services.databases());
    }

    /** From now on, a fault stops the store only if it hits the leader, and elects only beyond a threshold. */
    void plant(PlantedThreshold planted) {
        threshold = Optional.of(planted);
    }

    void removeThreshold() {
        threshold = Optional.empty();
    }

    private Effect disturb(Fault fault, List<Integer> hit, PlantedThreshold planted) {
        boolean ofLeader = hit.contains(leader);
        int before = heals;
        boolean loss = fault instanceof Fault.OnLinks;
        if (ofLeader && !loss) {
            store.stop(0);
        }
        long size = planted.draw();
        boolean elects = !loss
                || ((Trouble.PacketLoss) ((Fault.OnLinks) fault).trouble()).share() * 1_000_000 >= size;
        clock.schedule(loss ? Plant.SECOND : size, () -> {
            if (heals == before && elects && ofLeader != planted.ofFollowers()) {
                store.fault();
                store.stop(planted.failover());
                elect(except(List.of(leader)));
                except(List.of(leader)).forEach(this::follow);
            }
        });
        return new Effect(fault, hit, now(), now(), now(), 0, 0, "planted");
    }

    private void replaceLeader(List<Integer> survivors) {
        int old = leader;
        long overlap = store.succession();
        if (overlap > 0) {
            clock.schedule(overlap, () -> follow(old));
        } else if (view.leaders().contains(old)) {
            publish(new RunEvent.RoleChanged(now(), id(), trial, old, Role.Follower, term));
        }
        elect(survivors);
        if (spec.plant().behavior() == Behavior.TWO_LEADERS) {
            publish(new RunEvent.RoleChanged(now(), id(), trial, old, Role.Leader, term));
        }
    }

    private void elect(List<Integer> voters) {
        leader = project.map(one -> one.successor(voters)).orElse(voters.get(0));
        term++;
        voters.forEach(this::follow);
    }

    /** Starts with this leader. */
    void moveLeader(int node) {
        leader = node;
        term++;
        except(List.of()).forEach(this::follow);
    }

    /** Moves the leader without a fault, and without a sign of a candidate. */
    void handOver() {
        replaceLeader(except(List.of(leader)));
        except(List.of(leader)).forEach(this::follow);
    }

    /** Lets a follower's process end by itself. */
    void crashFollower() {
        int node = except(List.of(leader)).get(0);
        publish(new RunEvent.Down(now(), id(), trial, node));
        publish(new RunEvent.Exited(now(), id(), trial, node, "status 2", "panic: out of range"));
    }

    private void follow(int node) {
        if (!view.isLeaderless() || project.isPresent() && node == leader) {
            Role role = node == leader
                    ? Role.Leader
                    : removed.contains(node) && heals > 0 ? Role.PreCandidate : Role.Follower;
            publish(new RunEvent.RoleChanged(now(), id(), trial, node, role, term));
            publish(new RunEvent.LeaderChanged(now(), id(), trial, node, leader, term));
        }
    }

    @Override
    public void awaitTurnToHeal(Effect effect) {
        advanceTo(now() + turnWait);
    }

    @Override
    public Effect heal(Effect effect) {
        if (effect.healed() != 0) {
            return effect;
        }
        long begun = now();
        restart(effect.nodes());
        return effect.healed(begun, now(), "healed");
    }

    void restart(List<Integer> nodes) {
        heals++;
        if (harmed) {
            store.heal();
        }
        isolated = Set.of();
        cutLink = Set.of();
        advanceTo(now() + RESTART);
        for (int node : nodes) {
            if (!view.node(node).up()) {
                publish(new RunEvent.Up(now(), id(), trial, node));
            }
            if (!view.leaders().contains(node)) {
                follow(node);
            }
        }
    }

    @Override
    public Optional<Reason> attend(Effect fault, ManualStep.Purpose purpose) {
        return unrestored.filter(any -> purpose == ManualStep.Purpose.RETURN).map(Reason::quoted);
    }

    @Override
    public Optional<FilledCluster> filled() {
        return Optional.of(new VirtualFill(this));
    }

    @Override
    public Load start(Workload workload) {
        declared.ifPresent(keys -> keys.reserve(workload.keys() + DeclaredKeys.BATCH));
        return start(workload, site(), transports());
    }

    @Override
    public Optional<Probes> probes() {
        return Optional.of(probes);
    }

    @Override
    public Optional<ClientHost> clientHost(List<String> operations, long rateCap) {
        return Optional.of(new ClientHost(site(), this::connect, Runnable::run, "",
                () -> new CpuTicks(now(), now() - busyUntil.applyAsLong(now()), 0, 0), sink::accept, measured));
    }

    /** See {@link PlantedLimits#plant}. The host's CPUs have the given load for 2 s of every 4 s. */
    void plant(long capacity, long ttl, double busy) {
        store.limits.plant(capacity, ttl);
        busyUntil = time -> (long) (busy * (time / (4 * Plant.SECOND) * 2 * Plant.SECOND
                + Math.min(time % (4 * Plant.SECOND), 2 * Plant.SECOND)));
    }

    private LoadSite site() {

        return new LoadSite(id(), spec.clients(), this::now, () -> trial, () -> view.leader(), sink::accept,
                spec.stay(), true,
                store.has(Program.Feature.LOCAL_READS), view.isLeaderless(), true, logsIn, sink::accept);
    }

    private Transport.Maker transports() {
        return clients.apply(this::connect);
    }

    /** Starts a program, and gives the clients what a file for it would. */
    void run(Program program) {
        store.run(program);
        Optional<Login> known = Optional.<Login>of(login).filter(any -> store.has(Program.Feature.LOGINS));
        Optional<ClientSessions> sessions = known.map(one -> new ClientSessions(one, site()));
        declared = Optional.of(new DeclaredKeys("", store::declare))
                .filter(any -> store.has(Program.Feature.DECLARED_KEYS));
        clients = plain -> {
            Transport.Maker keyed = declared.map(keys -> keys.over(plain)).orElse(plain);
            return sessions.map(all -> all.over(keyed)).orElse(keyed);
        };
        probes.with(new Probes.Requests(store.has(Program.Feature.DELETES), known, declared));
    }

    /** Starts the planted behavior once, when more requests than this are open. */
    void failAbove(int requests) {
        toleratedRequests = requests;
    }

    void countOpenRequests(int change) {
        openRequests += change;
        if (openRequests > toleratedRequests) {
            toleratedRequests = Integer.MAX_VALUE;
            store.fault();
        }
    }

    int heals() {
        return heals;
    }

    private Transport connect(int client, IntConsumer idleLost) {
        return new VirtualTransport(this, store, spec.plant(), client);
    }

    CalibrationStore store() {
        return store;
    }

    boolean isolates(int client) {
        return isolated.contains(world.clients().get(client));
    }

    /** Whether a cut link lies between a client and a node, or between that node and the leader. */
    boolean isBehindCut(int client, int node) {
        String site = world.nodes().get(node);
        return Stream.of(world.clients().get(client), relays ? site : world.nodes().get(leader))
                .anyMatch(other -> !other.equals(site) && cutLink.containsAll(List.of(site, other)));
    }

    boolean redirects(int node, boolean allowsForwarding) {
        return !cutLink.isEmpty() && !relays && node != leader && !(forwards && allowsForwarding);
    }
}

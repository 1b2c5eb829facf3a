package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.calibration.LeaderProgram.Way;
import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;

/** A store in virtual time whose leaders follow a {@link LeaderProgram}. It notes what they really did. */
final class LeaderCluster extends VirtualNodes {
    private static final long RESTART = 200 * Plant.MILLISECOND;
    private static final int NONE = RunEvent.NO_LEADER;

    /** For how long each partitioned leader served beside its successor. */
    final List<Long> splitBrains = new ArrayList<>();
    /** When a leader was replaced because it hung. */
    final List<Long> ownElections = new ArrayList<>();
    private final LeaderProgram program;
    private final Probes probes;
    private final Map<String, Answer> data = new HashMap<>();
    /** What the partitioned leader takes for the data. */
    private Map<String, Answer> fork = new HashMap<>();
    private List<Integer> partitioned = List.of();
    private List<Integer> killed = List.of();
    private int leader = NONE;
    private int hung = NONE;
    private long term;
    private long version;
    private long writes;
    /** When the partitioned leader's successor was elected. */
    private long succession = Long.MAX_VALUE;
    /** Counts faults and heals. A scheduled action lapses at the next of them. */
    private int changes;

    LeaderCluster(VirtualCase spec, LeaderProgram program, RunSink sink) {
        super(spec, sink);
        this.program = program;
        probes = new Probes(this::site, () -> this::connect, Runnable::run, "", sink::accept);
        elect(except(List.of()));
        advanceTo(now() + RESTART);
    }

    private void later(long delay, Runnable action) {
        int before = changes;
        clock.schedule(delay, () -> {
            if (changes == before) {
                action.run();
            }
        });
    }

    private void elect(List<Integer> voters) {
        leader = voters.get(0);
        term++;
        voters.forEach(this::follow);
        planHang();
    }

    private void follow(int node) {
        publish(new RunEvent.RoleChanged(now(), id(), trial, node, node == leader ? Role.Leader : Role.Follower, term));
        publish(new RunEvent.LeaderChanged(now(), id(), trial, node, leader, term));
    }

    private void stepDown(int node) {
        publish(new RunEvent.RoleChanged(now(), id(), trial, node, Role.Follower, view.node(node).term()));
    }

    private void planHang() {
        if (program.hangsAfter() > 0 && partitioned.isEmpty() && killed.isEmpty()) {
            later(program.hangsAfter(), this::hang);
        }
    }

    /** A poll of a hung node times out, and a log simply stays silent. */
    private void hang() {
        int node = leader;
        hung = node;
        leader = NONE;
        if (program.way() == Way.EXISTING) {
            publish(new RunEvent.Down(now(), id(), trial, node));
        } else if (program.way() == Way.COMPOSE) {
            stepDown(node);
        }
        later(LeaderProgram.ELECTION, () -> {
            ownElections.add(now());
            elect(except(List.of(node)));
        });
        later(LeaderProgram.HANG, this::wake);
    }

    private void wake() {
        if (hung != NONE) {
            rejoin(hung);
            hung = NONE;
        }
    }

    private void rejoin(int node) {
        if (!view.node(node).up()) {
            publish(new RunEvent.Up(now(), id(), trial, node));
        }
        follow(node);
    }

    @Override
    public Effect apply(Fault fault) {
        await(now() + LeaderProgram.HANG, any -> hung == NONE);
        aimedAt = view;
        List<Integer> hit = roles.aim(fault, view).nodes();
        changes++;
        if (fault instanceof Fault.CutOff) {
            partitioned = hit;
        } else {
            killed = hit;
            hit.forEach(node -> publish(new RunEvent.Down(now(), id(), trial, node)));
        }
        if (hit.contains(leader)) {
            depose(leader, except(hit));
        }
        return new Effect(fault, hit, now(), now(), now(), 0, 0, "planted");
    }

    private void depose(int old, List<Integer> survivors) {
        leader = NONE;
        if (partitioned.contains(old)) {
            fork = new HashMap<>(data);
            later(program.role() == 0 ? LeaderProgram.ELECTION / 2 : LeaderProgram.ELECTION + program.role(),
                    () -> stepDown(old));
        }
        later(LeaderProgram.ELECTION, () -> {
            succession = partitioned.contains(old) ? now() : Long.MAX_VALUE;
            elect(survivors);
        });
    }

    @Override
    public Effect heal(Effect effect) {
        if (effect.healed() != 0) {
            return effect;
        }
        long begun = now();
        changes++;
        if (succession < begun && program.serves() > 0) {
            splitBrains.add(Math.min(program.serves(), begun - succession));
        }
        succession = Long.MAX_VALUE;
        partitioned = List.of();
        killed = List.of();
        effect.nodes().forEach(this::rejoin);
        planHang();
        advanceTo(now() + RESTART);
        return effect.healed(begun, now(), "healed");
    }

    /** All clients of an existing cluster run on one host, which reaches every node. */
    private boolean reaches(int client, int node) {
        boolean inside = partitioned.contains(world.nodes().indexOf(world.clients().get(client)));
        return node != hung && (program.way() == Way.EXISTING || inside == partitioned.contains(node));
    }

    /** Returns a node's answer. Followers forward to the leader. */
    private Answer answer(int node, Call call) {
        boolean cutOff = partitioned.contains(node);
        long known = view.node(node).term();
        int named = !cutOff ? leader : view.leaders().contains(node) ? node : NONE;
        if (call instanceof Call.Status) {
            return new Answer(Answer.Kind.DONE, known, named, 0, "");
        }
        boolean stale = cutOff && program.serves() > 0 && now() >= succession && now() - succession < program.serves();
        if (cutOff ? !stale : leader == NONE) {
            return new Answer(Answer.Kind.NOT_LEADER, known, NONE, 0, "");
        }
        Map<String, Answer> seen = stale ? fork : data;
        int server = stale ? node : leader;
        if (call instanceof Call.Put put) {
            seen.put(put.key(), new Answer(Answer.Kind.DONE, known, server, ++version, put.value()));
            return seen.get(put.key());
        }
        Answer found = seen.getOrDefault(((Call.Get) call).key(), new Answer(Answer.Kind.ABSENT, 0, NONE, 0, ""));
        return new Answer(found.kind(), known, server, found.version(), found.body());
    }

    private LoadSite site() {
        return new LoadSite(id(), spec.clients(), this::now, () -> trial, () -> view.leader(), sink::accept,
                spec.stay(), true, false, view.isLeaderless(), true, false, sink::accept);
    }

    private Transport connect(int client, IntConsumer idleLost) {
        return new Connection(client);
    }

    @Override
    public Load start(Workload workload) {
        return start(workload, site(), this::connect);
    }

    @Override
    public Optional<Probes> probes() {
        return Optional.of(probes);
    }

    /** One client's way to the nodes. */
    private final class Connection implements Transport {
        private final int client;
        private final Set<Handle> open = new LinkedHashSet<>();

        Connection(int client) {
            this.client = client;
        }

        @Override
        public long now() {
            return clock.now();
        }

        @Override
        public Handle schedule(long delay, Runnable action) {
            return clock.schedule(delay, action);
        }

        @Override
        public boolean full(int node) {
            return false;
        }

        @Override
        public Handle send(int node, Call call, long patience, Exchange exchange) {
            Handle request = new Handle() {
                @Override
                public void cancel() {
                    if (open.remove(this)) {
                        exchange.failed(true);
                    }
                }
            };
            open.add(request);
            schedule(patience, request::cancel);
            long oneWay = roundTrip(client, node) / 2;
            boolean slow = program.slow() && call instanceof Call.Put && writes++ % 5 < 3;
            schedule(oneWay, () -> {
                if (killed.contains(node)) {
                    schedule(oneWay, request::cancel);
                } else if (reaches(client, node)) {
                    Answer answer = answer(node, call);
                    schedule(oneWay + (slow ? LeaderProgram.SLOW_WRITE : 0), () -> {
                        if (open.remove(request)) {
                            exchange.answered(answer);
                        }
                    });
                }
            });
            return request;
        }

        @Override
        public void end() {
            List.copyOf(open).forEach(Handle::cancel);
        }
    }
}

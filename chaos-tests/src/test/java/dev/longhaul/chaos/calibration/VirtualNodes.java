package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.client.ClientGroup;
import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Calibration;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.cluster.aim.Roles;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The clock, the events and the workloads of a cluster in virtual time. A subclass says how its store behaves. */
abstract class VirtualNodes implements Cluster {
    final VirtualClock clock = new VirtualClock();
    final VirtualCase spec;
    final World world;
    final RunSink sink;
    final Roles roles;
    ClusterView view;
    ClusterView aimedAt;
    String trial = "";
    private final String id;
    private final List<Load> loads = new ArrayList<>();

    VirtualNodes(VirtualCase spec, RunSink sink) {
        this("c1", spec, sink);
    }

    VirtualNodes(String id, VirtualCase spec, RunSink sink) {
        this.id = id;
        this.spec = spec;
        this.sink = sink;
        world = spec.world();
        roles = new Roles(world, new Streams(spec.seed()).named("faults").generator());
        int size = world.nodes().size();
        view = ClusterView.allDown(size, spec.style().leaderless() ? 0 : size / 2 + 1);
        aimedAt = view;
        except(List.of()).forEach(node -> publish(new RunEvent.Up(now(), id(), trial, node)));
    }

    Load start(Workload workload, LoadSite site, Transport.Maker transports) {
        String name = id() + "-l" + (loads.size() + 1);
        Load load = new VirtualLoad(clock, new ClientGroup(name, site, workload,
                client -> new Streams(spec.seed()).named(name + "." + client).generator(), transports));
        loads.add(load);
        return load;
    }

    @Override
    public long now() {
        return clock.now();
    }

    @Override
    public void advanceTo(long time) {
        clock.runUntil(time, () -> false);
    }

    @Override
    public boolean await(long deadline, Predicate<ClusterView> goal) {
        return clock.runUntil(deadline, () -> goal.test(view));
    }

    @Override
    public ClusterView view() {
        return view;
    }

    @Override
    public ClusterView aimedAt() {
        return aimedAt;
    }

    @Override
    public Calibration calibrate() {
        return new Calibration(List.of(), true, "");
    }

    @Override
    public Set<FaultKind> supports() {
        return Set.of(FaultKind.KILL, FaultKind.CUT_OFF, FaultKind.REGION_LOSS);
    }

    @Override
    public List<TrialRecord.Traffic> traffic() {
        return List.of();
    }

    @Override
    public void trial(String name) {
        trial = name;
    }

    @Override
    public World world() {
        return world;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public void close() {
        loads.forEach(Load::close);
    }

    @Override
    public Backend backend() {
        return VirtualCase.backend();
    }

    @Override
    public List<Integer> entries(int client, int node) {
        return spec.style() == VirtualCase.Style.ENDPOINTS ? spec.clients().get(client).nearest() : List.of(node);
    }

    List<Integer> except(List<Integer> nodes) {
        return IntStream.range(0, world.nodes().size()).boxed().filter(node -> !nodes.contains(node)).toList();
    }

    void publish(RunEvent event) {
        sink.accept(event);
        view = view.after(event);
    }

    VirtualClock clock() {
        return clock;
    }

    long roundTrip(int client, int node) {
        return world.roundTrip(LinkId.client(client, node));
    }
}

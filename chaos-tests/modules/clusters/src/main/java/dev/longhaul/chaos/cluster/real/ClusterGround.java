package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Companion;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.runtime.Layout;
import dev.longhaul.chaos.cluster.runtime.NodeRuntime;
import dev.longhaul.chaos.container.ClientLaunch;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.container.compose.RunningProject;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.NodeRole;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The addresses of a real cluster, whose links are open.
 *
 * @param size how many nodes there are
 * @param layout where its processes stand; empty: nodes alone, nowhere
 */
record ClusterGround(int size, Optional<Layout> layout, NodeRuntime runtime, EmulatedLinks links) implements Ground {
    /** Of nodes alone. */
    ClusterGround(int size, NodeRuntime runtime, EmulatedLinks links) {
        this(size, Optional.empty(), runtime, links);
    }

    @Override
    public List<Companion> beside() {
        return layout.map(Layout::companions).orElse(List.of());
    }

    @Override
    public String region(int process) {
        return layout.map(places -> places.whole().nodes().get(process)).orElse("");
    }

    @Override
    public NodeRole role(int node) {
        return layout.map(places -> places.whole().roles().get(node)).orElse(NodeRole.VOTER);
    }

    @Override
    public List<Integer> with(Collection<Integer> nodes) {
        return layout.map(places -> places.with(nodes)).orElse(List.of());
    }

    @Override
    public List<Integer> hitBy(Fault fault, Collection<Integer> nodes) {
        return layout.map(places -> places.hitBy(fault, nodes)).orElse(List.of());
    }

    @Override
    public Ran run(int process, List<String> command, Duration within) throws InterruptedException {
        return runtime.exec(process, command, within);
    }

    @Override
    public Process startClient(String region, ClientLaunch launch) {
        return runtime.startClient(region.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(layout.orElseThrow().world().clients().indexOf(region)), launch);
    }

    @Override
    public String listen(int node, String port) {
        return runtime.address(node, port).bind();
    }

    @Override
    public String dialled(int from, int to, String port) {
        String own = runtime.address(to, port).advertised();
        return from == to ? own : links.address(LinkId.nodes(from, to), port).orElse(own);
    }

    @Override
    public Optional<String> ip(int process) {
        return runtime.ip(process);
    }

    @Override
    public InetSocketAddress reached(int node, String port) {
        return runtime.address(node, port).direct().orElseThrow(
                () -> new ClusterFailure("port '" + port + "' of node " + node + " is not open to clients"));
    }

    @Override
    public Set<String> clientHosts() {
        return links.clientHosts();
    }

    @Override
    public Optional<RunningProject> project() {
        return runtime.project();
    }

    @Override
    public String data(int node) {
        return runtime.dataDirectory(node);
    }
}

package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.engine.Launch;
import dev.longhaul.chaos.engine.Ran;
import dev.longhaul.chaos.engine.SpareStart;
import dev.longhaul.chaos.network.Network;
import dev.longhaul.chaos.network.Overheads;
import dev.longhaul.chaos.runtime.NodeRuntime;
import dev.longhaul.chaos.runtime.SpareSource;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** @deprecated implements {@link ClusterPlace} by forwarding to a {@link NodeRuntime} */
@Deprecated
sealed class ClusterPlaceFacade implements ClusterPlace permits ProcessClusterPlace, ContainerClusterPlace {
    final Layout layout;
    private final NodeRuntime runtime;
    private final Overheads overheads;

    ClusterPlaceFacade(NodeRuntime runtime, Layout layout, Overheads overheads) {
        this.runtime = runtime;
        this.layout = layout;
        this.overheads = overheads;
    }

    @Override
    public void prepare() {
        runtime.prepare();
    }

    @Override
    public Network network() {
        return runtime.network();
    }

    @Override
    public Overheads overheads() {
        return overheads;
    }

    @Override
    public InetSocketAddress reached(int node, String port) {
        return runtime.address(node, port).direct()
                .orElseThrow(() -> new ClusterFailure("port " + port + " of node " + node + " is not published"));
    }

    @Override
    public String self(int node, String port) {
        return runtime.address(node, port).advertised();
    }

    @Override
    public String listen(int node, String port) {
        return runtime.address(node, port).bind();
    }

    @Override
    public String data(int node) {
        return runtime.dataDirectory(node);
    }

    @Override
    public NodeProcess start(int node, Launch launch) {
        return runtime.start(node, launch);
    }

    @Override
    public Optional<NodeProcess> takeOver(int node, Launch launch) {
        return runtime.spares().flatMap(source -> source.claim(node)).flatMap(spare -> spare.start(launch));
    }

    @Override
    public boolean hasSpares(int node) {
        return runtime.spares().filter(source -> source.canPrepare(node)).isPresent();
    }

    @Override
    public boolean keepsProcesses() {
        return runtime.spares().filter(SpareSource::reusesProcesses).isPresent();
    }

    @Override
    public boolean sparesAreForAll() {
        return false;
    }

    @Override
    public void clear() {
        IntStream.range(0, layout.size()).forEach(runtime::wipe);
    }

    @Override
    public String printed(int node) {
        return runtime.logs(node);
    }

    @Override
    public void close() {
        runtime.close();
    }

    @Override
    public void prepareSpare(int node, SpareStart start) throws InterruptedException {
        if (hasSpares(node)) {
            runtime.spares().orElseThrow().prepare(node, start);
        }
    }

    @Override
    public Ran run(int process, List<String> command, Duration within) {
        return ClusterFailure.whileDoing("running " + command.get(0), () -> runtime.exec(process, command, within));
    }
}

package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.OutputLimit;
import dev.longhaul.chaos.cluster.SystemUnderTest.Port;
import dev.longhaul.chaos.engine.Launch;
import dev.longhaul.chaos.engine.Ran;
import dev.longhaul.chaos.engine.SpareStart;
import dev.longhaul.chaos.network.Network;
import dev.longhaul.chaos.network.Overheads;
import dev.longhaul.chaos.network.toxiproxy.LoopbackNetwork;
import dev.longhaul.chaos.network.toxiproxy.ToxiproxyNetwork;
import dev.longhaul.links.LinkException;
import dev.longhaul.links.embedded.EmbeddedToxiproxy;
import dev.longhaul.links.embedded.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** A cluster of child processes on loopback; its link server runs in the harness. */
public final class ProcessClusterPlace implements ClusterPlace {
    private static final String LOOPBACK = "127.0.0.1:";
    private static final int LINES_SHOWN = 12;

    private final ProcessRunPlace run;
    private final ToxiproxyNetwork.Cluster cluster;
    private final int size;
    private final List<Port> ports;
    private final Path folder;
    private final Spawner spawner;
    private final RunPlace.LinkSettings settings;
    /** By name, of each node. */
    private final Map<String, List<Integer>> numbers = new HashMap<>();
    private final List<Integer> linkPorts = new ArrayList<>();
    private Network network;
    private OutputLimit limit;

    ProcessClusterPlace(ProcessRunPlace run, ToxiproxyNetwork.Cluster cluster, List<Port> ports, Path folder,
            Spawner spawner,
            RunPlace.LinkSettings links) {
        this.run = run;
        this.cluster = cluster;
        size = cluster.topology().nodes().size();
        this.ports = ports;
        this.folder = folder;
        this.spawner = spawner;
        this.settings = links;
    }

    @Override
    public void prepare() {
        EmbeddedToxiproxy server = EmbeddedToxiproxy.start(Settings.defaults().withSeed(settings.seed())
                .withStallWatch(settings.stallThreshold(), settings.stalled()::stalled));
        network = new LoopbackNetwork(server, cluster, (node, port) -> numbers.get(port).get(node), this::linkPort);
        limit = OutputLimit.watch(IntStream.range(0, size).mapToObj(this::output).toList());
        ports.forEach(port -> numbers.put(port.name(),
                IntStream.range(0, size).mapToObj(node -> Ports.take()).toList()));
    }

    /** Where the nodes listen for their peers. */
    public List<Integer> peerPorts() {
        return ports.stream().filter(Port::forPeers).flatMap(port -> numbers.get(port.name()).stream()).toList();
    }

    @Override
    public Network network() {
        return network;
    }

    @Override
    public Overheads overheads() {
        return run.overheads();
    }

    private int linkPort() {
        int port = Ports.take();
        linkPorts.add(port);
        return port;
    }

    @Override
    public InetSocketAddress reached(int node, String port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), numbers.get(port).get(node));
    }

    @Override
    public String self(int node, String port) {
        return listen(node, port);
    }

    @Override
    public String listen(int node, String port) {
        return LOOPBACK + numbers.get(port).get(node);
    }

    @Override
    public String data(int node) {
        return folder.resolve("node-" + node).toString();
    }

    @Override
    public NodeProcess start(int node, Launch launch) {
        if (!launch.image().isEmpty()) {
            throw new ClusterFailure("the image " + launch.image() + " needs the 'containers' backend and cannot run as"
                    + " a local process");
        }
        Optional<SpareProcesses.Spare> spare = run.spares().await(program(launch));
        if (spare.isPresent()) {
            return become(spare.get(), node, launch);
        }
        List<String> line = new ArrayList<>(program(launch).program());
        line.addAll(launch.arguments());
        FollowedFile output = new FollowedFile(output(node));
        return new ChildProcess(spawner.start(line, launch.environment(), output(node)), output);
    }

    @Override
    public Optional<NodeProcess> takeOver(int node, Launch launch) {
        return run.spares().take(program(launch)).map(spare -> become(spare, node, launch));
    }

    /** Without a program it is Longhaul's own node. */
    private Launch program(Launch launch) {
        return launch.program().isEmpty() ? run.ownNode().with(launch.arguments()) : launch;
    }

    private NodeProcess become(SpareProcesses.Spare spare, int node, Launch launch) {
        FollowedFile output = new FollowedFile(output(node));
        return new ChildProcess(spare.become(launch.arguments(), output(node)), output);
    }

    @Override
    public boolean hasSpares(int node) {
        return true;
    }

    @Override
    public boolean sparesAreForAll() {
        return true;
    }

    @Override
    public void prepareSpare(int node, SpareStart start) throws InterruptedException {
        run.spares().prepare(start);
    }

    private Path output(int node) {
        return folder.resolve("node-" + node + ".log");
    }

    /** Only other systems need it, and those stand in containers. */
    @Override
    public Ran run(int process, List<String> command, Duration within) {
        throw new UnsupportedOperationException("manual steps need containers and cannot run on local processes");
    }

    @Override
    public void clear() {
        IntStream.range(0, size).mapToObj(node -> Path.of(data(node))).forEach(RunFolder::remove);
    }

    @Override
    public String printed(int node) {
        try {
            return OutputLimit.lastLines(output(node), LINES_SHOWN);
        } catch (IOException e) {
            return "(cannot read the output: " + e.getMessage() + ")";
        }
    }

    @Override
    public void close() {
        try {
            if (network != null) {
                network.close();
            }
        } catch (LinkException endedWithItsServer) {
            // The proxy server is gone, and so is every proxy on it.
        }
        if (limit != null) {
            limit.close();
        }
        numbers.values().forEach(those -> those.forEach(Ports::release));
        linkPorts.forEach(Ports::release);
        RunFolder.remove(folder);
    }
}

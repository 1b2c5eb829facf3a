package dev.longhaul.chaos.tool.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cli.Main;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.SharedBackend;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.container.PodSet;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.Exposure.Event;
import dev.longhaul.regions.Exposure.Kind;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A product in {@code us-eu-ap} on packet links, with a recorder beside each node. A recorder shares its node's network
 * and PID namespaces, so it has the same links and stands still with the node.
 */
final class RecordedCluster implements AutoCloseable {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1000 * MILLI;
    static final World WORLD = World.load("us-eu-ap");
    static final List<String> SITES = WORLD.nodes();

    private static final int PORT = 7400;
    private static final long SAME_START = 400 * MILLI;

    private final Path directory;
    private final Cluster cluster;
    private final PodSet pods;
    private final List<String> recorders = new ArrayList<>();

    RecordedCluster(String system, Timeouts timeouts, Path directory) {
        this.directory = directory;
        cluster = SharedBackend.ofContainers(LinkServer.PACKETS).cluster(WORLD,
                Containers.system(system), new NodeOptions(timeouts, "all"), new Streams(1), line -> {});
        pods = Containers.pods(cluster);
    }

    /** Starts the recorders and a few writes, and returns when every link is observed. */
    void start() throws Exception {
        String image = Images.anyOf(Containers.setup().engine(), List.of(ImageNames.JRE, "longhaul/jre:25"), "").name();
        for (int node = 0; node < SITES.size(); node++) {
            recorders.add(docker(recorder(node, image)).strip());
        }
        long deadline = cluster.now() + 60 * SECOND;
        for (String recorder : recorders) {
            while (docker(List.of("logs", recorder)).split("is connected", -1).length < SITES.size()) {
                assertThat(cluster.now()).as(docker(List.of("logs", recorder))).isLessThan(deadline);
                idle(SECOND / 2);
            }
        }
        assertThat(cluster.await(deadline, ClusterView::allFollow)).isTrue();
        cluster.start(Workload.writes(3, "recorded-"));
        idle(SECOND);
    }

    private List<String> recorder(int node, String image) throws IOException {
        String beside = "container:" + container(node);
        List<String> command = new ArrayList<>(List.of("run", "--detach", "--pull=never", "--label",
                Engine.LABEL + "=recorder", "--network", beside, "--pid", beside, "--cap-drop", "ALL", "--user",
                Files.getAttribute(directory, "unix:uid").toString(), "--volume",
                directory.toAbsolutePath() + ":/recordings", "--workdir", "/recordings", "--entrypoint", "java"));
        List<String> classPath = Stream.of(System.getProperty("java.class.path").split(":")).map(Path::of)
                .filter(Files::exists).map(path -> path.toAbsolutePath().normalize().toString()).distinct().toList();
        classPath.forEach(path -> command.addAll(List.of("--volume", path + ":" + path + ":ro")));
        command.addAll(List.of(image, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx48m", "-XX:-UsePerfData",
                "-cp", String.join(":", classPath), Main.class.getName(), "record", "--for", "1h", "--site",
                SITES.get(node), "--out", file(SITES.get(node)), "--listen", pods.nodeAddress(node) + ":" + PORT));
        IntStream.range(0, SITES.size()).filter(peer -> peer != node).forEach(peer -> command
                .addAll(List.of("--peer", SITES.get(peer) + "=" + pods.nodeAddress(peer) + ":" + PORT)));
        return command;
    }

    private static String file(String site) {
        return site + ".rec";
    }

    private String container(int node) {
        return pods.pod(node).latest().orElseThrow().id();
    }

    long now() {
        return cluster.now();
    }

    void idle(long length) {
        cluster.advanceTo(cluster.now() + length);
    }

    /** Silences or pauses a site, or silences a link, and returns what the harness has measured of that. */
    Event inject(Kind kind, List<String> sites, long length) {
        Target target = sites.size() == 1
                ? new Target.Region(sites.get(0))
                : Target.between(sites.get(0), sites.get(1));
        Effect effect = cluster.apply(kind == Kind.PAUSE ? new Fault.Pause(target) : new Fault.CutOff(target));
        assertThat(effect.tookEffect()).as(effect.proof()).isTrue();
        cluster.advanceTo(effect.inEffect() + length);
        Effect healed = cluster.heal(effect);
        return new Event(kind, sites, effect.inEffect(), healed.healBegun() - effect.inEffect(),
                Math.max(healed.healBegun(), healed.healed()) - effect.firstCall());
    }

    /** How many lines of the product's own logs contain the text. */
    long logged(String text) throws Exception {
        long count = 0;
        for (int node = 0; node < SITES.size(); node++) {
            count += docker(List.of("logs", container(node))).lines().filter(line -> line.contains(text)).count();
        }
        return count;
    }

    /** Stops the recorders with SIGTERM. */
    void stopRecorders() throws Exception {
        docker(Stream.concat(Stream.of("stop"), recorders.stream()).toList());
    }

    /** Copies the recordings as they are now, and returns a topology file that lists the copies. */
    Path topology(String name) throws IOException {
        Path copies = Files.createDirectories(directory.resolve(name));
        for (String site : SITES) {
            Files.copy(directory.resolve(file(site)), copies.resolve(file(site)));
        }
        return Files.writeString(copies.resolve(name + ".yaml"), "title: " + name + "\nnodes: " + SITES
                + "\nrecordings: " + SITES.stream().map(RecordedCluster::file).toList() + "\n");
    }

    /** For each injected disturbance, the recorded one of its kind, place and time. The two timelines differ. */
    static Map<Event, Event> match(List<Event> injected, List<Event> recorded) {
        return recorded.stream().map(first -> match(injected, recorded, first.start() - injected.get(0).start()))
                .max(Comparator.comparingInt(Map::size)).orElse(Map.of());
    }

    private static Map<Event, Event> match(List<Event> injected, List<Event> recorded, long offset) {
        Map<Event, Event> pairs = new LinkedHashMap<>();
        injected.forEach(truth -> recorded.stream()
                .filter(seen -> seen.kind() == truth.kind() && seen.sites().equals(truth.sites())
                        && Math.abs(seen.start() - offset - truth.start()) < SAME_START)
                .max(Comparator.comparingLong(Event::longest)).ifPresent(seen -> pairs.put(truth, seen)));
        return pairs;
    }

    private static String docker(List<String> arguments) throws Exception {
        Process docker = new ProcessBuilder(Stream.concat(Stream.of("docker"), arguments.stream()).toList())
                .redirectErrorStream(true).start();
        String output = new String(docker.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(docker.waitFor()).as(output).isZero();
        return output;
    }

    @Override
    public void close() throws IOException {
        try (cluster) {
            new ProcessBuilder(Stream.concat(Stream.of("docker", "rm", "--force"), recorders.stream()).toList())
                    .redirectErrorStream(true).start().getInputStream().readAllBytes();
        }
    }
}

package dev.longhaul.chaos.tool.manual;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ClientPod;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.ClientProgram;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.RunSystems;
import dev.longhaul.chaos.runner.StopSignal;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.text.Warnings;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** {@code longhaul up}: starts one cluster, serves its {@link ControlSocket}, and logs what happens to it. */
public final class ManualRun {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");
    private static final long POLL_INTERVAL = TimeUnit.SECONDS.toNanos(1);

    private final RunConfig config;
    private final SystemChoice system;
    private final World world;
    private final NodeTable nodes;
    private final Optional<String> name;
    private final LiveTry tries;
    private final PrintStream out;

    /**
     * @param config one system, in one topology with clients, on packet links
     * @param name the value of {@code --name}
     */
    public ManualRun(RunConfig config, Optional<String> name, LiveTry tries, PrintStream out) {
        this.tries = tries;
        this.config = config;
        this.name = name;
        this.out = out;
        system = config.systems().get(0);
        world = system.place(config.worlds().get(0));
        nodes = new NodeTable(world, system.services());
    }

    /** Runs until a signal ends the process, or throws if the cluster fails. */
    public void run() throws IOException {
        String label = name.orElse(system.name().replaceAll("[^\\w.-]", "-"));
        try (ControlSocket socket = new ControlSocket(ControlDirectory.ofUser(), label);
                Backend backend = BackendFactory.open(config.backend(), config.images())) {
            StopSignal.add(new Thread(backend::abort, "longhaul-interrupted"));
            socket.serve(request -> request.get(0).equals(LiveTry.COMMAND)
                    ? tries.handle(request, label)
                    : ControlSocket.starting(label));
            system.warnings().forEach(Warnings::add);
            out.println("Starting " + label + " in topology " + config.worlds().get(0).name() + " ...");
            Cell cell = new Cell(world.name(), system.name(), system.timeouts().get(0), config.protection());
            serve(new RunSystems(config, backend).open(cell, world, new Streams(config.seed()), this::note), socket,
                    label);
        }
    }

    private void serve(Cluster cluster, ControlSocket socket, String label) throws IOException {
        Optional<String> problem = tries.problem();
        Engine engine = Engine.find();
        List<ClientPod> pods = IntStream.range(0, world.clients().size())
                .mapToObj(client -> new ClientPod(engine, cluster.clientContainer(client).orElseThrow())).toList();
        RegionAccess access = access(cluster, pods);
        ManualFaults faults = new ManualFaults(cluster, nodes, this::log,
                (delay, task) -> CompletableFuture.delayedExecutor(delay, TimeUnit.NANOSECONDS).execute(task));
        // The cluster's view does not show a crash that the service's restart policy has handled.
        Closeable exits = pods.get(0).watchExits((service, status) -> log(service + " exited with status " + status));
        try (exits) {
            ClusterView view = cluster.view();
            socket.serve(request -> {
                if (request.get(0).equals(LiveTry.COMMAND)) {
                    return tries.handle(request, label);
                }
                if (request.get(0).equals(ControlSocket.FAULT) && problem.isPresent()) {
                    return Reply.of(Reply.INVALID, "faults need a cluster that started with working requests. Correct"
                            + " the file, and restart 'longhaul up'.");
                }
                if (request.get(0).equals(ControlSocket.FAULT)) {
                    return faults.handle(request.subList(1, request.size()));
                }
                return request.get(0).equals(ControlSocket.EXEC) && request.size() == 3
                        ? access.reply(request.get(1), request.get(2), cluster.secrets())
                        : ControlSocket.malformed();
            });
            out.println("\n" + String.join("\n\n", nodes.states(view), nodes.roundTrips(), nodes.addresses(cluster),
                    problem.orElseGet(() -> examples(cluster, access, pods.get(0))),
                    label + (problem.isEmpty() ? " is up." : " is running, but its requests do not work yet.")
                            + " Press Ctrl-C to remove it."));
            watch(cluster, view);
        }
    }

    private RegionAccess access(Cluster cluster, List<ClientPod> pods) {
        Map<String, List<String>> regions = new LinkedHashMap<>();
        IntStream.range(0, pods.size())
                .forEach(client -> regions.putIfAbsent(world.clients().get(client), pods.get(client).runOptions()));
        Optional<SystemDescriptor> descriptor = system.described().map(DescribedSystem::descriptor);
        Map<String, String> images = new LinkedHashMap<>();
        descriptor.ifPresent(described -> described.processes()
                .forEach(kind -> images.put(kind.name(), image(cluster, kind.images()))));
        List<String> preferred = descriptor.map(described -> described.program().filter(ClientProgram::inRegion)
                .map(ClientProgram::images).orElse(described.processes().get(server(cluster)).images()))
                .orElse(List.of(ImageNames.NODE));
        return new RegionAccess(regions, images, image(cluster, preferred), Engine.address());
    }

    private static String image(Cluster cluster, List<String> names) {
        return cluster.backend().image(names, "pull the image from a registry").name();
    }

    /** The first service behind the endpoints, because a load balancer's image lacks the product's tools. */
    private int server(Cluster cluster) {
        return IntStream.range(0, nodes.services().size()).filter(node -> IntStream.range(0, world.clients().size())
                .noneMatch(client -> nodes.endpoints(cluster, client).contains(node))).findFirst().orElse(0);
    }

    private String examples(Cluster cluster, RegionAccess access, ClientPod pod) {
        String option = name.map(given -> " --name " + given).orElse("");
        String fault = "  longhaul fault" + option;
        String region = ConfigurationFile.word(world.nodes().get(world.nodes().size() - 1));
        Set<String> secrets = RegionAccess.variables(cluster.secrets()).keySet();
        return String.join("\n", "In another terminal:", fault + " kill " + nodes.name(server(cluster)),
                fault + " partition " + region, fault + " slow " + region + " delay=200ms for=30s", fault + " list",
                fault + " heal",
                "  longhaul exec" + option + " " + ConfigurationFile.word(world.clients().get(0)) + " -- sh", "",
                "'longhaul exec' uses the image " + access.defaultImage() + ", unless you pass --image.",
                "If that image has no shell, pass --image " + pod.image() + ".")
                + (secrets.isEmpty() ? "" : "\nYour command gets these variables: " + String.join(", ", secrets));
    }

    /** Only reads the cluster, which is safe while another thread injects a fault. */
    private void watch(Cluster cluster, ClusterView first) {
        List<String> states = states(first);
        List<String> crashes = new ArrayList<>(Collections.nCopies(states.size(), ""));
        while (true) {
            List<String> before = states;
            cluster.await(cluster.now() + POLL_INTERVAL, view -> !states(view).equals(before));
            states = states(cluster.view());
            for (int node = 0; node < states.size(); node++) {
                if (!states.get(node).equals(before.get(node))) {
                    log(nodes.name(node) + " is " + states.get(node));
                }
                String crash = cluster.lastWords(node).text();
                if (!crash.equals(crashes.set(node, crash))) {
                    log(nodes.name(node) + " exited unexpectedly with " + crash);
                }
            }
        }
    }

    private static List<String> states(ClusterView view) {
        return view.nodes().stream().map(node -> NodeTable.state(view, node.id())).toList();
    }

    private void note(RunLine line) {
        if (line instanceof RunEvent.Note note) {
            log((note.kind() == RunEvent.Note.Kind.WARNING ? "Warning: " : "") + note.text());
        }
    }

    private void log(String line) {
        out.println(TIME.format(LocalTime.now()) + "  " + line);
    }
}

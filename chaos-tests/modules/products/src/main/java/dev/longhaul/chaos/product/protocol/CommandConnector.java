package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.client.EventLoopTransport;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.RunNotes;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.product.descriptor.Ask;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.ClientProgram;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.Operation;
import dev.longhaul.chaos.product.descriptor.Protocol;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.Connector;
import dev.longhaul.chaos.product.request.Contact;
import dev.longhaul.chaos.product.request.Dialect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs {@link Command}s: in one shell container for each client region, in one without latency, or inside a node. */
final class CommandConnector implements Connector {
    private static final Duration OVERHEAD_TIMEOUT = Duration.ofSeconds(10);
    private static final int OVERHEAD_SAMPLES = 5;
    private static final Pattern PROGRAM = Pattern.compile("(?:\\w+=\\S*\\s+)*([\\w./+-]+)(?:\\s.*)?", Pattern.DOTALL);

    private final Contact cluster;
    private final Map<Place, CommandShell> shells = new HashMap<>();
    private RunNotes notes = new RunNotes();
    private boolean measured;

    /** A shell is replaced when the setup has added to its environment. */
    private record Place(String region, Map<String, String> environment) {}

    CommandConnector(Contact cluster) {
        this.cluster = cluster;
    }

    @Override
    public synchronized void begin(RunNotes given) {
        notes = given;
    }

    private ProgramHost host() {
        return new ProgramHost.InRegion(cluster.system().program().orElseThrow(), "", cluster.ground().orElseThrow(),
                cluster.system().nodes().clientPort());
    }

    private synchronized CommandShell shell(String region) {
        ClientProgram program = cluster.system().program().orElseThrow();
        Map<String, String> values = new HashMap<>(cluster.lists().get());
        values.putAll(cluster.secrets().get());
        CommandShell shell = shells.computeIfAbsent(new Place(region, program.variables(values)), place -> {
            try {
                return new CommandShell(host().starter(region, place.environment()).start());
            } catch (IOException failed) {
                throw new DescriptorFailure(program.place(), "cannot start a shell for the commands: "
                        + failed.getMessage() + ". Use an image that has /bin/sh.");
            }
        });
        if (shell.hasEnded()) {
            throw new DescriptorFailure(program.place(), "the shell for the commands exited during the test");
        }
        return shell;
    }

    @Override
    public HttpAnswer ask(InetSocketAddress address, HttpAsked asked, Duration within)
            throws IOException, InterruptedException {
        int node = cluster.nodes().indexOf(address);
        if (asked.method().equals(Protocol.IN_REGION)) {
            return await(shell("").run(asked.path(), host().addresses(cluster.nodes()).get(node)), within);
        }
        try {
            Ran ran = cluster.ground().orElseThrow().run(node, List.of("/bin/sh", "-c", asked.path()), within);
            return Command.answer(ran.status().orElseThrow(() -> new IOException("the command did not finish")),
                    ran.printed(), "");
        } catch (ClusterFailure stopped) {
            throw new IOException(stopped.getMessage(), stopped);
        }
    }

    private static HttpAnswer await(CompletableFuture<HttpAnswer> answer, Duration within)
            throws IOException, InterruptedException {
        try {
            return answer.get(within.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException silent) {
            throw new IOException("the command did not finish", silent);
        } finally {
            answer.cancel(false);
        }
    }

    @Override
    public Transport.Maker clients(Wires wires, Dialect dialect) {
        // The write's command is the typical one.
        Ask first = cluster.system().operations().values().stream()
                .sorted(Comparator.comparing(operation -> operation.kind() != Operation.Kind.PUT))
                .flatMap(Operation::asks).filter(ask -> new Command().methods().contains(ask.method())).findFirst()
                .orElseThrow();
        if (first.method().equals(Protocol.IN_SERVICE)) {
            throw new DescriptorFailure(cluster.system().file() + ": clients cannot use EXEC, because no link would"
                    + " delay it. Use RUN.");
        }
        List<CommandShell> regions = wires.regions().stream().map(this::shell).toList();
        if (!measured) {
            measured = true;
            ClusterFailure.whileDoing("timing the start of a command", () -> recordOverhead(first));
        }
        List<String> addresses = host().addresses(cluster.nodes());
        return (client, idleLost) -> new ShellTransport(wires, dialect, regions.get(client), addresses);
    }

    /** A program that only prints its version does all the work of a request, except for the request itself. */
    private boolean recordOverhead(Ask request) throws InterruptedException {
        Matcher program = PROGRAM.matcher(request.path().text());
        String command = program.matches() ? program.group(1) + " --version" : "true";
        long[] times = new long[OVERHEAD_SAMPLES];
        for (int sample = 0; sample < times.length; sample++) {
            long begun = System.nanoTime();
            try {
                await(shell("").run(command, "localhost:0"), OVERHEAD_TIMEOUT);
            } catch (IOException hangs) {
                return false;
            }
            times[sample] = System.nanoTime() - begun;
        }
        Arrays.sort(times);
        notes.tell("added_by_client_programs", cluster.system().name(), cluster.shown(String.format(Locale.ROOT,
                "%.1f ms per request to start the command (median of %d runs of '%s'), plus a new connection each time",
                times[times.length / 2] / 1e6, times.length, command)));
        return true;
    }

    @Override
    public synchronized void close() {
        shells.values().parallelStream().forEach(CommandShell::close);
        shells.clear();
    }

    /** One client's commands. */
    private static final class ShellTransport extends EventLoopTransport {
        /** Leaves room in the region's shell for the probes. */
        private static final int MAX_RUNNING = 32;

        private final Dialect dialect;
        private final CommandShell shell;
        private final List<String> addresses;
        private final Set<CompletableFuture<HttpAnswer>> running = new HashSet<>();

        ShellTransport(Wires wires, Dialect dialect, CommandShell shell, List<String> addresses) {
            super(wires);
            this.dialect = dialect;
            this.shell = shell;
            this.addresses = addresses;
        }

        @Override
        public boolean connectsEachTime() {
            return true;
        }

        @Override
        public boolean full(int node) {
            return running.size() >= MAX_RUNNING || shell.isFull();
        }

        @Override
        public Handle send(int node, Call call, long patience, Exchange exchange) {
            CompletableFuture<HttpAnswer> answer = shell.run(dialect.request(call).path(), addresses.get(node));
            running.add(answer);
            Handle timeout = schedule(patience, () -> answer.cancel(false));
            answer.whenComplete((said, failure) -> onLoop(() -> {
                timeout.cancel();
                running.remove(answer);
                if (said == null) {
                    exchange.failed(true);
                } else {
                    exchange.answered(dialect.answer(call, node, said.status(), said.body()));
                }
            }));
            return () -> answer.cancel(false);
        }

        @Override
        public void end() {
            List.copyOf(running).forEach(answer -> answer.cancel(false));
        }
    }
}

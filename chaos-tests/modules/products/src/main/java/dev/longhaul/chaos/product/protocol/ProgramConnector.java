package dev.longhaul.chaos.product.protocol;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.cluster.RunNotes;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.ClientProgram;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.UserCache;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.protocol.ProgramHost.InRegion;
import dev.longhaul.chaos.product.protocol.ProgramHost.OnHost;
import dev.longhaul.chaos.product.protocol.StandingProgram.Added;
import dev.longhaul.chaos.product.request.Connector;
import dev.longhaul.chaos.product.request.Contact;
import dev.longhaul.chaos.product.request.Dialect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Asks nodes through programs: one for the run itself, over no link, and one for the clients of each region, behind their links. */
final class ProgramConnector implements Connector {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * For whom a program is.
     *
     * @param region empty: for the run itself
     * @param nodes as they are seen from there
     * @param variables of its environment
     */
    private record Place(String region, List<InetSocketAddress> nodes, Map<String, String> variables) {}

    private final Contact cluster;
    private final ClientProgram program;
    private final Map<String, String> lists;
    private final ProgramHost host;
    private final Map<Place, StandingProgram> programs = new HashMap<>();
    private RunNotes notes = new RunNotes();

    ProgramConnector(Contact cluster) {
        this.cluster = cluster;
        lists = cluster.lists().get();
        ClientProgram described = cluster.system().program().orElseThrow().with(lists);
        String libraries = cluster.system().requirements().libraries().classPath();
        program = described.inRegion() ? described : JavaSource.unpacked(described, UserCache.folder());
        host = program.inRegion()
                ? new InRegion(program, libraries, cluster.ground().orElseThrow(),
                        cluster.system().nodes().clientPort())
                : new OnHost(program, libraries);
    }

    @Override
    public void begin(RunNotes given) {
        synchronized (this) {
            notes = given;
        }
        try {
            StandingProgram own = own();
            own.awaitReady();
            own.measure();
        } catch (InterruptedException interrupted) {
            throw interrupted();
        }
    }

    private static DescriptorFailure interrupted() {
        Thread.currentThread().interrupt();
        return new DescriptorFailure("interrupted while starting the client program");
    }

    private StandingProgram own() {
        return at("", cluster.nodes());
    }

    /** One that has what the set-up has agreed until now: what it did not know makes it another one. */
    private synchronized StandingProgram at(String region, List<InetSocketAddress> nodes) {
        Place place = new Place(region, nodes, variables());
        StandingProgram there = programs.get(place);
        if (there == null) {
            List<Place> before = programs.keySet().stream()
                    .filter(other -> other.region().equals(region) && other.nodes().equals(nodes)).toList();
            before.forEach(old -> programs.remove(old).close());
            there = new StandingProgram(new StandingProgram.Start(program, host.starter(region, place.variables()),
                    start(region, host.addresses(nodes)), name(region), cluster::shown), notes);
            programs.put(place, there);
        }
        return there;
    }

    private Map<String, String> variables() {
        Map<String, String> values = new HashMap<>(lists);
        values.putAll(cluster.secrets().get());
        return program.variables(values);
    }

    private String name(String region) {
        return cluster.system().name() + (region.isEmpty() ? "" : " in " + region);
    }

    private static String start(String region, List<String> nodes) {
        ObjectNode start = JSON.createObjectNode().put("region", region);
        nodes.forEach(start.withArray("nodes")::add);
        return start.toString();
    }

    @Override
    public HttpAnswer ask(InetSocketAddress node, HttpAsked asked, Duration within)
            throws IOException, InterruptedException {
        ProgramRequest request = own().ask(asked, cluster.nodes().indexOf(node), within.toNanos());
        return StandingProgram.await(request, within.toNanos()).answer()
                .orElseThrow(() -> new IOException("the client program '" + program.command().get(0)
                        + "' did not respond"));
    }

    @Override
    public Transport.Maker clients(Wires wires, Dialect dialect) {
        List<StandingProgram> all = new ArrayList<>();
        for (int client = 0; client < wires.addresses().size(); client++) {
            all.add(at(wires.regions().get(client), wires.addresses().get(client)));
        }
        try {
            for (StandingProgram one : all) {
                one.awaitReady();
            }
            for (int client = 0; client < all.size(); client++) {
                Added added = all.get(client).measure();
                notes.tell("added_by_client_programs", name(wires.regions().get(client)), String.format(Locale.ROOT,
                        "%.2f ms per request (median; p99 %.2f ms)", added.median() / 1e6,
                        added.most() / 1e6));
            }
        } catch (InterruptedException interrupted) {
            throw interrupted();
        }
        return (client, idleLost) -> new ProgramTransport(wires, dialect, all.get(client),
                wires.addresses().get(client).size());
    }

    @Override
    public synchronized void close() {
        programs.values().parallelStream().forEach(StandingProgram::close);
        programs.clear();
    }
}

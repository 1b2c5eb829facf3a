package dev.longhaul.chaos.client;

import dev.longhaul.chaos.workload.LoadReport;
import dev.longhaul.chaos.workload.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The clients of one load, one per client region. All calls belong on the clients' thread but for {@link #acknowledgedSince},
 * {@link #everyClientAcknowledgedSince} and {@link #report}, which any thread may make.
 */
public final class ClientGroup {
    private final List<Client> clients = new ArrayList<>();
    private final List<ClientTally> tallies = new ArrayList<>();
    private final Map<Integer, Transport> spares = new HashMap<>();
    private final Workload workload;
    private final Transport.Maker transports;
    private final boolean writes;
    private final boolean ownKeys;

    /**
     * Clients that will issue their first operations at random phases of their interval from now on.
     *
     * @param name of the load, unique in the run: begins each written value
     * @param random the stream of each client, by its number
     * @param transports called once for each client
     */
    public ClientGroup(String name, LoadSite site, Workload workload, IntFunction<RandomGenerator> random,
            Transport.Maker transports) {
        this.workload = workload;
        this.transports = transports;
        writes = workload.mix().writes();
        ownKeys = workload.distribution().isOwn();
        WrittenKeys written = new WrittenKeys();
        for (int number = 0; number < site.clients().size(); number++) {
            RandomGenerator draws = random.apply(number);
            ClientTally tally = new ClientTally(number, site.clients().get(number).region());
            long first = site.now().getAsLong() + (long) (draws.nextDouble() * 1e9 / workload.rate());
            OperationPlan plan = new OperationPlan(workload.of(number), name + "." + number, draws, site.logsIn());
            tallies.add(tally);
            clients.add(new Client(number, site, workload, transports, plan, tally, first, written));
        }
    }

    /** Begins to look for the leader and to issue operations. Where nobody writes, each key is written once: there has to be something to read. */
    public void start() {
        clients.forEach(Client::start);
        if (!writes) {
            ofAllKeys(clients).forEach(Client::writeAll);
        }
    }

    /**
     * Issues nothing more and gives up what was not sent.
     *
     * @param quiet runs once, when the last operation of the last client has ended; within this call if none is under way
     */
    public void stop(Runnable quiet) {
        int[] busy = {clients.size()};
        clients.forEach(client -> client.stop(() -> {
            busy[0]--;
            if (busy[0] == 0) {
                quiet.run();
            }
        }));
    }

    /**
     * Each key is read once more, so that a write acknowledged last can be seen to be there; nothing where nothing was acknowledged.
     *
     * @param quiet runs once, when the last read has ended; within this call if there is none
     */
    public void readBack(Runnable quiet) {
        List<Client> served = IntStream.range(0, clients.size()).filter(number -> tallies.get(number).servedSince(0))
                .mapToObj(clients::get).toList();
        List<Client> readers = served.isEmpty() ? served : ofAllKeys(served);
        if (readers.isEmpty()) {
            quiet.run();
        }
        int[] busy = {readers.size()};
        readers.forEach(client -> client.readBack(() -> {
            busy[0]--;
            if (busy[0] == 0) {
                quiet.run();
            }
        }));
    }

    /** As many of these clients as it takes to reach all keys that they use. */
    private List<Client> ofAllKeys(List<Client> some) {
        return ownKeys ? some : some.subList(0, 1);
    }

    /** Gives up what is under way, which stays UNKNOWN, and closes the connections. */
    public void end() {
        clients.forEach(Client::end);
        spares.values().forEach(Transport::end);
    }

    /** See {@link Load#alongside}. */
    public void alongside(BiConsumer<Workload, IntFunction<Transport>> task) {
        task.accept(workload, client -> spares.computeIfAbsent(client, first -> transports.of(client, node -> {})));
    }

    /** See {@link Load#acknowledgedSince}. */
    public boolean acknowledgedSince(long time) {
        return tallies.stream().anyMatch(tally -> tally.servedSince(time));
    }

    /** See {@link Load#everyClientAcknowledgedSince}. */
    public boolean everyClientAcknowledgedSince(long time) {
        return everyClientAcknowledgedSince(time, Set.of());
    }

    /** See {@link Load#everyClientAcknowledgedSince(long, Set)}. */
    public boolean everyClientAcknowledgedSince(long time, Set<String> without) {
        List<ClientTally> others = tallies.stream().filter(tally -> !without.contains(tally.region())).toList();
        return others.isEmpty()
                ? acknowledgedSince(time)
                : others.stream().allMatch(tally -> tally.servedSince(time));
    }

    /** What was done up to now. */
    public LoadReport report() {
        return new LoadReport(tallies.stream().map(ClientTally::report).toList());
    }

    /** See {@link Load#unsent}. */
    public long unsent() {
        return tallies.stream().mapToLong(ClientTally::unsent).sum();
    }

    void throttle(boolean on) {
        clients.forEach(client -> client.throttle(on));
    }
}

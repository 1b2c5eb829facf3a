package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Clients that each read one key again and again, without a pause. The sites share them equally. They run on the thread
 * of the trial's workload, and their requests stay out of the history.
 */
final class BurstReaders {
    /** A reader that gets an error would otherwise only load the host. */
    private static final long RETRY_PAUSE = Trials.SECOND / 10;

    private final int readers;
    /** For each site, the nodes that its readers ask. */
    private final List<List<Integer>> nodes;
    private final List<Transport> transports = new ArrayList<>();
    private final List<Transport.Handle> requests = new ArrayList<>();
    private long timeout;
    private int open;
    private volatile int mostOpen;
    private volatile long served;
    private volatile boolean stopped;

    BurstReaders(Cluster cluster, int readers) {
        this.readers = readers;
        List<String> sites = cluster.world().clients();
        nodes = IntStream.range(0, sites.size()).mapToObj(site -> cluster.entries(site,
                cluster.view().recognisedLeader()
                        .orElse(Math.max(0, cluster.world().nodes().indexOf(sites.get(site))))))
                .toList();
    }

    /** Writes the key, and then starts all readers at once. */
    void start(Workload workload, IntFunction<Transport> sites) {
        timeout = workload.opTimeout();
        IntStream.range(0, nodes.size()).mapToObj(sites).forEach(transports::add);
        transports.forEach(transport -> transport.prepareForLoad(Long.MAX_VALUE));
        String key = workload.keyPrefix() + "burst";
        send(0, nodes.getFirst().getFirst(), new Call.Put(key, key, timeout), written -> {
            for (int reader = 0; reader < readers && written.done(); reader++) {
                requests.add(() -> {});
                read(reader, key);
            }
        });
    }

    /** Gives up the open reads, as clients do that have timed out. */
    void stop() {
        stopped = true;
        List.copyOf(requests).forEach(Transport.Handle::cancel);
    }

    /** Returns the most reads that were open at once. Any thread may call this. */
    int mostOpen() {
        return mostOpen;
    }

    /** Returns how many reads have succeeded. Any thread may call this. */
    long served() {
        return served;
    }

    private void read(int reader, String key) {
        int site = reader % nodes.size();
        int node = nodes.get(site).get(reader / nodes.size() % nodes.get(site).size());
        // A request that waits in Longhaul's own queue is no load on the product.
        if (stopped || transports.get(site).full(node)) {
            return;
        }
        mostOpen = Math.max(mostOpen, ++open);
        requests.set(reader, send(site, node, new Call.Get(key, false, timeout), answer -> {
            open--;
            requests.set(reader, () -> {});
            served += answer.ofTheKey() ? 1 : 0;
            transports.get(site).schedule(answer.ofTheKey() ? 0 : RETRY_PAUSE, () -> read(reader, key));
        }));
    }

    private Transport.Handle send(int site, int node, Call call, Consumer<Answer> then) {
        return transports.get(site).send(node, call, timeout, new Transport.Exchange() {
            @Override
            public void answered(Answer answer) {
                then.accept(answer);
            }

            @Override
            public void failed(boolean sent) {
                then.accept(Answer.NONE);
            }
        });
    }
}

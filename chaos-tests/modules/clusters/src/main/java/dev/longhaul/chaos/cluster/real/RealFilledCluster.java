package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.DataStore;
import dev.longhaul.chaos.cluster.FilledCluster;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.fault.Strain;
import dev.longhaul.regions.LinkId;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialRecord.Traffic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The {@link FilledCluster} of a {@link RealCluster}. */
record RealFilledCluster(RealCluster cluster, EmulatedLinks links, FillRecord fill, long seed, DataStore store)
        implements
            FilledCluster {

    private static final long BITS_PER_KILOBYTE = 8000;
    private static final long POLL = 50_000_000;
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

    @Override
    public <T> T withoutLatency(Supplier<T> task) {
        return links.withoutLatency(task);
    }

    @Override
    public void limitBandwidth(long bitsPerSecond) {
        strain("bandwidth", cluster.world().nodeLinks(), Strain.narrow(bitsPerSecond / BITS_PER_KILOBYTE));
    }

    @Override
    public void refuseClients(boolean refused) {
        strain("out of service", cluster.world().clientLinks(), refused ? Strain.REFUSED : Strain.NONE);
    }

    private void strain(String cause, List<LinkId> some, Strain strain) {
        links.inject(cause, some.stream().collect(Collectors.toMap(link -> link, link -> strain)), false);
    }

    @Override
    public long bytesTo(int node) {
        List<Traffic> traffic = links.traffic();
        return traffic.isEmpty()
                ? -1
                : traffic.stream().filter(link -> link.to() == node).mapToLong(Traffic::bytes).sum();
    }

    @Override
    public void wipe(int node) {
        cluster.runtime().wipe(node);
    }

    @Override
    public DataStore.Machines machines(long deadline) {
        return new DataStore.Machines() {
            @Override
            public void start(List<Integer> nodes) throws IOException {
                nodes.forEach(node -> cluster.nodes().get(node).start(true));
                for (int node : nodes) {
                    awaitAnswer(cluster.nodes().get(node), deadline);
                }
            }

            @Override
            public void prepare(int node, List<String> command, Path backup, String path, Duration timeout)
                    throws IOException {
                Ran ran = cluster.runtime().prepareData(node, cluster.deployment().launch(node), command, backup, path,
                        timeout);
                if (!ran.good()) {
                    String output = cluster.deployment().shown(ran.printed()).strip();
                    throw new IOException(command.get(0) + (ran.status().isEmpty() ? " timed out" : " failed")
                            + " on n" + node + ": " + output.substring(output.lastIndexOf('\n') + 1));
                }
            }
        };
    }

    /** Any response will do, because a node that joins may become ready only after further steps. */
    private void awaitAnswer(ClusterNode node, long deadline) throws IOException {
        Reason earlierExit = node.lastWords();
        while (!cluster.view().node(node.id()).up() && !node.answers(ANSWER_TIMEOUT)) {
            if (!node.lastWords().equals(earlierExit)) {
                throw new IOException("n" + node.id() + " exited with " + node.lastWords());
            }
            if (cluster.now() >= deadline) {
                throw new IOException("n" + node.id() + " did not respond");
            }
            cluster.advanceTo(cluster.now() + POLL);
        }
    }
}

package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.cluster.DataStore;
import dev.longhaul.chaos.cluster.FilledCluster;
import dev.longhaul.results.record.FillRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** An empty fill of a {@link VirtualCluster}. A transfer takes a fixed time, and ends only while the store is up. */
record VirtualFill(VirtualCluster cluster) implements FilledCluster, DataStore, DataStore.Machines {

    private static final long TRANSFER = 6 * Plant.SECOND;

    @Override
    public void start(List<Integer> nodes) {
        cluster.restart(nodes);
        cluster.advanceTo(cluster.now() + TRANSFER);
    }

    @Override
    public long applied(int node, Duration timeout) throws IOException {
        if (cluster.store().isIn(Program.Effect.DOWN, cluster.now())) {
            throw new IOException("the store is down");
        }
        return 1;
    }

    @Override
    public void replace(int node, int leader, Machines machines, Duration timeout) {
        start(List.of(node));
    }

    @Override
    public void restore(Path file, Machines machines, Duration timeout) {
        start(cluster.world().votingNodes());
    }

    @Override
    public FillRecord fill() {
        return new FillRecord("store", "0x1KB", 0, 1000, Map.of(), "");
    }

    @Override
    public long seed() {
        return 1;
    }

    @Override
    public DataStore store() {
        return this;
    }

    @Override
    public Machines machines(long deadline) {
        return this;
    }

    /** Skips the fill's requests, whose threads would race with the virtual clock, and reports no failure. */
    @Override
    @SuppressWarnings("unchecked")
    public <T> T withoutLatency(Supplier<T> task) {
        return (T) Optional.empty();
    }

    @Override
    public long bytesTo(int node) {
        return -1;
    }

    @Override
    public boolean readsOwnCopy() {
        return true;
    }

    @Override
    public Optional<String> get(int node, String key, Duration timeout) {
        return Optional.empty();
    }

    @Override
    public int writesBeyondLog() {
        return 0;
    }

    @Override
    public OptionalInt snapshotsInstalled(int node) {
        return OptionalInt.of(1);
    }

    @Override
    public void limitBandwidth(long bitsPerSecond) {
    }

    @Override
    public void refuseClients(boolean refused) {
    }

    @Override
    public void wipe(int node) {
    }

    @Override
    public void put(int leader, Map<String, String> entries, Duration timeout) {
    }

    @Override
    public void promote(int node, int leader, Duration timeout) {
    }

    @Override
    public void backup(int leader, Path file, Duration timeout) {
    }

    @Override
    public void prepare(int node, List<String> command, Path backup, String path, Duration timeout) {
    }
}

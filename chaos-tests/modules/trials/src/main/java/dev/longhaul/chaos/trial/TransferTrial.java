package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.DataStore;
import dev.longhaul.chaos.cluster.FilledCluster;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.FillChoices;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.TrialType.Need;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TransferRecord;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Moves a cluster's fill over links of limited bandwidth while clients work: to a node that has missed more than the
 * log holds, to an empty node, or from a backup into an empty cluster. A transfer that runs out of time is a result. A
 * procedure that fails before that may be Longhaul's or the descriptor's mistake, so it makes the trial invalid.
 */
final class TransferTrial implements Trial {

    static final TrialType CATCH_UP = type(TrialKind.CATCH_UP, Need.CATCH_UP_PROCEDURE);
    static final TrialType REPLACE = type(TrialKind.REPLACE, Need.REPLACE_PROCEDURE);
    static final TrialType RESTORE = type(TrialKind.RESTORE, Need.RESTORE_PROCEDURE);

    /** Clients work for so long before the operation, to have something to compare with. */
    private static final long BASELINE = 3 * Trials.SECOND;
    private static final long LOG_DELAY = 3 * Trials.SECOND;
    private static final long POLL = 50_000_000;
    /** Above this bandwidth, TCP windows and disks limit a transfer, so its time limit shrinks no further. */
    private static final long FASTEST = 100_000_000;

    private final TrialKind kind;
    private final Trials trials;
    private final String name;
    private final long bandwidth;
    private Cluster cluster;
    private FilledCluster filled;
    private DataStore store;
    private TrialSteps steps;
    /** The clients of a restored cluster. */
    private Optional<Load> laterClients = Optional.empty();
    private int node = -1;
    private long from;
    private long deadline;
    private long bytesBefore;
    private long backupBytes;
    private long backupNanos;

    private TransferTrial(TrialKind kind, Trials trials, String name) {
        this.kind = kind;
        this.trials = trials;
        this.name = name;
        bandwidth = bandwidth(trials);
    }

    private static TrialType type(TrialKind kind, Need procedure) {
        return new TrialType(kind, Stage.OPERATION,
                Set.of(Need.CLIENTS, Need.LEADER, Need.THREE_VOTERS, procedure),
                configuration -> 1, TransferTrial::estimate,
                request -> new TransferTrial(kind, request.trials(), request.name()));
    }

    private static long bandwidth(Trials trials) {
        return trials.settings().find(Settings.BANDWIDTH).orElse(FASTEST);
    }

    private static long estimate(Trials trials) {
        return 15 * Trials.SECOND + trials.fill().map(fill -> onTheWire(fill, bandwidth(trials)) * 3 / 2).orElse(0L);
    }

    private static long onTheWire(FillRecord fill, long bandwidth) {
        return (long) (8e9 * fill.bytes() / Math.min(bandwidth, FASTEST));
    }

    /** Returns the nanoseconds after which a transfer counts as one that never finishes. */
    static long limit(FillRecord fill, long bandwidth, long leaderWait) {
        return 60 * Trials.SECOND + leaderWait + 4 * onTheWire(fill, bandwidth) + fill.keys() * 1_000_000
                + (Fill.objects(fill) - fill.keys()) * 20_000_000;
    }

    @Override
    public TrialResult run(Cluster running, Streams random) {
        cluster = running;
        // This trial may wipe nodes, and a loss that Longhaul causes must not count.
        ProbeWatch.readAllBack(cluster);
        filled = cluster.filled().orElseThrow(() -> new ClusterFailure("a " + kind.label() + " trial needs -Dfill"));
        store = filled.store();
        steps = TrialSteps.start(cluster, trials);
        try {
            Optional<TransferRecord> measured = ClusterFailure.whileDoing("moving the fill", () -> measure(random));
            TrialResult result = steps.finish();
            // Terms and versions may start again after a restore, and a failed transfer leaves a damaged cluster.
            boolean intact = kind != TrialKind.RESTORE && result.valid() && measured.filter(
                    transfer -> transfer.finished() != 0 && transfer.keys().missing() + transfer.keys().wrong() == 0)
                    .isPresent();
            return result.withTransfer(measured, intact);
        } finally {
            stopClients();
        }
    }

    private Optional<TransferRecord> measure(Streams random) throws InterruptedException {
        if (!steps.readiness().warm() || !steps.readiness().allVote()) {
            return Optional.empty();
        }
        try {
            List<Integer> followers = cluster.world().nodesWith(NodeRole.VOTER).stream()
                    .filter(voter -> voter != cluster.view().leader()).toList();
            int follower = followers.get(random.named("node").generator().nextInt(followers.size()));
            // A wrong request for the index would otherwise look like a node that never catches up.
            store.applied(follower, Duration.ofSeconds(10));
            boolean ran = switch (kind) {
                case CATCH_UP -> catchUp(follower);
                case REPLACE -> replace(follower);
                default -> restore();
            };
            if (!ran) {
                return Optional.empty();
            }
            awaitVoters();
            return Optional.of(conclude(true, follower));
        } catch (IOException failed) {
            if (from != 0 && cluster.now() >= deadline) {
                steps.outcome().unfinished(Reason.own("the " + kind.label() + " did not finish within "
                        + TrialSteps.seconds(deadline - from) + ": ").quoting(BulkRequests.cause(failed)));
                return Optional.of(conclude(false, node));
            }
            steps.outcome().invalid(TrialCause.OPERATION_FAILED,
                    Reason.own("the " + kind.label() + " could not be carried out: ")
                            .quoting(BulkRequests.cause(failed)));
            return Optional.empty();
        }
    }

    private boolean catchUp(int follower) throws IOException, InterruptedException {
        node = follower;
        kill(new Fault.Kill(Target.node(node)));
        Optional<String> failure = new Fill(cluster, filled).writeEntries(store.writesBeyondLog());
        if (failure.isPresent()) {
            throw new IOException(failure.get());
        }
        store.truncateLog(nodes().stream().filter(other -> other != node).toList());
        if (!baseline()) {
            return false;
        }
        begin();
        filled.machines(deadline).start(List.of(node));
        awaitData(List.of(node));
        return true;
    }

    private boolean replace(int follower) throws IOException, InterruptedException {
        node = follower;
        store.beforeLoss(node);
        kill(new Fault.Kill(Target.node(node)));
        filled.wipe(node);
        if (!baseline()) {
            return false;
        }
        begin();
        store.replace(node, leader(), filled.machines(deadline), timeLeft());
        awaitData(List.of(node));
        store.promote(node, leader(), timeLeft());
        return true;
    }

    /**
     * No client writes between the backup and the loss, none reaches the empty cluster, and the later clients have keys
     * of their own. The history therefore holds no write that the restore was bound to lose.
     */
    private boolean restore() throws IOException, InterruptedException {
        if (!baseline()) {
            return false;
        }
        steps.readiness().stopClients();
        Path backup = Files.createTempFile("longhaul-backup-", "");
        backup.toFile().deleteOnExit();
        try {
            long begun = cluster.now();
            store.backup(leader(), backup, Duration.ofNanos(limit(filled.fill(), FASTEST, 0)));
            backupNanos = cluster.now() - begun;
            backupBytes = Files.size(backup);
            filled.refuseClients(true);
            kill(new Fault.KillAll());
            nodes().forEach(filled::wipe);
            laterClients = Optional.of(cluster.start(workload(name + "r-")));
            begin();
            store.restore(backup, filled.machines(deadline), timeLeft());
            filled.refuseClients(false);
        } finally {
            Files.deleteIfExists(backup);
        }
        awaitData(nodes());
        return true;
    }

    private void kill(Fault fault) throws IOException {
        if (!cluster.apply(fault).tookEffect()) {
            throw new IOException("the node to kill was not running");
        }
    }

    private boolean baseline() {
        boolean served = steps.warm(workload(name + "-"));
        cluster.advanceTo(cluster.now() + (served ? BASELINE : 0));
        return served;
    }

    private Workload workload(String prefix) {
        Workload usual = trials.workload();
        double rate = trials.settings().has(Settings.CLIENT_RATE)
                ? usual.rate()
                : Math.min(usual.rate(), FillChoices.CLIENT_RATE);
        return new Workload(usual.mix(), rate, usual.keys(), usual.distribution(), usual.valueBytes(),
                usual.opTimeout(), prefix);
    }

    private void begin() {
        filled.limitBandwidth(bandwidth);
        bytesBefore = bytes();
        steps.begin();
        from = steps.windowBegin();
        deadline = from + limit(filled.fill(), bandwidth, trials.leaderWait());
    }

    private void awaitData(List<Integer> receivers) throws IOException, InterruptedException {
        List<Integer> behind = new CatchUpWatch(cluster, store).await(receivers, deadline);
        if (!behind.isEmpty()) {
            throw new IOException("n" + behind.get(0) + " does not have the leader's data");
        }
    }

    private void awaitVoters() throws IOException {
        while (!cluster.notVotingYet().isEmpty()) {
            if (cluster.now() >= deadline) {
                throw new IOException("not every node has become a voter");
            }
            cluster.advanceTo(cluster.now() + POLL);
        }
    }

    /** @param reader the node whose copy is read if the whole cluster was restored */
    private TransferRecord conclude(boolean finished, int reader) throws InterruptedException {
        long until = cluster.now();
        steps.end();
        long bytes = bytesBefore < 0 ? -1 : bytes() - bytesBefore;
        filled.limitBandwidth(0);
        TransferRecord.Keys keys = new TransferRecord.Keys(filled.fill().keys(), 0, 0, 0, 0, store.readsOwnCopy());
        if (finished && steps.healing().heal()) {
            laterClients.ifPresentOrElse(clients -> steps.healing().live(Optional.of(clients)), steps.healing()::live);
            stopClients();
            keys = new Fill(cluster, filled).check(reader);
        }
        OptionalInt snapshots = node < 0 ? OptionalInt.empty() : snapshots(finished && kind == TrialKind.CATCH_UP);
        if (finished && kind == TrialKind.CATCH_UP
                && snapshots.orElse(bytes >= filled.fill().bytes() / 2 ? 1 : 0) < 1) {
            steps.outcome().invalid(TrialCause.OPERATION_FAILED,
                    Reason.own("n" + node + " caught up, but nothing shows that it received a snapshot. Check"
                            + " 'snapshots.catchUp' in the descriptor"));
        }
        return new TransferRecord(node, from, finished ? until : 0, until, bandwidth, bytes, snapshots.orElse(-1),
                backupBytes, backupNanos, keys);
    }

    /** The line that proves a snapshot may reach Longhaul after the node has caught up. */
    private OptionalInt snapshots(boolean expected) throws InterruptedException {
        long end = cluster.now() + (expected ? LOG_DELAY : 0);
        while (store.snapshotsInstalled(node).orElse(1) == 0 && cluster.now() < end) {
            cluster.advanceTo(cluster.now() + POLL);
        }
        return store.snapshotsInstalled(node);
    }

    private void stopClients() {
        steps.readiness().stopClients();
        laterClients.ifPresent(Load::stop);
    }

    private long bytes() {
        return node >= 0 ? filled.bytesTo(node) : nodes().stream().mapToLong(filled::bytesTo).sum();
    }

    private List<Integer> nodes() {
        return IntStream.range(0, cluster.world().nodes().size()).boxed().toList();
    }

    private int leader() throws IOException {
        cluster.await(cluster.now() + trials.leaderWait(), view -> view.leader() >= 0);
        return cluster.view().recognisedLeader().orElseThrow(() -> new IOException("the cluster has no leader"));
    }

    private Duration timeLeft() {
        return Duration.ofNanos(Math.max(Trials.SECOND, deadline - cluster.now()));
    }
}

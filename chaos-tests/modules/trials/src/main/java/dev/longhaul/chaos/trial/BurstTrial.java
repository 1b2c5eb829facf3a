package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.input.ObjectiveSettings;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.TrialType.Need;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Measurement.LoadStep;
import dev.longhaul.results.record.Measurement.Period;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Lets many clients read at once while the workload goes on, and measures when the product serves again afterward.
 *
 * @param sink takes the result
 * @param cpu the host's totals
 */
public record BurstTrial(Trials trials, String name, RunSink sink, Supplier<CpuTicks> cpu) implements Trial {
    private static final long LENGTH = 5 * Trials.SECOND;
    /** The writes a second of each site after the burst, and as many reads. */
    private static final double CHECK_RATE = 2;

    static final TrialType TYPE = new TrialType(TrialKind.BURST, Stage.BURST, Set.of(Need.CLIENTS),
            configuration -> configuration.system().isBuiltInRaft()
                    || configuration.config().values().isIn(Mode.SIMULATED) ? 0 : 1,
            _ -> Trials.OVERHEAD + 3 * LENGTH,
            request -> new BurstTrial(request.trials(), request.name(), request.sink(), CpuTicks::read));

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        // A cluster that hangs could no longer show whether it has kept the earlier trials' writes.
        ProbeWatch.readAllBack(cluster);
        TrialSteps steps = TrialSteps.start(cluster, trials);
        try {
            if (steps.warm(trials.workload().withKeyPrefix(name + "-"))) {
                measure(cluster, steps);
            }
            return steps.finish();
        } finally {
            steps.readiness().stopClients();
        }
    }

    /** The readers write their key once, when they start. So it is older than the burst, like a stored secret. */
    private void measure(Cluster cluster, TrialSteps steps) {
        try (Load reads = cluster.start(check(false))) {
            if (!cluster.await(cluster.now() + trials.leaderWait(), _ -> hasWritten(reads))) {
                steps.outcome().invalid(TrialCause.OPERATION_FAILED,
                        Reason.own("the key to read after the burst was not written"));
                return;
            }
            steps.begin();
            burst(cluster, steps, reads);
            steps.end();
        }
    }

    private static boolean hasWritten(Load load) {
        return load.report().clients().stream().anyMatch(client -> client.lastAcknowledgedWrite() >= 0);
    }

    private void burst(Cluster cluster, TrialSteps steps, Load reads) {
        long begun = cluster.now();
        BurstReaders readers = new BurstReaders(cluster,
                trials.settings().find(ObjectiveSettings.BURST).orElse(0L).intValue());
        Load workload = steps.readiness().clients();
        cluster.activity().awaits("the end of the burst");
        workload.alongside(readers::start);
        cluster.advanceTo(begun + LENGTH);
        workload.alongside((_, _) -> readers.stop());

        CpuTicks before = cpu.get();
        Period recovery = awaitService(cluster, reads);
        CpuTicks spent = cpu.get().since(before);
        sink.accept(new Measurement.Burst(begun, cluster.id(), name, readers.mostOpen(), readers.served(), recovery));
        if (recovery.nanos() > trials.rto() && spent.total() > 0 && spent.busy() > LoadStep.SATURATED) {
            steps.outcome().invalid(TrialCause.HOST_BUSY, Reason.own("the host's CPUs were saturated after the burst"));
            steps.outcome().retireCluster();
        } else if (recovery.open()) {
            steps.outcome().collapsed(Reason.own("it served nothing for " + TrialSteps.seconds(recovery.nanos())
                    + " after a burst of " + readers.mostOpen() + " readers"));
        }
    }

    /** The check has clients of its own, because the workload may be stuck in its queue. */
    private Period awaitService(Cluster cluster, Load reads) {
        long ended = cluster.now();
        long deadline = ended + trials.recoveryWait();
        cluster.activity().awaits("the service to return after the burst", deadline);
        try (Load writes = cluster.start(check(true))) {
            boolean serves = cluster.await(deadline,
                    _ -> writes.everyClientAcknowledgedSince(ended) && reads.everyClientAcknowledgedSince(ended));
            return new Period(cluster.now() - ended, !serves);
        }
    }

    private Workload check(boolean writes) {
        return new Workload(CHECK_RATE, writes ? 1 : 0, 0, writes ? 1000 : 1, 0, trials.workload().opTimeout(),
                name + (writes ? "-writes-" : "-reads-"));
    }
}

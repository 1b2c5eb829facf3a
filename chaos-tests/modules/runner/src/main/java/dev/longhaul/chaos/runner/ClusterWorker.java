package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.LateLinks;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scheduler.Skip;
import dev.longhaul.chaos.simulator.Violation;
import dev.longhaul.chaos.trial.ProbeWatch;
import dev.longhaul.links.LinkException;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.verdict.Goals;
import java.util.function.Consumer;

/**
 * Opens a cluster, runs trials on it, closes it, and decides who is to blame if it fails.
 *
 * @param hardEnd when the run aborts the trials that outlast its deadline, in nanoseconds since the run's origin
 */
record ClusterWorker(Backend backend, RunSystems systems, RunWriter writer, RunHeader header, TrialLog log,
        HostView host, long hardEnd) implements Consumer<ScheduledCluster> {
    @Override
    public void accept(ScheduledCluster scheduled) {
        try {
            run(scheduled);
        } catch (ClusterFailure | SystemFailure | EngineException | LinkException | IllegalStateException failure) {
            handle(scheduled, failure);
        }
    }

    private void run(ScheduledCluster scheduled) {
        Cell cell = scheduled.plan().cell();
        Streams random = new Streams(header.seed()).named(scheduled.topology().name())
                .named(cell.label() + (scheduled.number() == 1 ? "" : " cluster " + scheduled.number())
                        + Shard.of(header).map(shard -> " shard " + shard).orElse(""));
        ClusterRecorder recorder = new ClusterRecorder(writer, header);
        if (cell.own()) {
            recorder.confirm();
        }
        try (Cluster cluster = systems.open(cell, scheduled.topology(), random.named("cluster"), recorder,
                (fill, loading) -> log.loading(cell, fill, loading))) {
            try {
                TrialRunner runner = new TrialRunner(cluster, scheduled, random.named("trials"), recorder, log,
                        Goals.of(header.objectives()).revocation(), host, backend.remoteEngine().isPresent());
                runner.run();
                recorder.confirm();
                ProbeWatch.readAllBack(cluster);
                runner.reportFindings();
                runner.runDistances();
            } catch (Violation violation) {
                report(violation, scheduled, recorder, cluster.id());
            } catch (ClusterFailure | EngineException | LinkException | IllegalStateException failure) {
                // Unlike a wrong descriptor, these failures leave the earlier measurements valid.
                recorder.confirm();
                throw failure;
            } finally {
                scheduled.leave();
            }
        } catch (Violation whileOpening) {
            report(whileOpening, scheduled, recorder, "");
        } catch (RuntimeException failure) {
            recorder.failed(backend.now(), reason(failure).map(TrialLog::oneLine));
            throw failure;
        }
    }

    private void report(Violation violation, ScheduledCluster scheduled, ClusterRecorder recorder, String cluster) {
        recorder.accept(new RunEvent.InvariantBroken(backend.now(), cluster, "", violation.node(),
                violation.invariant(), violation.getMessage()));
        log.violated(scheduled, violation.getMessage());
    }

    /** A product that fails by itself would fail again, so only failures of the harness get a second cluster. */
    private void handle(ScheduledCluster scheduled, RuntimeException failure) {
        boolean ours = scheduled.plan().cell().own() || isHarnessFailure(failure);
        if (backend.now() >= hardEnd && !(failure instanceof DescriptorFailure)) {
            scheduled.end(Skip.ABORTED);
        } else if (failure.getCause() instanceof LateLinks && host.busy().getAsBoolean()) {
            scheduled.end(Skip.HOST_BUSY);
        } else if (!(ours || isHarnessFailure(failure.getCause())) || Thread.currentThread().isInterrupted()
                || !log.isWritable() || !log.retries(scheduled, reason(failure))) {
            if (ours) {
                log.failed(scheduled, reason(failure));
            } else {
                log.notMeasured(scheduled, reason(failure));
            }
        }
    }

    private static Reason reason(RuntimeException failure) {
        return failure instanceof LinkException
                ? new Reason(failure.getMessage(), "the emulated links failed")
                : Reason.of(failure);
    }

    static boolean isHarnessFailure(Throwable failure) {
        return failure instanceof EngineException || isLinkFailure(failure);
    }

    /** A failure that another thread has found arrives wrapped more than once. */
    private static boolean isLinkFailure(Throwable failure) {
        return failure != null && (failure instanceof LinkException || isLinkFailure(failure.getCause()));
    }
}

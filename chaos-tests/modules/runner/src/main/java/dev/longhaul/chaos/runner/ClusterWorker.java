package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.LateLinks;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.console.Skip;
import dev.longhaul.chaos.runner.host.CpuStarvation;
import dev.longhaul.chaos.simulator.Violation;
import dev.longhaul.chaos.trial.ProbeWatch;
import dev.longhaul.links.LinkException;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.verdict.Goals;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Opens a cluster for a slot, runs trials on it, closes it, and decides who is to blame if it fails.
 *
 * @param hardEnd when the run aborts the trials that outlast its deadline, in nanoseconds since the run's origin
 */
record ClusterWorker(Backend backend, RunSystems systems, RunWriter writer, RunHeader header, TrialLog log,
        Function<String, LongFunction<CpuStarvation.Totals>> cpu, BooleanSupplier hostIsBusy, long hardEnd)
        implements
            Consumer<Slot> {
    @Override
    public void accept(Slot slot) {
        try {
            run(slot);
        } catch (ClusterFailure | SystemFailure | EngineException | LinkException | IllegalStateException failure) {
            handle(slot, failure);
        }
    }

    private void run(Slot slot) {
        Backlog backlog = slot.backlog;
        Cell cell = backlog.plan().cell();
        Streams random = new Streams(header.seed()).named(backlog.topology().name())
                .named(cell.label() + (slot.number == 1 ? "" : " cluster " + slot.number)
                        + Shard.of(header).map(shard -> " shard " + shard).orElse(""));
        ClusterRecorder recorder = new ClusterRecorder(writer, header);
        if (cell.own()) {
            recorder.confirm();
        }
        try (Cluster cluster = systems.open(cell, backlog.topology(), random.named("cluster"), recorder,
                (fill, loading) -> log.loading(cell, fill, loading))) {
            try {
                // The load of a built-in node is mostly the start of its JVM, which is the harness's doing.
                TrialRunner runner = new TrialRunner(cluster, slot, random.named("trials"), recorder, log,
                        Goals.of(header.objectives()).revocation(), cpu.apply(cell.own() ? "" : cluster.id()),
                        backend.remoteEngine().isPresent());
                runner.run();
                recorder.confirm();
                ProbeWatch.readAllBack(cluster);
                log.print(cell, recorder.takeFindings());
                runner.runDistances();
            } catch (Violation violation) {
                report(violation, backlog, recorder, cluster.id());
            } catch (ClusterFailure | EngineException | LinkException | IllegalStateException failure) {
                // Unlike a wrong descriptor, these failures leave the earlier measurements valid.
                recorder.confirm();
                throw failure;
            }
        } catch (Violation whileOpening) {
            report(whileOpening, backlog, recorder, "");
        } catch (RuntimeException failure) {
            recorder.failed(backend.now(), TrialLog.oneLine(String.valueOf(failure.getMessage())));
            throw failure;
        }
    }

    private void report(Violation violation, Backlog backlog, ClusterRecorder recorder, String cluster) {
        recorder.accept(new RunEvent.InvariantBroken(backend.now(), cluster, "", violation.node(),
                violation.invariant(), violation.getMessage()));
        log.violated(backlog, violation.getMessage());
    }

    /** A product that fails by itself would fail again, so only failures of the harness get a second cluster. */
    private void handle(Slot slot, RuntimeException failure) {
        Backlog backlog = slot.backlog;
        boolean ours = backlog.plan().cell().own() || isHarnessFailure(failure);
        if (backend.now() >= hardEnd && !(failure instanceof DescriptorFailure)) {
            log.skip(backlog, Skip.ABORTED);
        } else if (failure.getCause() instanceof LateLinks && hostIsBusy.getAsBoolean()) {
            log.skip(backlog, Skip.HOST_BUSY);
        } else if (!(ours || isHarnessFailure(failure.getCause())) || Thread.currentThread().isInterrupted()
                || !log.isWritable() || !log.retries(backlog, failure.getMessage())) {
            if (ours) {
                log.failed(backlog, failure.getMessage());
            } else {
                log.notMeasured(backlog, failure.getMessage());
            }
        }
    }

    static boolean isHarnessFailure(Throwable failure) {
        return failure instanceof EngineException || isLinkFailure(failure);
    }

    /** A failure that another thread has found arrives wrapped more than once. */
    private static boolean isLinkFailure(Throwable failure) {
        return failure != null && (failure instanceof LinkException || isLinkFailure(failure.getCause()));
    }
}

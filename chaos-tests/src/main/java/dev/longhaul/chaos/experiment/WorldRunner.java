package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.LateLinks;
import dev.longhaul.chaos.engine.EngineException;
import dev.longhaul.chaos.experiment.WaitingCells.Due;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.simulation.invariant.Violation;
import dev.longhaul.chaos.system.DescriptorFailure;
import dev.longhaul.chaos.system.SystemFailure;
import dev.longhaul.links.LinkException;
import dev.longhaul.results.decision.Goals;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunWriter;
import java.util.Optional;

/** The thread of one world: runs its cells one after another, each on a cluster of its own, and then those that wait elsewhere. */
final class WorldRunner {
    private final Backend backend;
    private final RunSystems systems;
    private final WaitingCells waiting;
    private final int world;
    private final RunTime time;
    private final RunWriter writer;
    private final RunHeader header;
    private final TrialLog log;
    private boolean failed;

    /** @param world by which its cells wait */
    WorldRunner(Backend backend, RunSystems systems, WaitingCells waiting, int world, RunTime time, RunWriter writer,
            RunHeader header, TrialLog log) {
        this.backend = backend;
        this.systems = systems;
        this.waiting = waiting;
        this.world = world;
        this.time = time;
        this.writer = writer;
        this.header = header;
        this.log = log;
    }

    /** Whether the harness failed in any cell. */
    boolean failed() {
        return failed;
    }

    void run() {
        try {
            Optional<Due> next = next();
            while (next.isPresent()) {
                runOrLeaveOut(next.get());
                time.turns().pass();
                next = next();
            }
        } finally {
            time.turns().leave();
        }
    }

    private void runOrLeaveOut(Due next) {
        try {
            time.turns().take();
            obstacle(next).ifPresentOrElse(why -> log.ended(next.cell().cell(), why), () -> runOrTell(next));
            log.released(next.cell().cell());
        } finally {
            waiting.ended(next);
        }
    }

    private Optional<Due> next() {
        if (Thread.currentThread().isInterrupted() || waiting.none()) {
            return Optional.empty();
        }
        if (waiting.isCrowded()) {
            return awaitNext();
        }
        time.turns().take();
        return waiting.next(world, time.turns().scarce());
    }

    /** Without a turn, which the cell that is waited for may need. */
    private Optional<Due> awaitNext() {
        try {
            return waiting.awaitNext();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Why a cell is not begun. */
    private Optional<String> obstacle(Due next) {
        CellPlan cell = next.cell();
        if (!next.first() && cell.system().option().isPresent() && !time.has(backend.now(), next.least())) {
            return Optional.of("the time budget was too short for the first trials");
        }
        if (!time.begins(backend.now(), next.first() ? 0 : next.opening())) {
            return Optional.of(CellTrials.NO_TIME);
        }
        if (next.again() && !time.has(backend.now(), next.least())) {
            return Optional.of(CellTrials.NO_TIME);
        }
        return time.spoilt().covers(cell.cell().timeouts()) ? Optional.of(Spoilt.WHY) : Optional.empty();
    }

    private void runOrTell(Due next) {
        Cell cell = next.cell().cell();
        try {
            run(next);
        } catch (ClusterFailure | SystemFailure | EngineException | LinkException | IllegalStateException failure) {
            if (time.isOver(backend.now()) && !(failure instanceof DescriptorFailure)) {
                log.ended(cell, "the time budget ran out during a trial");
            } else if (failure.getCause() instanceof LateLinks && time.turns().isLate()) {
                time.spoilt().add(cell.timeouts());
                log.ended(cell, Spoilt.WHY);
            } else if (isOurs(cell, failure) && !Thread.currentThread().isInterrupted() && writer.failure().isEmpty()
                    && log.retries(cell, failure.getMessage())) {
                retry(next);
            } else if (cell.own() || isOfTheHarness(failure)) {
                failed = true;
                log.failed(cell, failure.getMessage());
            } else {
                log.notMeasured(cell, failure.getMessage());
            }
        }
    }

    /** A product that fails by itself would fail again; the engine and the proxies are part of the harness. */
    private static boolean isOurs(Cell cell, RuntimeException failure) {
        return cell.own() || isOfTheHarness(failure) || isOfTheHarness(failure.getCause());
    }

    private static boolean isOfTheHarness(Throwable failure) {
        return failure instanceof EngineException || failure instanceof LinkException;
    }

    private void retry(Due failedOnce) {
        Due retry = waiting.retry(failedOnce, log.toCome(failedOnce.cell().cell()));
        try {
            time.turns().take();
            runOrTell(retry);
        } finally {
            waiting.ended(retry);
        }
    }

    private void run(Due next) {
        CellPlan cell = next.cell();
        ClusterRecorder flight = new ClusterRecorder(writer, header);
        long opened = backend.now();
        Streams streams = next.random().named(cell.cell().label() + (next.again() ? " again" : ""));
        if (!cell.cell().own()) {
            flight.withhold();
        }
        try (Cluster cluster = systems.open(cell.cell(), next.world(), streams.named("cluster"), flight)) {
            try {
                CellTrials trials = new CellTrials(cluster, cell, streams.named("trials"),
                        waiting.begin(next, time, backend.now()), Goals.of(header.objectives()).revocation(), log,
                        flight);
                trials.run(opened);
                flight.release();
                boolean cutShort = time.deadline() != Long.MAX_VALUE && trials.endWhatIsVain();
                if (!cutShort || !waiting.goesOn(next, log.toCome(cell.cell()))) {
                    trials.end();
                }
            } catch (Violation broken) {
                violated(cell, flight, cluster.id(), broken);
            } catch (ClusterFailure | EngineException | LinkException | IllegalStateException failure) {
                // what was measured before stays
                flight.release();
                throw failure;
            }
        } catch (Violation whileItOpened) {
            violated(cell, flight, "", whileItOpened);
        }
    }

    private void violated(CellPlan cell, ClusterRecorder flight, String cluster, Violation broken) {
        flight.accept(new RunEvent.InvariantBroken(backend.now(), cluster, "", broken.node(), broken.invariant(),
                broken.getMessage()));
        log.violated(cell.cell(), broken.getMessage());
    }
}

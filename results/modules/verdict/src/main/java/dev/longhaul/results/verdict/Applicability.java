package dev.longhaul.results.verdict;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells from a run's plan alone whether it can measure an objective, so that the run can warn at its start. */
public final class Applicability {
    private final RunHeader run;

    public Applicability(RunHeader run) {
        this.run = run;
    }

    /** Returns whether Longhaul added this configuration only to show what the protections prevent. */
    public boolean isAddedControl(Cell cell) {
        return cell.protection().equals("none")
                && cells().anyMatch(other -> other.own() && !other.protection().equals("none"));
    }

    /** Returns whether the run has only the Operations or Throughput suite. */
    public boolean onlyMeasuresApplication() {
        List<TrialKind> kinds = run.cells().stream().flatMap(planned -> planned.trials().keySet().stream()).toList();
        return !kinds.isEmpty() && kinds.stream().allMatch(TrialKind::measuresApplication);
    }

    /** Returns whether this is the built-in node beside products. */
    boolean isReference(Cell cell) {
        return cell.yardstick() && cells().anyMatch(other -> !other.yardstick());
    }

    /** Returns whether an objective is about leaders, and so meant for the other systems of the run. */
    boolean isForOthers(Criterion objective, Cell cell) {
        return lacksLeader(objective, cell)
                && cells().anyMatch(other -> !lacksLeader(objective, other) && !isReference(other));
    }

    /** The leader polls of a Compose project show its elections, if it has any. */
    private boolean lacksLeader(Criterion objective, Cell cell) {
        return run.leaderless(cell) && !run.has(cell, SystemTrait.HIDDEN_ELECTIONS)
                && (objective == Criterion.SPURIOUS_ELECTIONS || objective == Criterion.TIME_TO_LEADER);
    }

    /** Returns why the run cannot measure an objective in a configuration. */
    public Optional<String> obstacle(Criterion objective, Cell cell) {
        if (lacksLeader(objective, cell)) {
            return Optional.of("the system has no leader");
        }
        Optional<String> missing = Optional.ofNullable(objective.needs).flatMap(needs -> needs(cell,
                needs.trials().or(kind -> needs == Criterion.Needs.FAILOVERS && kind == TrialKind.REGION_LOSS
                        && run.has(cell, SystemTrait.SERVICE_FAULTS)),
                needs.text()));
        return switch (objective) {
            case RTO -> missing.or(() -> idle(cell).filter(any -> !plans(cell, TrialKind.SCHEDULE)));
            case SPURIOUS_ELECTIONS -> missing.filter(any -> !isSimulatedToo(cell));
            case TIME_TO_FIRST_WRITE -> missing.or(() -> idle(cell));
            case WRITE_FACTOR ->
                run.has(cell, SystemTrait.HIDDEN_ELECTIONS) || run.existingCluster(cell)
                        ? Optional.of("Longhaul does not know the minimum write latency of this system")
                        : missing.filter(any -> cells().noneMatch(other -> other.world().equals(cell.world())
                                && other.system().equals(cell.system()) && plans(other, TrialKind.WRITES)));
            default -> missing;
        };
    }

    /** Returns whether only the brief fault-free periods of other suites can show spurious elections. */
    public boolean hasLittleSteadyState(Cell cell) {
        return obstacle(Criterion.SPURIOUS_ELECTIONS, cell).isEmpty() && !plans(cell, TrialKind.QUIET)
                && !isSimulatedToo(cell);
    }

    private boolean isSimulatedToo(Cell cell) {
        return cell.own() && isOn("twin", cell).orElse(false);
    }

    private Optional<String> idle(Cell cell) {
        return Optional.of("clients are idle during faults (-Dload=off)")
                .filter(any -> !isOn("load", cell).orElse(true));
    }

    private Optional<String> needs(Cell cell, Predicate<TrialKind> kinds, String what) {
        if (Stream.of(TrialKind.values()).filter(kinds).anyMatch(kind -> plans(cell, kind))) {
            return Optional.empty();
        }
        return planned(cell).flatMap(planned -> planned.leftOut().stream()).filter(left -> kinds.test(left.kind()))
                .map(RunHeader.LeftOut::why).findFirst().or(() -> Optional.of("it needs " + what));
    }

    boolean plans(Cell cell, TrialKind kind) {
        return planned(cell).anyMatch(planned -> planned.trials().containsKey(kind));
    }

    /** Returns whether a switch was on, if the run recorded it. */
    Optional<Boolean> isOn(String setting, Cell cell) {
        return run.system(cell).map(system -> system.trialSettings().get(setting))
                .or(() -> Optional.ofNullable(run.of(cell).settings().get(setting)))
                .map(text -> !text.matches("(?i)off|false|no|0"));
    }

    private Stream<RunHeader.PlannedCell> planned(Cell cell) {
        return run.cells().stream().filter(planned -> planned.cell().equals(cell));
    }

    private Stream<Cell> cells() {
        return run.cells().stream().map(RunHeader.PlannedCell::cell);
    }
}

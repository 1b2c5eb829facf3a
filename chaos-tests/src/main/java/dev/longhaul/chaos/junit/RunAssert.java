package dev.longhaul.chaos.junit;

import dev.longhaul.results.figure.run.Recovery;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.Availability;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.linearizability.ContradictionText;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractAssert;

/**
 * Assertions on the run of a test. Definitions are those of the report (docs/reference/output-files.md). None holds of nothing: where there was nothing
 * to examine, they fail and say so.
 */
public final class RunAssert extends AbstractAssert<RunAssert, TestRun> {
    private static final int MOST_LINES = 40;
    private static final String LINEARIZABLE = "histories are linearizable";
    private static final String ONE_LEADER = "at most one leader per term";
    private static final String LOST_WRITES = "no acknowledged write is lost";
    private static final String STALE_READS = "no stale read";

    RunAssert(TestRun run) {
        super(run, RunAssert.class);
    }

    /** All that the report checks holds, of whatever there was to examine. */
    public RunAssert isSafe() {
        isNotNull();
        List<CheckResult> examined = actual.analysis().safety().checks().stream().filter(check -> check.examined() > 0)
                .toList();
        if (examined.isEmpty()) {
            failWithMessage("%s", "Cannot verify that the run is safe: it has no operations or elections to check."
                    + " Run directory: "
                    + actual.directory());
        }
        examined.forEach(this::holds);
        return this;
    }

    /** An order of all operations on each key explains every answer; one that could not be found in time fails, too. */
    public RunAssert isLinearizable() {
        return holds(LINEARIZABLE);
    }

    /** Every acknowledged write was still there when its key was read last. */
    public RunAssert hasNoLostWrites() {
        return holds(LOST_WRITES);
    }

    /** No read through the log found less than was acknowledged before it began. */
    public RunAssert hasNoStaleReads() {
        return holds(STALE_READS);
    }

    /** At most one node was elected leader in each term. */
    public RunAssert hasNoTwoLeadersInOneTerm() {
        return holds(ONE_LEADER);
    }

    /** Times from a fault that took the leader away until there was another: kill, cut off, deaf, mute. */
    public TimesAssert timeToLeader() {
        isNotNull();
        return times("time to leader", Recovery::timeToLeader);
    }

    /** After the same faults, times until a write of the clients of this region was acknowledged that was meant to start after the fault. */
    public TimesAssert timeToFirstWrite(String region) {
        isNotNull();
        ClientRegions.demand(region, actual.clients());
        return times("time to first write from " + region,
                recovery -> recovery.firstWrite().getOrDefault(region, Sample.EMPTY));
    }

    /** Elections while no fault was in effect. */
    public ElectionsAssert elections() {
        isNotNull();
        return new ElectionsAssert(actual.cell().quiet(), actual.directory());
    }

    /** What the clients of a region met over all the time in which they worked. */
    public AvailabilityAssert availability(String region) {
        isNotNull();
        ClientRegions.demand(region, actual.clients());
        Proportion windows = Proportion.of(0, 0);
        Sample outages = Sample.EMPTY;
        for (Availability one : actual.availability()) {
            if (one.client().equals(region)) {
                windows = Proportion.of(windows.hits() + one.windows().hits(), windows.n() + one.windows().n());
                outages = outages.plus(one.outages());
            }
        }
        return new AvailabilityAssert(region, windows, outages, actual.directory());
    }

    private TimesAssert times(String of, Function<Recovery, Sample> figure) {
        Sample all = Sample.EMPTY;
        for (Recovery recovery : actual.cell().recoveries()) {
            all = recovery.kind() == TrialKind.COLD_START ? all : all.plus(figure.apply(recovery));
        }
        String reasons = actual.analysis().trials().stream().flatMap(trial -> missing(trial).stream()).distinct()
                .collect(Collectors.joining("; "));
        return new TimesAssert(of, all, reasons, actual.directory());
    }

    /** Why a trial may have no time, if there is a reason. */
    private static Optional<String> missing(TrialResult trial) {
        if (!trial.trial().valid()) {
            return Optional.of(trial.trial().reason());
        }
        long error = trial.error().ofElection();
        return error == 0 || trial.takeover().isEmpty()
                ? Optional.empty()
                : Optional.of("link delay, fault injection or host load limits the accuracy of a measurement to "
                        + Numbers.duration(error));
    }

    private RunAssert holds(String name) {
        isNotNull();
        holds(actual.analysis().safety().checks().stream().filter(one -> one.name().equals(name)).findFirst()
                .orElseThrow());
        return this;
    }

    private void holds(CheckResult check) {
        String directory = "Run directory: " + actual.directory();
        if (check.answer() == Answer.UNKNOWN) {
            String why = check.examined() == 0
                    ? "the run recorded nothing to check"
                    : check.undecided() + " of n = " + check.examined() + " cases could not be decided";
            failWith(Stream.of("Cannot verify '" + check.name() + "': " + why + ".", check.remark(), directory));
        }
        if (check.answer() == Answer.ILLEGAL) {
            int count = check.violations().size();
            List<String> evidence = evidence(check);
            failWith(Stream.concat(evidence.stream().limit(MOST_LINES), Stream.of(
                    evidence.size() > MOST_LINES ? "(" + (evidence.size() - MOST_LINES) + " more lines omitted)" : "",
                    "The check '" + check.name() + "' found " + count + (count == 1 ? " violation" : " violations")
                            + " (n = " + check.examined() + " examined).",
                    directory)));
        }
    }

    private List<String> evidence(CheckResult check) {
        if (!check.name().equals(LINEARIZABLE)) {
            return ViolationLines.of(check.violations());
        }
        return actual.analysis().safety().illegal().stream().flatMap(illegal -> {
            List<String> lines = ContradictionText.lines(illegal.contradiction(), true);
            return Stream.concat(Stream.of("Not linearizable: " + lines.get(0)),
                    lines.stream().skip(1).map(line -> "  " + line));
        }).toList();
    }

    private void failWith(Stream<String> lines) {
        failWithMessage("%s",
                lines.filter(line -> !line.isEmpty()).collect(Collectors.joining(System.lineSeparator())));
    }
}

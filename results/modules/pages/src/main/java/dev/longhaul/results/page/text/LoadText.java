package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement.Impact;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.Measurement.SustainedLoad.Attempt;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.TestedLoad;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says why a configuration's trials had less than the default load. */
public record LoadText(Facts facts, Cell cell) {
    private static final double SECOND = 1e9;

    private Stream<SustainedLoad> searches() {
        return facts.analysis.run().measurements().stream().filter(SustainedLoad.class::isInstance)
                .map(SustainedLoad.class::cast).filter(load -> load.cell().equals(cell));
    }

    /** Each shard of a run has a search of its own. */
    private Optional<SustainedLoad> lowest() {
        return searches().filter(load -> load.limit().isPresent())
                .min(Comparator.comparingDouble(load -> load.limit().orElseThrow().rate()));
    }

    /** Returns how many searches could have shown a limit of the product. */
    public long conclusive() {
        return searches().filter(load -> load.isSearch() && load.limit().filter(Attempt::doubtful).isEmpty()).count();
    }

    /** Returns the sentences about an overload, unless Longhaul's probes or its host are to blame. */
    public Optional<String> finding() {
        return growth().or(() -> lowest().filter(load -> !load.limit().orElseThrow().doubtful())
                .filter(load -> load.stated().stream().noneMatch(Attempt::sustained)).map(this::describe));
    }

    /** Returns the sentences about an overload or a lowered load. */
    public Optional<String> warning() {
        Optional<String> lowered = lowest().map(this::describe).or(() -> lowerLoad().map(load -> load + "."));
        return Stream.concat(growth().stream(), lowered.stream()).reduce((first, second) -> first + " " + second);
    }

    private Optional<String> growth() {
        return TestedLoad.queueGrew(facts.analysis.run(), cell).stream()
                .map(trial -> facts.kind(trial.kind(), cell)
                        + (facts.isForCommittee() ? "" : ", trial " + trial.trial()))
                .findFirst()
                .map(trial -> "The waits kept growing for as long as a fault lasted (" + trial + ").");
    }

    private Optional<String> lowerLoad() {
        return TestedLoad.belowStated(facts.analysis.run(), cell).map(load -> "The faults ran at "
                + Numbers.rough(load.rate()) + " requests a second instead of " + Numbers.count(load.stated()));
    }

    /** Counts the requests during the faults, because a run can lower its load. An application's are not recorded. */
    public OptionalDouble requestRate() {
        return facts.requestRates.computeIfAbsent(cell, _ -> countedRate());
    }

    private OptionalDouble countedRate() {
        Run run = facts.analysis.run();
        Map<String, Span> faults = Stream.concat(Failovers.FAULTS.stream(), Stream.of(TrialKind.ROLE_FAULT))
                .flatMap(kind -> facts.trials(cell, kind).stream()).map(TrialResult::trial)
                .filter(trial -> trial.phases().to() > trial.phases().from()).collect(Collectors.toMap(
                        TrialRecord::trial, trial -> new Span(trial.phases().from(), trial.phases().to()),
                        (first, same) -> first));
        long requests = Stream.concat(run.operations().stream(),
                run.probes().stream()
                        .filter(probe -> faults.containsKey(probe.trial())
                                && (probe.measuresService() || probe.kind() == Probe.Kind.LOAD_LOGIN))
                        .map(Probe::request))
                .filter(one -> faults.containsKey(one.trial()) && faults.get(one.trial()).contains(one.t())).count();
        return requests == 0 || facts.figures(cell).application().lines(Impact.class).findAny().isPresent()
                ? OptionalDouble.empty()
                : OptionalDouble.of(requests * SECOND / faults.values().stream().mapToLong(Span::length).sum());
    }

    private String describe(SustainedLoad load) {
        boolean passed = load.attempts().stream().anyMatch(Attempt::sustained);
        // Until one passes, later attempts may have failed only because of the first one's backlog.
        Attempt limit = passed ? load.limit().orElseThrow() : load.attempts().get(0);
        boolean hasStatedLoad = facts.header().objectives().containsKey(Criterion.LOAD.key());
        String trials = lowerLoad().map(lower -> lower + ", with")
                .orElse(hasStatedLoad
                        ? "The trials had the stated load with fewer probes, and"
                        : "The trials had a lower load, and");
        return (load.leader().isEmpty() ? "Only " : "With the leader in " + load.leader() + ", only ")
                + limit.served() + " of " + limit.sent() + " requests were served at "
                + Numbers.significant(limit.rate()) + " a second"
                + (limit.hostBusy() ? ", while the host's CPUs were saturated" : "")
                + (limit.clientLimited() ? ", while Longhaul's client lacked connections" : "")
                + (limit.lagging().isEmpty() ? "" : ". Requests from " + Words.list(limit.lagging()) + " fell behind")
                + (limit.growth() > 0 ? ", and their waits grew by " + Numbers.duration(limit.growth()) : "")
                + ". " + trials + " a resolution of "
                + Numbers.duration(Math.round(SECOND / load.probeRate())) + "."
                + (passed ? "" : " No load passed the check, so overload may still lengthen their downtime.");
    }
}

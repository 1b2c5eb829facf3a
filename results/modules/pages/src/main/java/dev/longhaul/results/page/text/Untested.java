package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.DiskFigures;
import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.SystemRecord.Feature;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Criterion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What a run says nothing about, so that nobody takes a missing figure for a good one. */
public final class Untested {
    private Untested() {
    }

    /** Lists what was not measured for at least one of these configurations. */
    public static String of(Facts facts, List<Assessment> all) {
        Map<String, Predicate<Assessment>> tested = new LinkedHashMap<>();
        if (ScenarioFigures.onlySchedules(facts.analysis.figures())) {
            tested.put("faults outside the schedule", any -> false);
        } else {
            for (TrialKind fault : Failovers.FAULTS) {
                Predicate<Assessment> valid = one -> !one.figures().writeDowntime(fault).isEmpty();
                Predicate<Assessment> discarded = one -> !one.figures().disruptions().discarded(fault).isEmpty();
                tested.put(Words.kind(fault, facts.header()), valid.or(discarded));
                tested.put(Words.kind(fault, facts.header()) + " in a valid trial", valid.or(discarded.negate()));
            }
            all.stream().flatMap(one -> untestedLinks(one).stream())
                    .forEach(cut -> tested.put(cut, one -> !untestedLinks(one).contains(cut)));
            tested.put("write latency", one -> facts.withLatency(one.figures()).get(Figures.WRITE_LATENCY).measured());
            tested.put("disk faults", ran(TrialKind.SCHEDULE)
                    .and(any -> !DiskFigures.of(facts.analysis.figures()).isEmpty()));
            tested.put("upgrades", one -> !one.figures().procedures().isEmpty());
        }
        // Without a partition, this needs no entry of its own.
        tested.put("split-brain", ran(TrialKind.CUT_OFF).negate()
                .or(one -> !one.figures().get(Figures.SPLIT_BRAIN).note().equals(Figures.NOT_TESTED)));
        tested.put("lost writes", has(Figures.LOST_WRITES));
        // A run that lacks old secrets has no logins either, which needs no entry of its own.
        Predicate<Assessment> old = one -> one.cell().yardstick()
                || one.figures().disruptions().probed().anyMatch(Downtime::updates);
        tested.put("old secrets", old);
        tested.put("logins", has(Figures.LOGIN_DOWNTIME).or(one -> one.cell().yardstick()).or(old.negate()));

        tested.put("deletes", one -> checkedDeletes(facts.analysis.run(), one.cell()));
        tested.put("revocation",
                one -> one.claims(Criterion.REVOCATION).stream().allMatch(claim -> claim.trials() > 0));
        tested.put("network silences",
                has(Figures.TOLERANCE).or(one -> facts.header().leaderless(one.cell())
                        && !facts.header().has(one.cell(), SystemTrait.HIDDEN_ELECTIONS)));
        tested.putAll(production(facts));
        List<String> gaps = new ArrayList<>();
        tested.forEach((name, test) -> {
            List<Assessment> lacking = all.stream().filter(test.negate()).toList();
            if (!lacking.isEmpty()) {
                String whom = lacking.size() == 1 && !lacking.get(0).cell().yardstick()
                        ? facts.name(lacking.get(0).cell())
                        : lacking.size() + " of " + all.size();
                gaps.add(name + (lacking.size() == all.size() ? "" : " (for " + whom + ")"));
            }
        });
        return gaps.isEmpty() ? "" : Words.sentence(Words.list(gaps)) + ".";
    }

    private static List<String> untestedLinks(Assessment one) {
        return LinkText.untested(one.figures().result().targets().covered());
    }

    private static boolean checkedDeletes(Run run, Cell cell) {
        Set<String> clusters = run.trials().stream().filter(trial -> trial.cell().equals(cell))
                .map(TrialRecord::cluster).collect(Collectors.toSet());
        return run.probes().stream().anyMatch(probe -> probe.kind() == Probe.Kind.DELETE
                && probe.result() == Probe.Result.OK && clusters.contains(probe.cluster()))
                || run.operations().stream().anyMatch(request -> request.op().equals("delete")
                        && request.outcome() == Operation.Outcome.OK && clusters.contains(request.cluster()));
    }

    /** Returns the tests of the conditions in which production differs from a run. */
    private static Map<String, Predicate<Assessment>> production(Facts facts) {
        Map<String, Predicate<Assessment>> tested = new LinkedHashMap<>();
        tested.put("TLS", lacks(facts, Feature.TLS).negate());
        tested.put("audit devices", lacks(facts, Feature.AUDIT_DEVICES).negate());
        // The operating system keeps a killed process's writes, even without fsync.
        tested.put("power loss", any -> facts.backend().existingCluster() || facts.backend().simulated());
        tested.put("peak load", ran(TrialKind.THROUGHPUT));
        tested.put("real data sizes",
                one -> facts.header().existingCluster(one.cell()) || !one.cell().fillLabel().isEmpty());
        tested.put(facts.backend().existingCluster() ? "remote clients" : "production hardware", any -> false);
        return tested;
    }

    private static Predicate<Assessment> lacks(Facts facts, Feature feature) {
        return one -> facts.header().system(one.cell()).filter(system -> system.disabled().contains(feature))
                .isPresent();
    }

    private static Predicate<Assessment> has(Figure figure) {
        return one -> one.figures().get(figure).measured();
    }

    private static Predicate<Assessment> ran(TrialKind kind) {
        return one -> Optional.ofNullable(one.figures().result().trials().get(kind)).filter(count -> count.valid() > 0)
                .isPresent();
    }
}

package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The findings of a run, each with its status since the baseline, followed by those that only the baseline has. */
public record FindingList(List<Entry> entries) {
    /** One or two clean trials are often chance: the same cluster may recover in 7 s or in 15 s. */
    private static final int MIN_RETESTS = 3;

    /** How a finding relates to the baseline. */
    public enum Status {
        /** There is no baseline. */
        OPEN,
        NEW,
        UNCHANGED,
        FIXED,
        NOT_RETESTED;

        /** Returns "not retested". */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /**
     * A finding and its status.
     *
     * @param retest why a finding that only the baseline has is fixed or not; otherwise empty
     */
    public record Entry(Finding finding, Status status, String retest) {}

    /** All that a later record needs from an earlier run. */
    public record Baseline(String run, String startedAt, List<Finding> findings) {
        public Baseline {
            findings = List.copyOf(findings);
        }

        /** @throws IOException if the directory holds no readable run with trials */
        public static Baseline read(Path directory) throws IOException {
            Facts facts = new Facts(Analysis.of(RunReader.read(directory)));
            if (facts.analysis.trials().isEmpty()) {
                throw new RunFormatException(directory + " has no trials. Use a run that measured something.");
            }
            return of(facts);
        }

        public static Baseline of(Facts facts) {
            return new Baseline(facts.header().id(), facts.header().startedAt(),
                    FindingList.of(facts.shared(), Optional.empty()).entries.stream().map(Entry::finding).toList());
        }

        /** Returns whether this run started before another. Swapped runs would show new findings as fixed. */
        public boolean precedes(RunHeader later) {
            try {
                return OffsetDateTime.parse(startedAt).isBefore(OffsetDateTime.parse(later.startedAt()));
            } catch (DateTimeParseException notATimestamp) {
                return !run.equals(later.id());
            }
        }
    }

    private record Checked(Subject subject, Check check) {}

    public FindingList {
        entries = List.copyOf(entries);
    }

    public static FindingList of(Facts facts, Optional<Baseline> baseline) {
        Map<String, List<Checked>> checks = new LinkedHashMap<>();
        List<Subject> subjects = Subject.of(facts);
        for (Function<Subject, List<Check>> part : List.<Function<Subject, List<Check>>>of(Checks::of,
                EvidenceGaps::of)) {
            subjects.forEach(subject -> part.apply(subject).forEach(check -> checks
                    .computeIfAbsent(subject.id(check), id -> new ArrayList<>()).add(new Checked(subject, check))));
        }
        Map<String, Finding> earlier = new LinkedHashMap<>();
        baseline.ifPresent(
                before -> before.findings.forEach(finding -> earlier.put(finding.id(), finding.withoutQuote())));
        List<Entry> entries = new ArrayList<>();
        checks.forEach((id, same) -> finding(id, same).ifPresent(finding -> entries.add(new Entry(finding,
                baseline.isEmpty() ? Status.OPEN : earlier.remove(id) == null ? Status.NEW : Status.UNCHANGED, ""))));
        earlier.forEach((id, finding) -> entries.add(retest(finding, checks.getOrDefault(id, List.of()))));
        return new FindingList(entries);
    }

    /** Configurations that differ only in timeouts or sysctls share a finding. It has the evidence of the first. */
    private static Optional<Finding> finding(String id, List<Checked> same) {
        List<Checked> found = same.stream().filter(one -> one.check.problem().isPresent()).toList();
        List<String> others = found.stream().skip(1).map(one -> one.subject.name()).toList();
        return found.stream().findFirst().map(first -> {
            Check.Problem problem = first.check.problem().orElseThrow();
            return new Finding(id, first.subject.name(), problem.title(),
                    problem.evidence() + (others.isEmpty() ? "" : " Also found in " + Words.list(others) + "."),
                    problem.remedy(), first.subject.conditions(), first.check.trials(), first.check.limit());
        });
    }

    private static Entry retest(Finding earlier, List<Checked> same) {
        List<Checked> tested = same.stream().filter(one -> one.check.trials() > 0).toList();
        return tested.stream().filter(one -> objection(earlier, one).isEmpty()).findFirst()
                .map(one -> new Entry(earlier, Status.FIXED, earlier.trials() == 0
                        ? "This run provides the missing evidence."
                        : "Not found in " + one.check.trials() + " trials of " + one.subject.name() + "."))
                .orElseGet(() -> new Entry(earlier, Status.NOT_RETESTED,
                        tested.isEmpty() ? "No trial of this run tested it." : objection(earlier, tested.get(0))));
    }

    /** Returns why a check without a problem does not show that a finding is fixed, or nothing if it does. */
    private static String objection(Finding earlier, Checked now) {
        if (!now.subject.conditions().equals(earlier.conditions())) {
            return "The baseline had other conditions: " + earlier.conditions() + ".";
        }
        if (now.check.worst() > earlier.limit()) {
            return "The objective was relaxed. This run’s " + Numbers.duration(now.check.worst())
                    + " still misses the baseline’s " + Numbers.duration(earlier.limit()) + ".";
        }
        int needed = Math.max(MIN_RETESTS, earlier.trials());
        return earlier.trials() == 0 || now.check.trials() >= needed
                ? ""
                : "Not found in " + Words.count(now.check.trials(), "trial", "trials") + ", but a retest needs "
                        + needed + ".";
    }

    public long count(Status status) {
        return entries.stream().filter(entry -> entry.status == status).count();
    }
}

package dev.longhaul.results.page.section;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.longhaul.results.figure.cause.Explanation;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.CureText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Cure;
import dev.longhaul.results.verdict.CureFinder;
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

    /**
     * All that a later run needs from an earlier one.
     *
     * @param candidates none if an earlier release stored the baseline
     */
    public record Baseline(String run, String startedAt, List<Finding> findings,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<EarlierCandidate> candidates) {
        public Baseline {
            findings = List.copyOf(findings);
            candidates = List.copyOf(candidates);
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
                    FindingList.of(facts.shared(), Optional.empty()).entries.stream().map(Entry::finding).toList(),
                    Subject.of(facts.shared()).stream().map(EarlierCandidate::of).toList());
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

    record Checked(Subject subject, Check check) {}

    public FindingList {
        entries = List.copyOf(entries);
    }

    public static FindingList of(Facts facts, Optional<Baseline> baseline) {
        Map<String, List<Checked>> checks = new LinkedHashMap<>();
        // A retest with -Dadd keeps the trials from before the cure, whose findings are those of the baseline.
        List<Subject> subjects = Subject.of(facts).stream()
                .filter(one -> baseline.isEmpty() || !EarlierVariant.isFormerCandidate(one.cell().system())).toList();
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
        Retests retests = new Retests(baseline.map(Baseline::candidates).orElse(List.of()),
                BeforeAfter.of(facts, baseline));
        earlier.forEach((id, finding) -> entries.add(retests.judge(finding, checks.getOrDefault(id, List.of()))));
        return new FindingList(entries);
    }

    /** Configurations that differ only in timeouts or sysctls share a finding. It has the evidence of the first. */
    private static Optional<Finding> finding(String id, List<Checked> same) {
        List<Checked> found = same.stream().filter(one -> one.check.problem().isPresent()).toList();
        List<String> others = found.stream().skip(1).map(one -> one.subject.name()).toList();
        return found.stream().findFirst().map(first -> {
            Check.Problem problem = first.check.problem().orElseThrow();
            boolean needsCure = problem.remedy().isEmpty();
            Cure cure = needsCure ? cure(first) : Cure.UNKNOWN;
            return new Finding(id, first.subject.name(), problem.title(),
                    problem.evidence() + (others.isEmpty() ? "" : " Also found in " + Words.list(others) + "."),
                    needsCure ? CureText.whole(cure) : problem.remedy(), first.subject.conditions(),
                    first.check.trials(), first.check.limit(), first.check.cause(),
                    first.check.cause().map(_ -> Prescription.of(first.subject, cure)));
        });
    }

    /** One kind of trial can miss the RTO at several targets, each for a cause of its own. */
    private static Cure cure(Checked found) {
        Assessment candidate = found.subject.assessment();
        List<Explanation> outages = new ArrayList<>(found.check.cause().stream().toList());
        if (!outages.isEmpty() && found.check.limit() > 0) {
            TrialKind kind = outages.getFirst().kind();
            candidate.explainMisses().stream().filter(miss -> miss.kind() == kind).forEach(outages::add);
        }
        return CureFinder.of(found.subject.facts().analysis.run(), candidate, outages);
    }

    public long count(Status status) {
        return entries.stream().filter(entry -> entry.status == status).count();
    }
}

package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.Lost;
import dev.longhaul.results.figure.RegionAway;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.BeforeAfter;
import dev.longhaul.results.page.section.Finding;
import dev.longhaul.results.page.section.FindingList;
import dev.longhaul.results.page.section.Prescription;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.section.Subject;
import dev.longhaul.results.page.text.CauseText;
import dev.longhaul.results.page.text.CoverageText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.HarnessNotes;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.RunNotes;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Confidence.Claim;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import dev.longhaul.results.verdict.Goals;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The record of a resilience test: {@code record.html}. */
public final class RecordPage {
    /** The id of the short record on the decision page. */
    static final String ID = "record";
    /** With fewer requests, a period has no median and no error rate. */
    private static final int MIN_REQUESTS = 10;

    private final Facts facts;
    private final RecordInputs inputs;
    private final List<Subject> subjects;
    private final FindingList findings;
    private final Map<Cell, RegionAway> away;

    public RecordPage(Facts whole, RecordInputs inputs) {
        facts = whole.shared();
        this.inputs = inputs;
        subjects = Subject.of(facts);
        findings = FindingList.of(facts, inputs.baseline());
        away = RegionAway.of(facts.analysis.figures());
    }

    /** Returns the record as a page of its own. */
    public Document document() {
        Document page = new Document("Longhaul · " + RunNotes.date(facts.header()),
                "Resilience test record " + facts.header().id());
        write(page.top());
        return page;
    }

    /** Returns the text of {@code findings.json}. */
    public String json() {
        return inputs.json(facts.header(), findings);
    }

    private void write(Section section) {
        RecordScope scope = new RecordScope(facts, inputs);
        Map<String, String> summary = scope.identity();
        summary.put("Result", subjects.stream()
                .map(one -> one.name() + ": " + one.assessment().status().label().toLowerCase(Locale.ROOT)
                        + (facts.evaluation().wasStopped(one.cell()) ? " (testing stopped)" : ""))
                .collect(Collectors.joining("; ")));
        if (!facts.evaluation().unmet().isEmpty()) {
            summary.put("Objectives not met", facts.evaluation().unmet().stream()
                    .map(one -> ObjectiveText.sentence(facts.header(), one)).collect(Collectors.joining(" ")));
        }
        summary.put("Open findings",
                Numbers.count(findings.entries().size() - findings.count(FindingList.Status.FIXED)));
        section.facts(summary);
        HarnessNotes.title(facts.header()).ifPresent(failure -> section.error(Prose.of(failure)));
        RunNotes.addWarnings(section, facts);
        section.note("This record reports measurements. It claims no compliance with any standard or regulation.");
        scope.tested(section.heading("1. What was tested"));
        scope.evidence(section.heading("2. Kind of evidence"));
        objectives(section.heading("3. Objectives and results"));
        regionAway(section.heading("4. Service while a region is away"));
        findings(section.heading("5. Findings"));
        section.heading("6. Signatures").grid(signatures());
    }

    static Grid signatures() {
        Grid signatures = Grid.plain("Role", "Name", "Date", "Signature").styled("signatures");
        Stream.of("Tested by", "Reviewed by", "Approved by")
                .forEach(role -> signatures.row(Stream.of(role, "", "", "").map(Value::of).toList()));
        return signatures;
    }

    private void objectives(Section section) {
        Goals goals = Goals.of(facts.header().objectives());
        List<Criterion> used = subjects.stream().flatMap(one -> one.assessment().evaluation().objectives().stream())
                .map(CriterionResult::criterion).filter(one -> one.role() == Criterion.Role.SERVICE_OBJECTIVE)
                .distinct().toList();
        section.text(used.isEmpty()
                ? ""
                : used.stream().map(one -> definition(one, goals)).collect(Collectors.joining(" "))
                        + " An objective is confirmed if the trials show, at 95% confidence, that the system meets "
                        + "the objective at least 95% of the time.");
        for (Subject subject : subjects) {
            Grid grid = Grid.plain(subject.name() + ": " + subject.assessment().status().text(), "Result",
                    "Worst case", "Confidence (95%)").styled("objectives");
            for (CriterionResult objective : subject.assessment().evaluation().objectives()) {
                objective.claims().forEach(claim -> grid.row(List.of(Value.of(subject.objective(claim)),
                        result(claim), worst(subject.assessment(), claim), confidence(claim))));
                if (objective.claims().isEmpty()
                        || objective.outcome() == Outcome.UNDECIDED && !objective.obstacle().isEmpty()) {
                    grid.row(List.of(Value.of(Words.sentence(ObjectiveText.name(objective))),
                            Value.of(Words.sentence(ObjectiveText.outcome(objective.outcome())))
                                    .status(ObjectiveText.symbol(objective.outcome())),
                            Value.of(Words.sentence(ObjectiveText.evidence(facts.header(), subject.cell(), objective))),
                            Value.of("–")));
                }
            }
            section.grid(grid);
            CoverageText.stopped(facts, subject.cell()).ifPresent(section::note);
        }
        if (ScenarioFigures.onlySchedules(facts.analysis.figures())) {
            section.note("All faults of this run count under “schedule”. The other RTO rows need trials of a single "
                    + "fault, outside a schedule.");
        }
        if (subjects.size() < facts.evaluation().assessments().size()) {
            section.note("The built-in node ran only as a reference, so this record does not assess it.");
        }
    }

    private static String definition(Criterion objective, Goals goals) {
        return switch (objective) {
            case RTO -> "After a fault, the system must serve clients again within "
                    + Numbers.duration(goals.service()) + " (RTO).";
            case RPO -> goals.loss() == 0
                    ? "No acknowledged write may be lost (RPO)."
                    : "Lost writes may be at most " + Numbers.duration(goals.loss()) + " old (RPO).";
            default -> "A revocation must take effect in every region within " + Numbers.duration(goals.revocation())
                    + ".";
        };
    }

    private static Value result(Claim claim) {
        String trials = " of " + Words.count(claim.trials(), "trial", "trials");
        return Value.of(switch (claim.outcome()) {
            case MISSED -> "Missed in " + claim.misses() + trials;
            case UNDECIDED -> "Undecided in " + claim.undecided() + trials;
            case MET, CONFIRMED -> "Met in " + (claim.trials() - claim.undecided()) + trials;
            default -> "Not tested";
        }).status(ObjectiveText.symbol(claim.outcome()));
    }

    private static Value worst(Assessment product, Claim claim) {
        Lost lost = product.figures().clients().lost();
        return Value.of(claim.trials() == 0 ? "–" : switch (claim.objective()) {
            case RPO -> Words.count(lost.writes(), "write", "writes") + " lost"
                    + (lost.writes() == 0 ? "" : ", up to " + Numbers.duration(lost.reach()) + " old")
                    + (lost.coverage().unchecked() > 0
                            ? ", " + Numbers.count(lost.coverage().unchecked()) + " unchecked"
                            : "")
                    + (lost.coverage().lowerBound() ? " (lower bound)" : "");
            default -> claim.observed().longest() == 0 ? "0 s" : Words.longest(claim.observed());
        });
    }

    private static Value confidence(Claim claim) {
        String bound = "up to " + Numbers.percent(claim.upperBound()).replace("> 99.9", "100") + " may miss";
        return Value.of(claim.trials() == 0 ? "–" : switch (claim.status()) {
            case MET -> "Confirmed: " + bound;
            case OPEN -> "Not confirmed: " + bound;
            case MISSED -> "Disproved: miss rate above 5%";
        });
    }

    private void regionAway(Section section) {
        List<Subject> measured = subjects.stream().filter(subject -> away.get(subject.cell()).trials() > 0).toList();
        if (!measured.isEmpty()) {
            section.text("The figures cover the clients in the surviving regions. “During the failover” runs from the "
                    + "fault until a write has succeeded in every surviving region, and includes each client’s first "
                    + "request after the fault. “Before the fault” covers the time "
                    + "before each fault, plus the trials that had no fault. The figures for “Before the fault” are "
                    + "not limited to one leader region. Latency covers successful requests only, and includes the "
                    + "time spent on retries. A p99 needs at least "
                    + Sample.MIN_FOR_P99 + " requests; with fewer, the table shows the maximum latency instead. An "
                    + "error is a request that was refused or timed out. The test’s own load can cause errors even "
                    + "without a fault.");
        }
        for (Subject subject : measured) {
            RegionAway figures = away.get(subject.cell());
            section.grid(Grid.plain(subject.name() + ": " + Words.count(figures.trials(), "trial", "trials"),
                    "Writes", "Reads", "Error rate").styled("periods")
                    .row(period(Value.of("Before the fault"), figures.before()))
                    .row(period(Value.of("During the failover").note(figures.unresumed() == 0
                            ? ""
                            : "lasted until the region returned in " + figures.unresumed() + " of "
                                    + Words.count(figures.trials(), "trial", "trials")),
                            figures.failover()))
                    .row(period(Value.of("After the failover"), figures.after())));
        }
        List<String> others = subjects.stream().filter(one -> !measured.contains(one)).map(Subject::name).toList();
        section.text(others.isEmpty()
                ? ""
                : "Not measured for " + (measured.isEmpty() && others.size() > 1 ? "any system" : Words.list(others))
                        + ": no valid region-loss trial had clients outside the lost region.");
    }

    private static List<Value> period(Value name, RegionAway.Period period) {
        return List.of(name, latency(period.writes()), latency(period.reads()), period.requests() < MIN_REQUESTS
                ? tooFew(period.requests())
                : Value.of(Numbers.percent((double) period.failed() / period.requests()))
                        .note(Numbers.count(period.failed()) + " of " + Numbers.count(period.requests())
                                + " requests"));
    }

    private static Value latency(Sample sample) {
        return sample.n() < MIN_REQUESTS
                ? tooFew(sample.n())
                : Value.of("median " + Words.middle(sample) + sample.p99()
                        .map(p99 -> ", p99 " + Numbers.duration(p99.value())).orElse(", max " + Words.longest(sample)))
                        .note("n = " + Numbers.count(sample.n()));
    }

    private static Value tooFew(int n) {
        return Value.missing("not measured").note("n = " + n);
    }

    private void findings(Section section) {
        if (findings.entries().isEmpty()) {
            section.text(subjects.isEmpty() ? "The run assessed no system." : "The trials produced no findings.");
        } else if (inputs.baseline().isPresent()) {
            section.text("Since the baseline: " + Stream.of(FindingList.Status.values())
                    .filter(status -> status != FindingList.Status.OPEN)
                    .map(status -> findings.count(status) + " " + status.label()).collect(Collectors.joining(", "))
                    + ". A finding is new if the baseline did not have it, even if the baseline did not test for it. "
                    + "A finding is fixed only if a retest under the same conditions no longer shows it. The retest "
                    + "needs at least three trials of each missed fault, and no fewer than the baseline had.");
        }
        BeforeAfter.grid(facts, inputs).ifPresent(section::grid);
        Grid grid = Grid.plain("Finding", "Evidence", "Cure", "Owner", "Due date").styled("findings");
        for (FindingList.Entry entry : findings.entries()) {
            Finding finding = entry.finding();
            boolean fixed = entry.status() == FindingList.Status.FIXED;
            String status = entry.status() == FindingList.Status.OPEN
                    ? ""
                    : "[" + Words.sentence(entry.status().label()) + "] ";
            grid.row(List.of(Value.of(status + finding.title()).note(finding.product()).note(finding.id()),
                    entry.retest().isEmpty()
                            ? Value.of(finding.evidence()).note(finding.cause().map(CauseText::sentences).orElse(""))
                            : Value.of(entry.retest()).note("Baseline: " + finding.evidence()),
                    Value.of(fixed ? "–" : finding.remedy()), Value.of(""), Value.of("")));
        }
        section.grid(grid);
        retest(section);
    }

    /** A table's cell cannot hold lines to copy. */
    private void retest(Section section) {
        List<Prescription> cures = findings.entries().stream().filter(entry -> entry.retest().isEmpty())
                .flatMap(entry -> entry.finding().cure().stream()).toList();
        List<String> entries = cures.stream().map(Prescription::study).filter(lines -> !lines.isEmpty()).distinct()
                .toList();
        if (!entries.isEmpty()) {
            section.text("To apply the cures, replace these entries under “candidates” in the study:")
                    .code(String.join("\n", entries));
        }
        cures.stream().map(Prescription::retest).filter(command -> !command.isEmpty()).findFirst().ifPresent(
                command -> section.text("After the change, this runs the missed faults first:").code(command));
    }
}

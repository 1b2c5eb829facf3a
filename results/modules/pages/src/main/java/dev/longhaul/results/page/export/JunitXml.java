package dev.longhaul.results.page.export;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.page.chart.Svg;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.EndingText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.RpoText;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.page.text.UnfinishedRun;
import dev.longhaul.results.page.text.VerdictWords;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Evaluation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code junit.xml}: one test case for each suite and configuration, and one for each service objective and safety
 * check. A violation, a product's Fail or a missed enforced objective is a failure. Whatever gives the run exit code 2
 * or 4 is an error. A case without a valid trial is skipped.
 */
public final class JunitXml {
    private static final String OBJECTIVES = "Objectives";
    private static final String RUN = "Run";

    private record Case(String suite, String name, double seconds, String tag, String message, String output) {
        Case(String suite, String name, double seconds, String tag, String message) {
            this(suite, name, seconds, tag, message, "");
        }

        Case with(Evaluation verdict) {
            return new Case(suite, name, seconds, tag, message, "Verdict: " + verdict.status().label()
                    + VerdictWords.condition(verdict)
                            .filter(any -> suite.equals(JunitXml.suite(Criterion.SPURIOUS_ELECTIONS)))
                            .map(text -> ". " + Words.sentence(text) + ".").orElse(""));
        }
    }

    private JunitXml() {
    }

    public static String of(Facts facts) {
        Map<String, List<Case>> suites = new LinkedHashMap<>();
        for (CellResult cell : facts.analysis.cells()) {
            Map<String, List<TrialResult>> trials = new LinkedHashMap<>();
            facts.analysis.trials().stream().filter(t -> t.trial().cell().equals(cell.cell()))
                    .forEach(t -> t.trial().suites()
                            .forEach(suite -> trials.computeIfAbsent(suite, s -> new ArrayList<>()).add(t)));
            Stream.concat(trials.entrySet().stream().map(own -> test(facts, own.getKey(), cell, own.getValue())),
                    Stream.concat(otherObjectives(facts, cell, trials.keySet()), requirement(facts, cell).stream()))
                    .forEach(one -> suites.computeIfAbsent(one.suite, s -> new ArrayList<>())
                            .add(one.with(facts.evaluation(cell))));
        }
        List<Case> checks = new ArrayList<>();
        facts.analysis.safety().checks().forEach(check -> checks.add(check(check, facts)));
        suites.computeIfAbsent("Safety", s -> new ArrayList<>()).addAll(checks);
        List<Case> errors = runErrors(facts, suites.values().stream().flatMap(List::stream).toList());
        if (!errors.isEmpty()) {
            suites.put(RUN, errors);
        }
        StringBuilder out = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
        List<Case> all = suites.values().stream().flatMap(List::stream).toList();
        out.append("<testsuites").append(attribute("name", "longhaul")).append(totals(all, "failures", "errors"))
                .append(">\n");
        suites.forEach((name, cases) -> {
            out.append("  <testsuite").append(attribute("name", name))
                    .append(totals(cases, "failures", "errors", "skipped")).append(">\n");
            cases.forEach(c -> out.append(write(c)));
            out.append("  </testsuite>\n");
        });
        return out.append("</testsuites>\n").toString();
    }

    private static Case test(Facts facts, String suite, CellResult cell, List<TrialResult> trials) {
        double seconds = trials.stream().mapToDouble(t -> Math.max(0, t.trial().phases().end() - t.trial().t()) / 1e9)
                .sum();
        String name = cell.cell().label();
        List<String> names = trials.stream().map(t -> t.trial().trial()).toList();
        List<Violation> violations = facts.analysis.safety().violations().stream()
                .filter(v -> names.contains(v.trial())).toList();
        if (!violations.isEmpty()) {
            return new Case(suite, name, seconds, "failure",
                    violations(violations));
        }
        List<CriterionResult> objectives = facts.evaluation(cell).objectives().stream()
                .filter(one -> suite.equals(suite(one.criterion()))).toList();
        String missed = messages(facts, cell, objectives.stream().filter(CriterionResult::failsRun));
        if (!missed.isEmpty()) {
            return new Case(suite, name, seconds, "failure", missed);
        }
        if (trials.stream().anyMatch(t -> t.trial().outcome() == TrialRecord.Outcome.HARNESS_FAILED)) {
            String why = trials.stream().filter(t -> t.trial().outcome() == TrialRecord.Outcome.HARNESS_FAILED)
                    .findFirst().map(t -> t.trial().reason()).orElse("");
            return new Case(suite, name, seconds, "error", "Harness failure: " + why);
        }
        String open = messages(facts, cell, objectives.stream().filter(CriterionResult::leavesRunOpen));
        if (!open.isEmpty()) {
            return new Case(suite, name, seconds, "error", open);
        }
        if (trials.stream().anyMatch(t -> t.trial().kind() == TrialKind.SCHEDULE)
                && !facts.evaluation(cell).result(Criterion.SCHEDULES).orElseThrow().met()) {
            return new Case(suite, name, seconds,
                    facts.evaluation(cell).result(Criterion.SCHEDULES).orElseThrow().failsRun() ? "failure" : "error",
                    "A schedule did not run as planned, or the cluster did not recover from it");
        }
        boolean none = trials.stream().noneMatch(t -> t.trial().valid() && !unmeasured(t.trial()));
        String skipped = none
                ? "No valid trial produced a measurement: " + trials.get(0).trial().reason()
                : open(facts, suite, cell);
        return new Case(suite, name, seconds, skipped.isEmpty() ? "" : "skipped", skipped);
    }

    /** Returns why a test case cannot be said to have passed, or nothing if it has. */
    private static String open(Facts facts, String suite, CellResult cell) {
        boolean measured = switch (suite) {
            case "TimeToLeader" -> cell.recoveries().stream().anyMatch(r -> !r.timeToLeader().isEmpty())
                    || cell.trials().values().stream().anyMatch(t -> t.failedToStart() > 0)
                    || cell.leaderless() && cell.recoveries().stream().anyMatch(r -> !r.firstWrite().isEmpty());
            case "ElectionFrequency" -> cell.quiet().nanos() > 0;
            default -> true;
        };
        if (!measured) {
            return "No trial was timed precisely enough to count"
                    + (facts.analysis.figures().machine().busy() ? ", because the host was busy" : "");
        }
        return messages(facts, cell, facts.evaluation(cell).objectives().stream().filter(one -> one.limit().chosen()
                && one.outcome() == CriterionResult.Outcome.CONDITIONAL && suite.equals(suite(one.criterion()))));
    }

    /** Returns a case for each objective that no suite's case covers. Only one that is met passes. */
    private static Stream<Case> otherObjectives(Facts facts, CellResult cell, Set<String> suites) {
        return facts.evaluation(cell).objectives().stream()
                .filter(one -> !suites.contains(suite(one.criterion()))
                        && (one.limit().chosen() || !one.claims().isEmpty()))
                .map(one -> new Case(OBJECTIVES, cell.cell().label() + ": " + one.criterion().key(), 0,
                        one.failsRun() ? "failure" : one.leavesRunOpen() ? "error" : one.met() ? "" : "skipped",
                        messages(facts, cell, Stream.of(one)) + (one.limit().enforced() ? "" : " Not enforced.")));
    }

    /** Returns a case for a product that does not work, and for any other requirement that decides the exit code. */
    private static Optional<Case> requirement(Facts facts, CellResult cell) {
        Evaluation evaluation = facts.evaluation(cell);
        return evaluation.results().stream().filter(one -> one.criterion().role() == Criterion.Role.REQUIREMENT)
                .filter(one -> one.failsRun() || one.leavesRunOpen() || one.missed() && !cell.cell().own())
                .min(Comparator.comparing(CriterionResult::open))
                .map(one -> new Case(OBJECTIVES, cell.cell().label() + ": " + one.criterion().key(), 0,
                        one.missed() ? "failure" : "error", one.criterion() == Criterion.RECOVERS
                                ? new TimelineText(facts, cell.cell()).unrecovered().orElseThrow()
                                : Words.sentence(VerdictWords.evidence(evaluation, one)) + "."));
    }

    private static String messages(Facts facts, CellResult cell, Stream<CriterionResult> objectives) {
        return objectives
                .map(one -> "Objective " + ObjectiveText.outcome(one.outcome()) + ": " + ObjectiveText.name(one)
                        + ". Result: " + ObjectiveText.evidence(facts.header(), cell.cell(), one) + ".")
                .collect(Collectors.joining(" "));
    }

    private static String violations(List<Violation> all) {
        return (all.size() == 1 ? "Safety violation: " : all.size() + " safety violations. The first: ")
                + all.get(0).detail() + RpoText.objection(all).map(why -> "; " + why).orElse("");
    }

    /** Returns whether a write latency trial never began, because the leader could not be moved to its region. */
    private static boolean unmeasured(TrialRecord trial) {
        return trial.kind() == TrialKind.WRITES && trial.outcome() == TrialRecord.Outcome.OK
                && trial.phases().from() == 0;
    }

    /** Returns the errors that concern the whole run, and its exit code if no other case explains that. */
    private static List<Case> runErrors(Facts facts, List<Case> others) {
        List<Case> errors = facts.evaluation().unmeasuredTopologies().stream()
                .map(name -> new Case(RUN, name, 0, "error",
                        "Not measured: " + name + ". Required trials were skipped or discarded."))
                .toList();
        boolean explained = !errors.isEmpty() || others.stream().anyMatch(one -> one.tag.equals("error"));
        Optional<String> reason = switch (facts.evaluation().ending().cause()) {
            case SUCCESS -> Optional.empty();
            case HARNESS_FAILURE -> Optional.of("The run ended with exit code 4. "
                    + HarnessFailure.summary(facts.header()).orElse("The harness failed."));
            case SAFETY_VIOLATION, FAILED, MISSED_OBJECTIVE, UNFINISHED -> UnfinishedRun.status(facts.header());
            case MISSING_SHARD, GIVEN_UP, UNMEASURED_TOPOLOGY, OPEN_CRITERION, OPEN_SCHEDULE, MISSING_TRIAL,
                    OPEN_SAFETY_CHECK ->
                EndingText.of(facts).filter(any -> !explained);
        };
        return Stream.concat(reason.map(text -> new Case(RUN, "exit code", 0, "error", text)).stream(),
                errors.stream()).toList();
    }

    private static Case check(CheckResult check, Facts facts) {
        Safety all = facts.analysis.safety();
        // A check with nothing to examine matters only if no other check explains the open answer.
        boolean leavesRunOpen = facts.evaluation().isSafetyInconclusive() && (check.examined() > 0 || all.checks()
                .stream().noneMatch(other -> other.answer() == CheckResult.Answer.UNKNOWN && other.examined() > 0));
        return switch (check.answer()) {
            case OK -> new Case("Safety", check.name(), 0, "", "");
            case ALLOWED -> new Case("Safety", check.name(), 0, "skipped",
                    "Not required: the RPO allows what the check found (n = " + check.violations().size() + ")");
            case UNKNOWN -> new Case("Safety", check.name(), 0, leavesRunOpen ? "error" : "skipped",
                    "The check is inconclusive" + (check.remark().isEmpty() ? "" : ": " + check.remark()));
            case ILLEGAL -> new Case("Safety", check.name(), 0, "failure",
                    violations(check.violations().stream().filter(one -> !one.allowed()).toList()));
        };
    }

    /** The suite whose test case an objective belongs to. */
    private static String suite(Criterion objective) {
        return switch (objective) {
            case SPURIOUS_ELECTIONS -> "ElectionFrequency";
            case TIME_TO_LEADER, TIME_TO_FIRST_WRITE -> "TimeToLeader";
            case WRITE_FACTOR -> "WriteLatency";
            default -> OBJECTIVES;
        };
    }

    /** The schema junit-10.xsd allows no count of skipped tests on the root element. */
    private static String totals(List<Case> cases, String... counts) {
        StringBuilder out = new StringBuilder(attribute("tests", Integer.toString(cases.size())));
        for (String count : counts) {
            String tag = count.replaceFirst("s$", "");
            out.append(attribute(count, Long.toString(cases.stream().filter(c -> c.tag.equals(tag)).count())));
        }
        return out.append(attribute("time", seconds(cases.stream().mapToDouble(Case::seconds).sum()))).toString();
    }

    private static String write(Case c) {
        String start = "    <testcase" + attribute("classname", "dev.longhaul." + c.suite) + attribute("name", c.name)
                + attribute("time", seconds(c.seconds));
        String body = (c.tag.isEmpty() ? "" : element(c.tag, attribute("message", c.message), c.message))
                + (c.output.isEmpty() ? "" : element("system-out", "", c.output));
        return start + (body.isEmpty() ? "/>\n" : ">\n" + body + "    </testcase>\n");
    }

    private static String element(String tag, String attributes, String text) {
        return "      <" + tag + attributes + ">" + Svg.escape(text) + "</" + tag + ">\n";
    }

    private static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%.3f", seconds);
    }

    private static String attribute(String name, String value) {
        return " " + name + "=\"" + Svg.escape(value) + "\"";
    }
}

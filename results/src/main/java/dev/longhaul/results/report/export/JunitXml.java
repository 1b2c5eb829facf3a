package dev.longhaul.results.report.export;

import dev.longhaul.results.chart.Svg;
import dev.longhaul.results.check.CheckResult;
import dev.longhaul.results.check.Violation;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Objective;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.measure.Verdict;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.VerdictWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * {@code junit.xml}: one test case for each suite and configuration, and one for each safety check. A violation or a
 * missed user objective is a failure, and a harness failure is an error. A case without a valid trial is skipped.
 */
@API(status = API.Status.INTERNAL)
public final class JunitXml {
    private record Case(String suite, String name, double seconds, String tag, String message) {}

    private JunitXml() {
    }

    public static String of(Facts facts) {
        Map<String, List<Case>> suites = new LinkedHashMap<>();
        for (CellResult cell : facts.analysis.cells()) {
            Map<String, List<TrialResult>> trials = new LinkedHashMap<>();
            facts.analysis.trials().stream().filter(t -> t.trial().cell().equals(cell.cell()))
                    .forEach(t -> t.trial().suites()
                            .forEach(suite -> trials.computeIfAbsent(suite, s -> new ArrayList<>()).add(t)));
            trials.forEach((suite, own) -> suites.computeIfAbsent(suite, s -> new ArrayList<>())
                    .add(test(facts, suite, cell, own)));
        }
        List<Case> checks = new ArrayList<>();
        facts.analysis.safety().checks().forEach(check -> checks.add(check(check)));
        suites.computeIfAbsent("Safety", s -> new ArrayList<>()).addAll(checks);
        StringBuilder out = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
        List<Case> all = suites.values().stream().flatMap(List::stream).toList();
        out.append("<testsuites").append(attribute("name", "longhaul")).append(totals(all)).append(">\n");
        suites.forEach((name, cases) -> {
            out.append("  <testsuite").append(attribute("name", name)).append(totals(cases)).append(">\n");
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
        List<String> missed = cell.verdict().findings().stream()
                .filter(f -> f.status() == Verdict.Status.MISSED && !f.simulated()
                        && suite.equals(suite(f.metric())) && chosen(facts, f.metric()))
                .map(f -> "Objective missed: " + objective(f))
                .toList();
        if (!missed.isEmpty()) {
            return new Case(suite, name, seconds, "failure", String.join("; ", missed));
        }
        if (trials.stream().anyMatch(t -> t.trial().outcome() == TrialRecord.Outcome.HARNESS_FAILED)) {
            String why = trials.stream().filter(t -> t.trial().outcome() == TrialRecord.Outcome.HARNESS_FAILED)
                    .findFirst().map(t -> t.trial().reason()).orElse("");
            return new Case(suite, name, seconds, "error", "Harness failure: " + why);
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
                    + (facts.analysis.machine().busy() ? ", because the host was busy" : "");
        }
        return cell.verdict().findings().stream()
                .filter(f -> f.status() == Verdict.Status.NOT_MEASURED && suite.equals(suite(f.metric()))
                        && chosen(facts, f.metric()))
                .map(f -> "Too few trials to check the objective: " + objective(f))
                .collect(Collectors.joining("; "));
    }

    private static String objective(Verdict.Finding finding) {
        return VerdictWords.limit(finding.metric(), finding.limit()) + ". Result: " + VerdictWords.finding(finding);
    }

    private static String violations(List<Violation> all) {
        return (all.size() == 1 ? "Safety violation: " : all.size() + " safety violations. The first: ")
                + all.get(0).detail();
    }

    /** Returns whether a write latency trial never began, because the leader could not be moved to its region. */
    private static boolean unmeasured(TrialRecord trial) {
        return trial.kind() == TrialKind.WRITES && trial.outcome() == TrialRecord.Outcome.OK
                && trial.phases().from() == 0;
    }

    private static Case check(CheckResult check) {
        return switch (check.answer()) {
            case OK -> new Case("Safety", check.name(), 0, "", "");
            case UNKNOWN -> new Case("Safety", check.name(), 0, "skipped",
                    "The check is inconclusive" + (check.remark().isEmpty() ? "" : ": " + check.remark()));
            case ILLEGAL -> new Case("Safety", check.name(), 0, "failure",
                    violations(check.violations()));
        };
    }

    private static boolean chosen(Facts facts, Verdict.Metric metric) {
        return facts.analysis.objectives().stream().filter(Objective::chosen).anyMatch(o -> o.metric() == metric);
    }

    /** The suite whose test case an objective belongs to. */
    private static String suite(Verdict.Metric metric) {
        return switch (metric) {
            case VIOLATIONS -> "SplitBrain";
            case LEADERLESS_SHARE, SPURIOUS_PER_DAY, QUIET_TIME -> "ElectionFrequency";
            case TIME_TO_LEADER, LEADER_FOUND, WRITES_GO_ON, SERVED_AGAIN, TIME_TO_FIRST_WRITE, SINGLE_POINTS ->
                "TimeToLeader";
            case WRITE_FACTOR -> "WriteLatency";
        };
    }

    private static String totals(List<Case> cases) {
        StringBuilder out = new StringBuilder(attribute("tests", Integer.toString(cases.size())));
        for (String[] total : new String[][]{{"failures", "failure"}, {"errors", "error"}, {"skipped", "skipped"}}) {
            out.append(attribute(total[0],
                    Long.toString(cases.stream().filter(c -> c.tag.equals(total[1])).count())));
        }
        return out.append(attribute("time", seconds(cases.stream().mapToDouble(Case::seconds).sum()))).toString();
    }

    private static String write(Case c) {
        String start = "    <testcase" + attribute("classname", "dev.longhaul." + c.suite) + attribute("name", c.name)
                + attribute("time", seconds(c.seconds));
        return c.tag.isEmpty()
                ? start + "/>\n"
                : start + ">\n      <" + c.tag + attribute("message", c.message) + ">" + Svg.escape(c.message) + "</"
                        + c.tag
                        + ">\n    </testcase>\n";
    }

    private static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%.3f", seconds);
    }

    private static String attribute(String name, String value) {
        return " " + name + "=\"" + Svg.escape(value) + "\"";
    }
}

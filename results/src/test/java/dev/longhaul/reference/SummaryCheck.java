package dev.longhaul.reference;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compares a run's summary.csv with the figures that its raw files give. */
public final class SummaryCheck {
    private static final double MILLISECOND = 1e6;
    /** The file has six significant digits. */
    private static final double ROUNDING = 1e-5;
    private static final String COMMA_OUTSIDE_QUOTES = ",(?=(?:[^\"]*+\"[^\"]*+\")*+[^\"]*+$)";

    private final List<String> differences = new ArrayList<>();
    private final List<String> ranges = new ArrayList<>();
    private int exact;
    private Map<String, String> row;

    /** @param summary the text of summary.csv */
    public SummaryCheck(Path run, String summary) throws IOException {
        List<Configuration> configurations = RawRun.read(run);
        List<String> lines = summary.lines().toList();
        if (lines.size() != configurations.size() + 1) {
            throw new AssertionError("summary.csv should have " + configurations.size() + " rows");
        }
        String[] columns = lines.get(0).split(",");
        for (int i = 0; i < configurations.size(); i++) {
            String[] fields = lines.get(i + 1).split(COMMA_OUTSIDE_QUOTES, -1);
            row = new HashMap<>();
            for (int column = 0; column < columns.length; column++) {
                row.put(columns[column], fields[column]);
            }
            compare(configurations.get(i));
        }
    }

    /** Checks each run directory among the arguments, and exits with 1 if a figure differs. */
    public static void main(String[] runs) throws IOException {
        boolean differs = false;
        for (String name : runs) {
            Path run = Path.of(name);
            SummaryCheck check = new SummaryCheck(run, Files.readString(run.resolve("summary.csv")));
            System.out.printf("%s: %d figures are equal, %d are within the reference's range, and %d differ%n", name,
                    check.exact, check.ranges.size(), check.differences.size());
            check.ranges.forEach(range -> System.out.println("  in range: " + range));
            check.differences.forEach(difference -> System.out.println("  DIFFERS: " + difference));
            differs |= !check.differences.isEmpty();
        }
        System.exit(differs ? 1 : 0);
    }

    public List<String> differences() {
        return differences;
    }

    /** Returns how many figures equal a value that the manual determines exactly. */
    public int exact() {
        return exact;
    }

    private void compare(Configuration raw) {
        // The time to leader of a Compose project also covers its region losses.
        median("figure_time_to_leader", List.of(raw.hasTargets()
                ? raw.timeToLeader("kill", "cut_off", "region_loss")
                : raw.timeToLeader("kill", "cut_off")));
        for (String kind : List.of("kill", "cut_off", "region_loss")) {
            median("figure_write_downtime_" + kind, raw.downtimes(kind, true));
            median("figure_read_downtime_" + kind, raw.downtimes(kind, false));
        }
        atMost("figure_partial_outage_ms", raw.longestPossibleOutage());
        atMost("figure_partial_outage_over_ms", raw.longestPossibleOutage());
        median("figure_write_latency", raw.writeLatencies());
        logins(raw);
        number("figure_lost_writes", Value.exactly(raw.lostWrites()), 1);
        number("quiet_s", raw.steadyState(), Cluster.SECOND);
        if (!raw.hasTargets()) {
            number("elections", raw.elections(), 1);
            number("spurious_elections", raw.elections(), 1);
        }
        boolean untilHeal = !row.getOrDefault("figure_split_brain_over_ms", "").isEmpty();
        number(untilHeal ? "figure_split_brain_over_ms" : "figure_split_brain_ms", raw.splitBrain(), MILLISECOND);
    }

    /** The summaries of older releases lack these columns. */
    private void logins(Configuration raw) {
        if (!row.containsKey("figure_login_latency_n")) {
            return;
        }
        median("figure_login_latency", raw.loginLatencies());
        boolean untilHeal = !row.get("figure_login_downtime_over_ms").isEmpty();
        String column = untilHeal ? "figure_login_downtime_over_ms" : "figure_login_downtime_ms";
        Value downtime = raw.loginDowntime();
        // Discarded trials give no figure.
        if (!row.get(column).isEmpty() || downtime.low() > 0) {
            number(column, downtime, MILLISECOND);
        }
    }

    /** The figure is the highest median of any group, and its sample size is that group's. */
    private void median(String figure, List<Values> groups) {
        int n = Integer.parseInt(row.get(figure + "_n"));
        String column = figure + "_ms";
        if (n == 0 && groups.stream().allMatch(group -> group.required() == 0)) {
            return;
        }
        long floor = groups.stream().filter(group -> group.required() > 0)
                .mapToLong(group -> group.median(group.required()).low()).max().orElse(0);
        List<Value> candidates = groups.stream()
                .filter(group -> n > 0 && group.required() <= n && n <= group.all().size())
                .map(group -> group.median(n)).filter(median -> median.high() >= floor || groups.size() == 1).toList();
        if (candidates.isEmpty()) {
            differences.add(describe(column) + " with n = " + n + ", but the raw files give " + groups);
            return;
        }
        atMost(figure + "_over_ms", candidates.stream().mapToLong(Value::high).max().orElseThrow());
        if (row.get(column).isEmpty() && candidates.stream().anyMatch(Value::censored)) {
            exact++;
        } else if (row.get(column).isEmpty() && candidates.stream().anyMatch(Value::mayBeCensored)) {
            ranges.add(describe(column) + ", and an outage may have been open when the probes stopped");
        } else {
            number(column, candidates.stream().filter(median -> matches(column, median, MILLISECOND)).findFirst()
                    .orElse(candidates.get(0)), MILLISECOND);
        }
    }

    /** A lower bound must not exceed the most that the raw files allow. */
    private void atMost(String column, long high) {
        String field = row.getOrDefault(column, "");
        if (!field.isEmpty() && Double.parseDouble(field) * MILLISECOND > high * (1 + ROUNDING)) {
            differences.add(String.format("%s, but the raw files allow at most %.3f", describe(column),
                    high / MILLISECOND));
        }
    }

    /** An empty field says "not measured", which is right only if the raw files have nothing to count. */
    private void number(String column, Value expected, double unit) {
        if (row.get(column).isEmpty()
                && (expected.high() == 0 || column.contains("split_brain") && expected.low() == 0)) {
            return;
        }
        String range = String.format("%s, and the raw files give %s%.3f to %.3f", describe(column),
                expected.censored() ? "over " : "", expected.low() / unit, expected.high() / unit);
        if (!matches(column, expected, unit)) {
            differences.add(range);
        } else if (expected.low() == expected.high()) {
            exact++;
        } else {
            ranges.add(range);
        }
    }

    private boolean matches(String column, Value expected, double unit) {
        if (row.get(column).isEmpty() || expected.censored()) {
            return false;
        }
        double actual = Double.parseDouble(row.get(column)) * unit;
        return expected.low() * (1 - ROUNDING) <= actual && actual <= expected.high() * (1 + ROUNDING);
    }

    private String describe(String column) {
        return String.format("%s %s %s ms %s: %s is '%s'", row.get("world"), row.get("system"),
                row.get("timeout_min_ms"), row.get("protection"), column, row.get(column));
    }
}

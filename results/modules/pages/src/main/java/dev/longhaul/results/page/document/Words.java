package dev.longhaul.results.page.document;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.Locale;

/** The terms and number formats of all pages: one term for each concept. */
public final class Words {
    /** A cold start can take no time, because a quorum may elect a leader while the last node is still starting. */
    public static final String BEFORE_LAST_UP = "before the last node started";

    /** The answer to a question about leaders in a leaderless system. */
    public static final String NO_LEADER = "leaderless";

    /** Precedes write latencies that were measured with leaders in different regions. */
    public static final String LEADERS_DIFFER = "(not comparable: leader regions differ)";

    /** Shown with every simulated election rate, because the simulation omits some causes of elections. */
    public static final String SIMULATED_RATES = "Simulated election rates cover independent link spikes and packet "
            + "loss, but not pauses, disk stalls or outages.";

    /** An error below this share of its figure is not shown. */
    private static final double NEGLIGIBLE = 0.01;
    private static final double MILLISECOND = 1e6;
    /** A smaller sample has no confidence interval, which would include the measurement error. */
    private static final int LEAST_FOR_INTERVAL = 6;

    private Words() {
    }

    public static String kind(TrialKind kind) {
        return kind.label();
    }

    /** Returns the name of a trial kind; a leaderless system loses a node, not its leader. */
    public static String kind(TrialKind kind, boolean leaderless) {
        return leaderless ? kind(kind).replace("leader ", "node ") : kind(kind);
    }

    /** Returns the name of a trial kind in one configuration. A Compose project's partitions also hit regions. */
    public static String kind(TrialKind kind, RunHeader run, Cell cell) {
        return run.has(cell, SystemTrait.SERVICE_FAULTS)
                ? ofServices(kind)
                : kind(kind, run.leaderless(cell));
    }

    /** Returns the name of a trial kind in a Compose project or chart. */
    public static String ofServices(TrialKind kind) {
        return kind(kind).replace("leader partition", "partition").replace("leader ", "service ");
    }

    /** Returns the name of a trial kind that fits every configuration of a run, or else the usual name. */
    public static String kind(TrialKind kind, RunHeader run) {
        List<Cell> cells = run.cells().stream().map(RunHeader.PlannedCell::cell).toList();
        if (cells.stream().map(cell -> run.has(cell, SystemTrait.SERVICE_FAULTS)).distinct().count() > 1) {
            return kind(kind).replace("leader ", "leader or service ");
        }
        return !cells.isEmpty() && cells.stream().allMatch(cell -> run.has(cell, SystemTrait.SERVICE_FAULTS))
                ? kind(kind, run, cells.get(0))
                : kind(kind, !cells.isEmpty() && cells.stream().allMatch(run::leaderless));
    }

    public static String outcome(TrialRecord.Outcome outcome) {
        return switch (outcome) {
            case OK -> "ok";
            case CENSORED -> "no leader within the time limit";
            case FAILED_TO_START -> "failed to start";
            case NOT_HEALED -> "fault not healed";
            case NOT_RECOVERED -> "no recovery after healing";
            case HARNESS_FAILED -> "harness failure";
        };
    }

    /** Returns the median alone: "1.62 s", or "over 3 s" if the trials ended before it was known. */
    public static String middle(Sample sample) {
        return sample.median().map(q -> (q.beyond() ? "over " : "") + Numbers.duration(q.value()))
                .orElse("not measured");
    }

    /** Returns the median with its 95% CI in parentheses: "1.62 s (1.1–2.9)". */
    public static String median(Sample sample) {
        return sample.median().map(Words::quantile).orElse("not measured")
                + (sample.n() < LEAST_FOR_INTERVAL ? error(sample) : "");
    }

    /** Returns a quantile with its 95% CI in parentheses, if it has one. */
    public static String quantile(Quantile q) {
        return interval(q).isEmpty()
                ? (q.beyond() ? "over " : "") + Numbers.duration(q.value())
                : Numbers.duration(q.value(), q.interval().low(), q.interval().high());
    }

    /** Returns the 95% CI of a quantile in the quantile's unit, "1.1–2.9 s", or nothing if it has none. */
    public static String interval(Quantile q) {
        if (q.beyond() || !Double.isFinite(q.interval().high()) || q.interval().low() <= 0) {
            return "";
        }
        return Numbers.duration(q.value(), q.interval().low(), q.interval().high())
                .replaceFirst("\\S+ (\\S+) \\((.*)\\)", "$2 $1");
    }

    /** Returns the longest value: "2.9 s", or "over 10 s" if a trial ended before its value was known. */
    public static String longest(Sample sample) {
        return (sample.censoredCount() > 0 ? "over " : "") + Numbers.duration(sample.longest());
    }

    /** Returns the measurement error of the median and the error of the nodes' clocks, where they matter. */
    public static String errors(CellResult cell, Sample sample) {
        double clocks = cell.clockError().orElse(0);
        boolean matters = sample.median().filter(q -> clocks > Math.min(MILLISECOND, NEGLIGIBLE * q.value()))
                .isPresent();
        return (error(sample).isEmpty() ? "" : "," + error(sample))
                + (matters ? ", clock error ± " + Numbers.duration(clocks) : "");
    }

    /** Returns the measurement error of the median, " ± 0.1 s", or nothing if it is negligible. */
    public static String error(Sample sample) {
        return sample.median().filter(q -> q.error() > NEGLIGIBLE * q.value())
                .map(q -> " ± " + Numbers.duration(q.error())).orElse("");
    }

    /** Returns the name of a configuration: "us-eu-ap 150-300 ms, unprotected". */
    public static String cell(Cell cell) {
        return cell.world() + " " + Setting.of(cell).text()
                + protection(cell);
    }

    /** Returns ", unprotected", or nothing for Raft with all its protections. */
    public static String protection(Cell cell) {
        return switch (cell.protection()) {
            case "all" -> "";
            case "none" -> ", unprotected";
            default -> ", protection " + cell.protection();
        };
    }

    /** Returns the sample size: "9", or "9, 2 timed out". */
    public static String n(Sample sample) {
        return Numbers.count(sample.n())
                + (sample.censoredCount() == 0 ? "" : ", " + Numbers.count(sample.censoredCount()) + " timed out");
    }

    /** Returns a rate: "412 per hour (380–446)", or "none in 12 s". */
    public static String rate(Rate rate) {
        if (rate.nanos() == 0) {
            return "not measured";
        }
        if (rate.events() == 0) {
            return "none in " + Numbers.duration(rate.nanos());
        }
        return Numbers.significant(rate.perHour()) + " per hour (" + Numbers.significant(rate.interval().low()) + "–"
                + Numbers.significant(rate.interval().high()) + ")";
    }

    /** Returns a number with its noun: "1 trial", "2 trials". */
    public static String count(long n, String one, String many) {
        return Numbers.count(n) + " " + (n == 1 ? one : many);
    }

    /** Returns "a, b and c". */
    public static String list(List<String> parts) {
        return parts.size() < 2
                ? String.join("", parts)
                : String.join(", ", parts.subList(0, parts.size() - 1)) + " and " + parts.get(parts.size() - 1);
    }

    /** Capitalizes the first letter. */
    public static String sentence(String text) {
        return text.isEmpty() ? text : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}

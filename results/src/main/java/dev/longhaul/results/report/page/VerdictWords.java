package dev.longhaul.results.report.page;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Interval;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.Twin;
import dev.longhaul.results.measure.Verdict;
import dev.longhaul.results.report.run.Headline;
import dev.longhaul.results.report.section.TwinWords;
import org.apiguardian.api.API;

/** Verdicts, objectives and the figures that decide, in words. */
@API(status = API.Status.INTERNAL)
public final class VerdictWords {
    /** Above this share of quiet time without a leader, whoever leads does not do so for long. */
    private static final double SELDOM = 0.5;
    private static final String RISK = "shows the risk";
    private static final String RISK_SIGN = "◇";

    private VerdictWords() {
    }

    /** What a verdict means, and what to do about it; {@code results/METRICS.md} has the same. */
    public static Table meanings() {
        Table table = new Table("mark", "verdict", "what was seen", "what to do");
        for (Verdict.Kind kind : Verdict.Kind.values()) {
            String[] words = meaning(kind);
            table.row(sign(kind), words[0], words[1], words[2]);
        }
        table.row(RISK_SIGN, RISK, "It ran without protections, so that what these are for can be seen.",
                "Do not use it, whatever its figures.");
        return table;
    }

    private static String[] meaning(Verdict.Kind kind) {
        return switch (kind) {
            case FITS -> new String[]{"fits",
                    "Every limit was kept, in the trials and in at least four simulated days or 400 elections.",
                    "Use it."};
            case NOTHING_AGAINST -> new String[]{"nothing against it",
                    "No limit was missed, but too little was seen to be sure of every one.",
                    "Use it where nothing fits; measure longer to be sure."};
            case AT_A_COST -> new String[]{"at a cost",
                    "It keeps a leader and replaces a lost one, but misses a limit; the figure stands beside it.",
                    "Use it only if that figure is acceptable."};
            case UNFIT -> new String[]{"unfit",
                    "It cannot keep a leader, or often finds none, or takes no writes while the leader of some region is lost.",
                    "Do not use it here."};
            case UNSAFE -> new String[]{"unsafe",
                    "A promise was broken: two leaders in one term, a lost or stale write, or an answer that no order explains.",
                    "Do not use it at all; the trial that shows it is named."};
            case NOT_ENOUGH_DATA -> new String[]{"not enough data",
                    "Too little was seen to exclude chance and pauses of the machine.",
                    "Run it longer, on an idle machine."};
        };
    }

    /** The verdict in the words of the objectives; a quiet one says over how long it held. */
    public static String verdict(CellResult cell) {
        return switch (cell.verdict().kind()) {
            case FITS -> "fits" + simulated(cell);
            case NOTHING_AGAINST -> "nothing against it" + (cell.verdict().simulated()
                    ? simulated(cell)
                    : " in " + (cell.leaderless()
                            ? Words.count(cell.verdict().deciding().n(), "trial", "trials")
                            : Numbers.duration(cell.quiet().nanos()))
                            + (cell.twin().filter(Twin::disagrees).isPresent() ? "; the twin disagrees" : ""));
            case AT_A_COST -> "at a cost" + simulated(cell);
            case UNFIT -> "unfit" + simulated(cell);
            case UNSAFE -> "unsafe";
            case NOT_ENOUGH_DATA -> "not enough data";
        };
    }

    /** The same behind its sign; no recommendation of what ran without protections. */
    public static String signed(CellResult cell) {
        return cell.showsRisk() ? RISK_SIGN + " " + RISK : sign(cell.verdict().kind()) + " " + verdict(cell);
    }

    /** What stands beside a setting's name in a picture: ", unusable" only of what was judged. */
    public static String beside(CellResult cell) {
        return Facts.rejected(cell)
                ? cell.verdict().simulated() ? ", unfit by simulation" : ", unusable"
                : cell.verdict().kind() == Verdict.Kind.NOT_ENOUGH_DATA ? ", too little measured" : "";
    }

    /** Why no setting can be named. */
    public static String none(Facts facts) {
        return facts.worlds().stream().allMatch(world -> Headline.noneWorks(facts, world))
                ? "no setting is usable"
                : "too little was measured to name one";
    }

    /** Where the real trials alone would not tell. */
    private static String simulated(CellResult cell) {
        return cell.verdict().simulated() ? ", simulated" : "";
    }

    /** A sign beside the verdict, so that it is not told by colour alone. */
    public static String sign(Verdict.Kind kind) {
        return switch (kind) {
            case FITS -> "✓";
            case NOTHING_AGAINST -> "○";
            case AT_A_COST -> "△";
            case UNFIT -> "✕";
            case UNSAFE -> "‼";
            case NOT_ENOUGH_DATA -> "?";
        };
    }

    public static String metric(Verdict.Metric metric) {
        return switch (metric) {
            case VIOLATIONS -> "violations";
            case LEADERLESS_SHARE -> "quiet time without a leader";
            case TIME_TO_LEADER -> "median time to leader";
            case LEADER_FOUND -> "trials that found a leader";
            case WRITES_GO_ON -> "losses of a region’s leader after which writes went on";
            case SERVED_AGAIN -> "trials in which all regions were served again";
            case SPURIOUS_PER_DAY -> "spurious elections a day";
            case TIME_TO_FIRST_WRITE -> "time to first write";
            case WRITE_FACTOR -> "write latency over what links and disk take";
            case QUIET_TIME -> "quiet time observed";
        };
    }

    /** A value of a metric with its unit. */
    public static String value(Verdict.Metric metric, double value) {
        return switch (metric) {
            case VIOLATIONS -> Numbers.count(Math.round(value));
            case LEADERLESS_SHARE, LEADER_FOUND, WRITES_GO_ON, SERVED_AGAIN -> Numbers.percent(value);
            case TIME_TO_LEADER, TIME_TO_FIRST_WRITE, QUIET_TIME -> Numbers.duration(value);
            case SPURIOUS_PER_DAY -> Numbers.significant(value) + " a day";
            case WRITE_FACTOR -> Numbers.times(value);
        };
    }

    /** An objective as a sentence's part: "time to first write <= 10 s". */
    public static String limit(Verdict.Metric metric, double limit) {
        return switch (metric) {
            case VIOLATIONS -> "no violation";
            case LEADER_FOUND, WRITES_GO_ON, SERVED_AGAIN, QUIET_TIME -> metric(metric) + " ≥ " + value(metric, limit);
            case SPURIOUS_PER_DAY -> "less than " + Numbers.significant(limit)
                    + (limit == 1 ? " spurious election a day" : " spurious elections a day");
            case WRITE_FACTOR -> "median write latency ≤ " + value(metric, limit)
                    + " what links and disk take, + 2 ms";
            default -> metric(metric) + " ≤ " + value(metric, limit);
        };
    }

    /** The figure that decided, with its interval and n. */
    public static String finding(Verdict.Finding f) {
        String about = f.about().isEmpty() ? "" : ", " + f.about();
        if (Double.isNaN(f.value())) {
            return metric(f.metric()) + about + ": not measured";
        }
        String value = (f.beyond() ? "over " : "") + value(f.metric(), f.value());
        return switch (f.metric()) {
            case VIOLATIONS ->
                f.value() == 0 ? "no violation" : value + (f.value() == 1 ? " violation" : " violations") + about;
            case LEADERLESS_SHARE -> "no leader for " + value + " of quiet time" + about;
            case LEADER_FOUND -> "a leader was found in " + Numbers.count(Math.round(f.value() * f.n())) + " of "
                    + Words.count(f.n(), "trial", "trials") + about;
            case WRITES_GO_ON -> writesGoOn(f);
            case SERVED_AGAIN -> "all regions were served again in " + Numbers.count(Math.round(f.value() * f.n()))
                    + " of " + Words.count(f.n(), "trial", "trials")
                    + (f.about().isEmpty() || f.about().equals(Verdict.Finding.SIMULATED)
                            ? about
                            : " without " + f.about());
            case SPURIOUS_PER_DAY -> spurious(f) + about;
            case QUIET_TIME -> value + " of quiet time" + about;
            default -> metric(f.metric()) + " " + valued(f) + about + ", n = "
                    + Numbers.count(f.n());
        };
    }

    private static String writesGoOn(Verdict.Finding f) {
        long unserved = f.n() - Math.round(f.value() * f.n());
        return "no write was acknowledged after " + Numbers.count(unserved) + " of "
                + Words.count(f.n(), "loss", "losses") + " of the leader in " + f.about();
    }

    /** "; simulated: after 981 of 984": how the twin fared where a few real losses decide. */
    private static String unservedTwin(CellResult cell) {
        Verdict.Finding f = cell.verdict().deciding();
        return f.metric() != Verdict.Metric.WRITES_GO_ON || f.simulated()
                ? ""
                : cell.twin().stream().flatMap(twin -> twin.lostRegions().stream())
                        .filter(lost -> lost.region().equals(f.about())).findFirst()
                        .map(lost -> "; simulated: after " + Numbers.count(lost.unserved()) + " of "
                                + Numbers.count(lost.losses()))
                        .orElse("");
    }

    /** Why a setting cannot be used, after its name: "never keeps a leader", "stops taking writes when us-east-1 is lost". */
    public static String against(Facts facts, CellResult cell) {
        Verdict.Finding f = cell.verdict().deciding();
        String simulated = f.simulated() ? ", simulated" : "";
        return switch (f.metric()) {
            case VIOLATIONS -> "is unsafe: " + finding(f);
            case LEADERLESS_SHARE -> (f.value() > SELDOM
                    ? "never keeps a leader"
                    : "keeps losing its leader (none for " + Numbers.percent(f.value()) + " of quiet time)")
                    + simulated;
            case LEADER_FOUND -> facts.world(cell.cell().world()).filter(w -> w.nodes().size() == 2).isPresent()
                    ? "has no majority when one of its two nodes is lost"
                    : "found no new leader in " + Numbers.count(f.n() - Math.round(f.value() * f.n())) + " of "
                            + Words.count(f.n(), "trial", "trials") + (f.about().isEmpty() ? "" : ", " + f.about());
            case WRITES_GO_ON -> "stops taking writes when "
                    + (facts.stretched(cell.cell().world())
                            ? f.about().replace(", " + Verdict.Finding.SIMULATED, "")
                            : "its leader")
                    + " is lost (" + writesGoOn(f) + unservedTwin(cell) + ")";
            case SERVED_AGAIN -> "leaves regions unserved when a node is lost (" + finding(f) + ")";
            default -> "misses a limit: " + finding(f);
        };
    }

    private static String spurious(Verdict.Finding f) {
        String bound = f.interval().bounded()
                ? " (" + Numbers.significant(f.interval().low()) + "–" + Numbers.significant(f.interval().high())
                        + " at 95 %; " + Numbers.count(f.n()) + " seen)"
                : "";
        return Numbers.significant(f.value()) + " spurious elections a day" + bound;
    }

    private static String valued(Verdict.Finding f) {
        Interval interval = f.interval();
        boolean time = f.metric() == Verdict.Metric.TIME_TO_LEADER || f.metric() == Verdict.Metric.TIME_TO_FIRST_WRITE;
        if (f.beyond() || !interval.bounded() || interval.low() <= 0) {
            return (f.beyond() ? "over " : "") + value(f.metric(), f.value());
        }
        return time
                ? Numbers.duration(f.value(), interval.low(), interval.high())
                : value(f.metric(), f.value()) + " (" + Numbers.significant(interval.low()) + "–"
                        + Numbers.significant(interval.high()) + ")";
    }

    /** What speaks for a verdict: the deciding figure; where nothing spoke against a cell, what it costs to lose its leader. */
    public static String decided(CellResult cell) {
        Verdict.Kind kind = cell.verdict().kind();
        if (kind == Verdict.Kind.NOT_ENOUGH_DATA) {
            return lacking(cell.verdict().deciding());
        }
        boolean fits = kind == Verdict.Kind.FITS && cell.twin().isPresent();
        if (kind != Verdict.Kind.NOTHING_AGAINST && !fits) {
            return finding(cell.verdict().deciding()) + unservedTwin(cell);
        }
        if (cell.leaderless()) {
            return cell.verdict().findings().stream().filter(f -> f.metric() == Verdict.Metric.SERVED_AGAIN)
                    .map(VerdictWords::finding).findFirst().orElseThrow() + TwinWords.beside(cell);
        }
        Sample losing = Facts.losing(cell);
        if (fits) {
            return (losing.isEmpty() ? "time to leader not measured" : replaced(cell, losing))
                    + TwinWords.beside(cell) + stalls(cell);
        }
        String elections = cell.quiet().tooShort()
                ? "hardly any quiet time"
                : "at most " + Numbers.significant(cell.quiet().spurious().interval().high())
                        + " spurious elections an hour";
        return (losing.isEmpty() ? elections : replaced(cell, losing) + ", " + elections) + TwinWords.beside(cell)
                + stalls(cell);
    }

    /** What was seen, and that it is too little. */
    private static String lacking(Verdict.Finding f) {
        boolean time = f.metric() == Verdict.Metric.QUIET_TIME || f.metric() == Verdict.Metric.LEADERLESS_SHARE;
        return finding(f) + (Double.isNaN(f.value()) ? "" : time ? ": too short to tell" : ": too few to tell");
    }

    /** What the verdict leaves out has to stand beside it. */
    private static String stalls(CellResult cell) {
        return cell.quiet().excused()
                ? "; no leader for " + Numbers.percent(cell.quiet().leaderlessShare())
                        + " of the quiet time, since this machine stood still for moments"
                : "";
    }

    private static String replaced(CellResult cell, Sample losing) {
        return "leader replaced in " + Words.middle(losing) + " (median, n = " + Words.n(losing)
                + Words.errors(cell, losing) + ")";
    }
}

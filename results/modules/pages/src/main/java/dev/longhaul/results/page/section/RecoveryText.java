package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.run.Difference;
import dev.longhaul.results.figure.run.RecoveryTimes;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The words for recovery figures, shared by all pages and the console. */
public final class RecoveryText {
    /** Defines both figures. */
    public static final String DEFINITION = "Recovery time starts when the fault is removed (healed). Service has "
            + "recovered when the affected nodes serve clients again. Redundancy has recovered when the cluster can "
            + "survive another failure.";

    private RecoveryText() {
    }

    /** Returns "Recovery of service". */
    public static String name(Stage stage) {
        return (stage == Stage.SERVICE ? Figures.SERVICE_RECOVERY : Figures.REDUNDANCY_RECOVERY).label();
    }

    /** Returns "service", as exported files name the stage. */
    public static String key(Stage stage) {
        return stage.name().toLowerCase(Locale.ROOT);
    }

    /** Returns "30 s partition", or "leader partition of 2.1 s to 3.4 s" where the faults differed in length. */
    public static String fault(RecoveryTimes times, boolean leaderless) {
        if (times.fixedLength()) {
            return partition(times.length());
        }
        String shortest = Numbers.about(times.lengths().min().orElseThrow());
        String longest = Numbers.about(times.lengths().longest());
        return Words.kind(times.kind(), leaderless) + " of " + (shortest.equals(longest) ? "" : shortest + " to ")
                + longest;
    }

    /** Returns the fault of a headline figure: "30 s partition, worst of 4 lengths". */
    public static String headlineFault(FigureSet figures, RecoveryTimes times) {
        long lengths = figures.recoveries().stream().filter(RecoveryTimes::fixedLength).count();
        return fault(times, figures.result().leaderless()) + (lengths > 1 ? ", worst of " + lengths + " lengths" : "");
    }

    /** Returns the fault that several headline figures have in common, for their column's heading, or nothing. */
    public static String sharedFault(List<FigureSet> rows, Stage stage) {
        List<RecoveryTimes> all = rows.stream().flatMap(row -> row.recovery(stage).stream()).toList();
        long longest = all.stream().mapToLong(times -> times.lengths().longest()).max().orElse(0);
        List<String> faults = rows.stream().flatMap(row -> row.recovery(stage).map(times -> times.fixedLength()
                ? headlineFault(row, times)
                : Words.kind(times.kind(), row.result().leaderless()) + " ≤ " + Numbers.about(longest)).stream())
                .distinct().toList();
        return all.size() > 1 && faults.size() == 1 ? faults.get(0) : "";
    }

    static String partition(long length) {
        return Numbers.duration(length) + " partition";
    }

    /** Returns the mark that every recovery figure of this run needs: "lower bound: TCP proxy", or nothing. */
    public static String mark(RunHeader run) {
        if (!RecoveryTimes.optimistic(run)) {
            return "";
        }
        if (run.origins().stream().anyMatch(one -> !RecoveryTimes.optimistic(one.view(run)))) {
            return "lower bound if behind a TCP proxy";
        }
        return "lower bound: " + (run.backendDescription().simulated() ? "simulated" : "TCP proxy");
    }

    /** Returns a title or figure, followed by the run's {@link #mark} if it has one. */
    public static String marked(String text, RunHeader run) {
        return text + (mark(run).isEmpty() ? "" : " (" + mark(run) + ")");
    }

    /** Returns the sentences that explain the run's {@link #mark}, or nothing. */
    static String whyOptimistic(RunHeader run) {
        if (!RecoveryTimes.optimistic(run)) {
            return "";
        }
        return "Each recovery time is a " + mark(run).replaceFirst(":.*", "")
                + ". On a real network, TCP backs off during a partition, and a "
                + "connection can stay silent long after the heal. "
                + Words.sentence(links(run))
                + " has no such back-off. To measure realistic recovery times, run -Dsuites=Recovery in containers.";
    }

    /** Returns the reason for the run's {@link #mark} in one sentence, or nothing if no figure has the mark. */
    public static String caveat(Facts facts) {
        return RecoveryTimes.optimistic(facts.header()) && new RecoverySection(facts).measured()
                ? Words.sentence(links(facts.header())) + " omits retransmission delays; real recovery may be slower."
                : "";
    }

    private static String links(RunHeader run) {
        return run.backendDescription().simulated() ? "the simulation" : "the TCP proxy";
    }

    /** Returns a warning if the figure rests on weaker evidence than its definition asks for, or nothing. */
    public static String doubt(RecoveryTimes times, Stage stage) {
        return stage == Stage.REDUNDANCY && !times.caughtUp() ? "catch-up not checked" : "";
    }

    /** Returns the median with its n. The caller must show the fault and the run's {@link #mark}. */
    public static Value median(RecoveryTimes times, Stage stage) {
        return Value.of(Words.middle(times.times(stage))).bar(times.median(stage))
                .note("n = " + Words.n(times.observed(stage))).note(doubt(times, stage));
    }

    /** Returns one run's side of a compared recovery time, with the sign of a lower bound. */
    public static String compared(Analysis run, Cell cell, Difference difference) {
        RecoveryTimes times = RecoveryTimes.of(run.figures(), cell).stream()
                .filter(one -> one.fixedLength() && one.label().equals(difference.about())).findFirst().orElseThrow();
        return Words.middle(times.times(difference.figure().stage().orElseThrow()));
    }

    /** Returns the answer of a run that measured only recovery, and so cannot judge a setting or a product. */
    public static Optional<String> title(Facts facts) {
        if (!facts.analysis.trials().stream().map(result -> result.trial().kind())
                .allMatch(kind -> kind == TrialKind.RECOVERY || kind == TrialKind.COLD_START)) {
            return Optional.empty();
        }
        return new KernelAdvice(facts).title().or(() -> slowest(facts)).map(title -> marked(title, facts.header()));
    }

    private static Optional<String> slowest(Facts facts) {
        record Found(Cell cell, RecoveryTimes times) {}
        boolean several = facts.analysis.cells().size() > 1;
        return facts.analysis.cells().stream()
                .flatMap(result -> facts.figures(result.cell()).recovery(Stage.SERVICE)
                        .map(times -> new Found(result.cell(), times)).stream())
                .max(Comparator.comparingLong(found -> found.times.median(Stage.SERVICE)))
                .map(found -> (several ? "Slowest recovery: " : "") + configuration(facts, found.cell) + " needs "
                        + Words.middle(found.times.times(Stage.SERVICE)) + " to serve a region again after a "
                        + partition(found.times.length()));
    }

    /** Returns "etcd", or "etcd in us-eu-ap" if the run has several topologies. */
    static String configuration(Facts facts, Cell cell) {
        return withinTopology(facts, cell) + new ChoiceNames(facts.header()).place(cell);
    }

    static String withinTopology(Facts facts, Cell cell) {
        return new ChoiceNames(facts.header()).of(cell)
                + Words.protection(cell);
    }
}

package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.input.Suite;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.input.schedule.ScheduleWriter;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.runner.console.LiveFindings;
import dev.longhaul.chaos.runner.console.Progress;
import dev.longhaul.chaos.scheduler.Skip;
import dev.longhaul.chaos.trial.Fill;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.MissText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunLines;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.verdict.FaultResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Names trials, and records finished and skipped ones in the run directory and on the console. Thread-safe. */
final class TrialLog {
    /** What the open clusters must still record if a signal stops the run. */
    final Set<Runnable> atInterrupt = ConcurrentHashMap.newKeySet();

    /**
     * What the console says about a finished trial.
     *
     * @param result for a verbose run
     * @param brief for any other, if the system is a product
     * @param imprecise whether the measurement error is too large for the trial's timing to be used
     */
    record Line(TrialRecord trial, String kind, String result, String brief, boolean imprecise) {
        /** Returns the line of a retest. */
        Line after(FaultResult baseline) {
            String before = " (retest; before: " + MissText.result(baseline) + ")";
            return new Line(trial, kind, result + before, brief + before, imprecise);
        }
    }

    private final RunWriter writer;
    private final Console console;
    private final Set<Suite> suites;
    private final ProgressLines lines;
    private final AtomicInteger names = new AtomicInteger();
    private final List<Span> inside = new ArrayList<>();
    private final Map<Cell, List<LeftOut>> leftOut = new HashMap<>();
    private final List<HarnessFailure> failures = new CopyOnWriteArrayList<>();
    private final Map<Cell, Reason> givenUp = new ConcurrentHashMap<>();

    TrialLog(RunWriter writer, Console console, Set<Suite> suites, Supplier<Progress> progress) {
        this.writer = writer;
        this.console = console;
        this.suites = suites;
        this.lines = new ProgressLines(console, progress, writer.plan());
    }

    String name(Cell cell) {
        return lines.name(cell);
    }

    /** So many names are taken. */
    void goOn(int taken) {
        names.set(taken);
    }

    /** A name that no other trial of the run has. */
    String nextName() {
        return "t" + names.incrementAndGet();
    }

    /** Returns false once a write to the run directory has failed. */
    boolean isWritable() {
        return writer.failure().isEmpty();
    }

    /** Time in which at least one world was inside a trial, in nanoseconds. */
    long inside() {
        synchronized (inside) {
            return covered(inside);
        }
    }

    /** How much time the spans cover together, each moment counted once. */
    static long covered(List<Span> spans) {
        long covered = 0;
        long until = Long.MIN_VALUE;
        for (Span span : spans.stream().sorted(Comparator.comparingLong(Span::from)).toList()) {
            covered += Math.max(0, span.to() - Math.max(span.from(), until));
            until = Math.max(until, span.to());
        }
        return covered;
    }

    /** Runs the loading of a fill, and shows its progress in place of the trials'. */
    void loading(Cell cell, FillRecord fill, Consumer<LongConsumer> loading) {
        String label = writer.plan().label(cell);
        long begun = System.nanoTime();
        AtomicLong done = new AtomicLong();
        String unit = fill.extras().isEmpty() ? "keys loaded" : "objects loaded";
        console.line(label + ": loading " + fill.label() + ", without link latency");
        console.during(
                () -> Progress.byPace(unit, done.intValue(), (int) Fill.objects(fill), System.nanoTime() - begun),
                () -> loading.accept(done::addAndGet));
        console.line(label + ": " + done + " " + unit + " in " + Console.time(System.nanoTime() - begun));
    }

    /** Keeps the schedule of the next trial as a file that can be given to another run. */
    void playing(Schedule schedule) {
        try {
            ScheduleWriter.write(schedule, writer.directory().resolve("schedules"));
        } catch (IOException lost) {
            writer.fail(lost);
            throw new UncheckedIOException("cannot save schedule " + schedule.name(), lost);
        }
    }

    /** Returns the names of the suites that a trial feeds. */
    List<String> suites(TrialKind kind, List<FaultRecord> faults, Optional<Schedule> schedule) {
        List<String> fed = new ArrayList<>(Suite.fedBy(kind, faults.stream().map(FaultRecord::kind).toList(), suites));
        schedule.filter(one -> !one.procedure().isEmpty()).ifPresent(any -> fed.add(Suite.MAINTENANCE.text()));
        return fed;
    }

    /** Writes a trial that has ended and returns its line for {@link #print}. */
    Line write(Cluster cluster, CellPlan plan, TrialKind kind, Optional<Schedule> schedule, String name, long seed,
            ClusterRecorder flight, TrialResult result) {
        Cell cell = plan.cell();
        List<FaultRecord> faults = result.faults(cluster, name);
        List<String> fed = suites(kind, faults, schedule);
        TrialRecord trial = result.record(cluster, name, cell, kind, fed, seed, plan.in(cluster.world()).cap(kind));
        faults.forEach(writer::accept);
        writer.accept(trial);
        synchronized (inside) {
            inside.add(new Span(result.begun(), result.phases().end()));
        }
        return new Line(trial, Words.kind(kind, writer.plan(), trial.cell()), flight.told(trial, faults),
                flight.brief(),
                flight.latest().filter(measured -> !measured.exact()).isPresent());
    }

    /** Writes and prints a trial at another distance. Its topology has another name, so that nobody mixes it in. */
    void writeAtDistance(TrialRecord trial, long rtt, List<FaultRecord> faults, ClusterRecorder recorder) {
        Cell own = trial.cell();
        String distance = rtt / 1_000_000 + " ms";
        faults.forEach(writer::accept);
        writer.accept(RunLines.renamed(trial, "", any -> new Cell(own.world() + " at " + distance, own.system(),
                own.timeouts(), own.protection(), own.timersOf())));
        synchronized (inside) {
            inside.add(new Span(trial.t(), trial.phases().end()));
        }
        recorder.told(trial, faults);
        if (console.verbose() || !own.yardstick()) {
            console.line(name(own) + ", at " + distance + " RTT: " + recorder.brief());
        }
    }

    void distanceFailed(Cell cell, long rtt, String why) {
        console.line(name(cell) + ", at " + rtt / 1_000_000 + " ms RTT: not measured: " + oneLine(why));
    }

    /** @param repeats whether the trial will be repeated */
    void print(Line line, boolean repeats) {
        lines.trial(line, repeats);
    }

    void loweredLoad(Measurement.SustainedLoad load, boolean workloadToo) {
        lines.loweredLoad(load, workloadToo);
    }

    /** Prints what a cluster has shown since its last findings. */
    void print(Cell cell, List<LiveFindings.Finding> findings) {
        findings.forEach(finding -> lines.found(cell, finding));
    }

    /** A configuration has no further trial or cluster. */
    void ended(Cell cell, int ended, int configurations) {
        lines.ended(cell, ended, configurations);
    }

    void stopped(Cell cell) {
        console.line(name(cell) + ": ruled out. The other candidates now go first.");
    }

    /** Records that planned trials will not run, and why. */
    void skipped(CellPlan plan, Skip why, List<Step> steps) {
        if (!plan.rounds().endless()) {
            Map<TrialKind, Integer> counts = new EnumMap<>(TrialKind.class);
            steps.forEach(step -> counts.merge(step.kind(), 1, Integer::sum));
            leftOut(plan.cell(), counts, why);
            lines.skipped(plan.cell(), counts, why);
        } else if (why.cause() != SkipCause.ABORTED) {
            // Endless schedules are meant to end with the run's time.
            leftOut(plan.cell(), Map.of(TrialKind.SCHEDULE, 0), why);
            console.line(writer.plan().label(plan.cell()) + ": skipped all further trials: " + why.text());
        }
    }

    /** Ends a simulated configuration that has violated an invariant. */
    void violated(ScheduledCluster cluster, String what) {
        console.line(writer.plan().label(cluster.plan().cell()) + ": VIOLATED: " + what);
        cluster.end(Skip.because(Reason.own("an invariant was violated: ").quoting(what)));
    }

    /** Records and announces a retry on a new cluster; false if this configuration has had its one retry. */
    synchronized boolean retries(ScheduledCluster cluster, Reason why) {
        String label = writer.plan().label(cluster.plan().cell());
        if (failures.stream().anyMatch(earlier -> earlier.where().equals(label))) {
            return false;
        }
        HarnessFailure failure = new HarnessFailure(label, why, true);
        failures.add(failure);
        console.line(label + ": retrying on a new cluster after a harness failure: " + failure.cause());
        return true;
    }

    /** Ends a configuration after an unexpected exception. A full disk is reported elsewhere. */
    void crashed(ScheduledCluster cluster, Throwable failure) {
        if (isWritable()) {
            String label = writer.plan().label(cluster.plan().cell());
            Reason why = new Reason(failure.toString(), failure.getClass().getName());
            failures.add(new HarnessFailure(label, why, false));
            console.failure("HARNESS FAILED in " + label + ":", failure);
            cluster.end(Skip.because(HarnessFailure.prevented(why)));
        }
    }

    List<HarnessFailure> failures() {
        return List.copyOf(failures);
    }

    /** Ends a configuration in which the harness has failed. */
    void failed(ScheduledCluster cluster, Reason why) {
        String label = writer.plan().label(cluster.plan().cell());
        console.line(label + ": HARNESS FAILED: " + why);
        failures.add(new HarnessFailure(label, why, false));
        cluster.end(Skip.because(HarnessFailure.prevented(why)));
    }

    /** Ends a configuration whose product has failed. Its earlier trials stay valid, and the run continues. */
    void notMeasured(ScheduledCluster cluster, Reason why) {
        // Several clusters of a product may fail in the same way.
        if (givenUp.putIfAbsent(cluster.plan().cell(), why.map(TrialLog::oneLine)) == null) {
            console.line(name(cluster.plan().cell()) + ": NOT MEASURED: "
                    + why.text().strip().replaceAll("\\R", "\n            "));
        }
        cluster.end(Skip.because(why.map(TrialLog::oneLine)));
    }

    /** Keeps only the first of the quoted log lines, which are indented by four spaces under a title. */
    static String oneLine(String why) {
        return why.strip().replaceFirst("(?s)\\.?\n  [^\n]*:\n    ([^\n]*).*?(\n  Full log|$)", ": $1$2")
                .replaceAll("\\s*\\R\\s*", " | ");
    }

    /** Returns why Longhaul stopped testing each such configuration. */
    Map<Cell, Reason> givenUp() {
        return Map.copyOf(givenUp);
    }

    private void leftOut(Cell cell, Map<TrialKind, Integer> trials, Skip why) {
        synchronized (leftOut) {
            trials.forEach((kind, count) -> leftOut.computeIfAbsent(cell, c -> new ArrayList<>())
                    .add(new LeftOut(kind, count, why.reason(), why.cause())));
        }
    }

    /** The trials that were planned and did not run, by cell. */
    Map<Cell, List<LeftOut>> leftOut() {
        Map<Cell, List<LeftOut>> copy = new HashMap<>();
        synchronized (leftOut) {
            leftOut.forEach((cell, left) -> copy.put(cell, List.copyOf(left)));
        }
        return copy;
    }

}

package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.Suite;
import dev.longhaul.chaos.scenario.TrialResult;
import dev.longhaul.chaos.schedule.Schedule;
import dev.longhaul.chaos.schedule.ScheduleWriter;
import dev.longhaul.results.measure.Span;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunWriter;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.report.page.Words;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;

/** Names trials, writes them to the run directory and tells of each in one line. Used by all worlds' threads. */
final class TrialLog {
    private final RunWriter writer;
    private final Console console;
    private final Set<Suite> suites;
    private final RunProgress progress;
    private final ProgressLines lines;
    private final AtomicInteger names = new AtomicInteger();
    private final List<Span> inside = new ArrayList<>();
    private final Map<Cell, List<LeftOut>> leftOut = new HashMap<>();
    private final Map<Cell, Map<TrialKind, Integer>> counted = new ConcurrentHashMap<>();
    private final CountDownLatch first = new CountDownLatch(1);
    private final List<HarnessFailure> failures = new CopyOnWriteArrayList<>();
    private volatile boolean unmeasured;

    TrialLog(RunWriter writer, Console console, Set<Suite> suites, RunProgress progress) {
        this.writer = writer;
        this.console = console;
        this.suites = suites;
        this.progress = progress;
        this.lines = new ProgressLines(console, progress);
    }

    /** So many names are taken. */
    void goOn(int taken) {
        names.set(taken);
    }

    /** A name that no other trial of the run has. */
    String nextName() {
        return "t" + names.incrementAndGet();
    }

    /** Waits until a trial has ended, but no longer than that, ns. */
    void awaitFirst(long most) throws InterruptedException {
        first.await(most, TimeUnit.NANOSECONDS);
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

    /** Keeps the schedule of the next trial as a file that can be given to another run. */
    void playing(Schedule schedule) {
        try {
            ScheduleWriter.write(schedule, writer.directory().resolve("schedules"));
        } catch (IOException lost) {
            writer.fail(lost);
            throw new UncheckedIOException("cannot save schedule " + schedule.name(), lost);
        }
    }

    /** Writes a trial that has ended and prints its line. */
    void ended(Cluster cluster, CellPlan plan, TrialKind kind, String name, long seed, ClusterRecorder flight,
            TrialResult result) {
        Cell cell = plan.cell();
        List<FaultRecord> faults = result.faults(cluster, name);
        List<String> fed = Suite.fedBy(kind, faults.stream().map(FaultRecord::kind).toList(), suites);
        TrialRecord trial = result.record(cluster, name, cell, kind, fed, seed, plan.in(cluster.world()).cap(kind));
        faults.forEach(writer::accept);
        writer.accept(trial);
        synchronized (inside) {
            inside.add(new Span(result.begun(), result.phases().end()));
        }
        if (result.valid()) {
            counted.computeIfAbsent(cell, of -> new ConcurrentHashMap<>()).merge(kind, 1, Integer::sum);
        }
        progress.done(cell, kind, result.phases().end() - result.begun());
        lines.trial(trial, Words.kind(kind, flight.isLeaderless(trial)), flight.told(trial, faults),
                flight.latest().filter(measured -> !measured.exact()).isPresent());
        first.countDown();
    }

    /** How many trials of a cell have run and count, on whatever cluster. */
    int counted(Cell cell, TrialKind kind) {
        return counted.getOrDefault(cell, Map.of()).getOrDefault(kind, 0);
    }

    /** A trial will be repeated. */
    void again(Cell cell, TrialKind kind) {
        progress.again(cell, kind);
    }

    /** The planned trials of a cell that have not run, by kind. */
    Map<TrialKind, Integer> toCome(Cell cell) {
        return progress.toCome(cell);
    }

    /** A configuration has released its cluster, or could not begin. */
    void released(Cell cell) {
        lines.configuration(cell);
    }

    /** No further trial will run. */
    void allEnded() {
        lines.skippedForTime();
    }

    /** Says which invariant ended a cell in virtual time. */
    void violated(Cell cell, String what) {
        console.line(cell.label() + ": VIOLATED: " + what);
        ended(cell, "an invariant was violated: " + what);
    }

    /** Says which trials of a cell were planned and will not run, if any, and why, and keeps that for the run directory. */
    void ended(Cell cell, String why) {
        ended(cell, kind -> why);
    }

    /** The same where trials of some kinds have a reason of their own. */
    void ended(Cell cell, Function<TrialKind, String> why) {
        ended(cell, kind -> true, why);
    }

    /** The same of some kinds alone. */
    void ended(Cell cell, Predicate<TrialKind> kinds, Function<TrialKind, String> why) {
        Map<String, Map<TrialKind, Integer>> reasons = new LinkedHashMap<>();
        progress.ended(cell, kinds).forEach((kind, count) -> reasons
                .computeIfAbsent(why.apply(kind), reason -> new EnumMap<>(TrialKind.class)).put(kind, count));
        reasons.forEach((reason, left) -> {
            leftOut(cell, left, reason);
            lines.skipped(cell, left, reason);
        });
    }

    /** Says that what only time was to end did end before, and why. */
    void brokenOff(Cell cell, String why) {
        leftOut(cell, Map.of(TrialKind.SCHEDULE, 0), why);
        console.line(cell.label() + ": skipped all further trials: " + why);
    }

    /** Records and announces a retry on a new cluster; false if this configuration has had its one retry. */
    boolean retries(Cell cell, String why) {
        if (failures.stream().anyMatch(earlier -> earlier.where().equals(cell.label()))) {
            return false;
        }
        HarnessFailure failure = new HarnessFailure(cell.label(), why, true);
        failures.add(failure);
        console.line(cell.label() + ": retrying on a new cluster after a harness failure: " + failure.cause());
        return true;
    }

    /** Records the failure that ended the thread of a topology. */
    void crashed(String topology, Throwable failure) {
        failures.add(new HarnessFailure(topology, failure.toString(), false));
        console.failure("HARNESS FAILED in " + topology + ":", failure);
    }

    List<HarnessFailure> failures() {
        return List.copyOf(failures);
    }

    /** What went wrong in the harness keeps the rest of the cell from being run. */
    void failed(Cell cell, String why) {
        console.line(cell.label() + ": HARNESS FAILED: " + why);
        failures.add(new HarnessFailure(cell.label(), why, false));
        ended(cell, HarnessFailure.LEFT_OUT + why);
    }

    /** Another system than Longhaul's own did not do what it has to: what was measured of it stays, and the run goes on. */
    void notMeasured(Cell cell, String why) {
        console.line(cell.label() + ": NOT MEASURED: " + why.strip().replaceAll("\\R", "\n            "));
        unmeasured = true;
        ended(cell, oneLine(why));
    }

    /** Keeps only the first of the quoted log lines, which are indented by four spaces under a title. */
    static String oneLine(String why) {
        return why.strip().replaceFirst("(?s)\n  [^\n]*:\n    ([^\n]*).*?(\n  Full log|$)", ": $1$2")
                .replaceAll("\\s*\\R\\s*", " | ");
    }

    /** Whether there was such a system. */
    boolean unmeasured() {
        return unmeasured;
    }

    private void leftOut(Cell cell, Map<TrialKind, Integer> trials, String why) {
        synchronized (leftOut) {
            trials.forEach((kind, count) -> leftOut.computeIfAbsent(cell, c -> new ArrayList<>())
                    .add(new LeftOut(kind, count, why)));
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

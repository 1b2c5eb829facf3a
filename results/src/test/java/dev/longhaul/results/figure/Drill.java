package dev.longhaul.results.figure;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Access.Answer;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.LateStretch;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TransferRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Phases;
import dev.longhaul.results.record.TrialRecord.Traffic;
import dev.longhaul.results.verdict.Assessment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A run of one product in three regions, put together operation by operation. Times in ms; each trial's fault strikes at 1000, node 0, in us, if not told otherwise. */
public final class Drill {
    public static final long MS = 1_000_000;
    private static final Timeouts SHIPPED = new Timeouts(1000 * MS, 2000 * MS, 100 * MS);
    private static final long BEGIN = 1000;
    private static final long HEALING = 10_000;
    private static final long END = 12_000;

    private final List<SystemRecord> systems = new ArrayList<>();
    private final List<Cell> cells = new ArrayList<>();
    private final String world;
    private final int earlier;
    private String backend = "containers";
    private Cell cell;
    private final List<TrialRecord> trials = new ArrayList<>();
    private final List<RunEvent> events = new ArrayList<>();
    private final List<FaultRecord> faults = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final List<Access> accesses = new ArrayList<>();
    private final List<ManualStep> steps = new ArrayList<>();
    private final List<LateStretch> late = new ArrayList<>();
    private final Map<String, Long> objectives = new TreeMap<>();
    private final Map<String, String> versions = new HashMap<>();
    private final Map<TrialKind, Integer> planned = new EnumMap<>(TrialKind.class);
    private final List<LeftOut> leftOut = new ArrayList<>();
    private String trial = "";
    private long version;
    private boolean packets;
    private boolean oneCluster;

    public Drill() {
        this("wide");
    }

    /** In a world of another name. */
    public Drill(String world) {
        this(world, 0);
    }

    /** Numbers its trials after so many earlier ones, for {@link #join}. */
    public Drill(String world, int earlier) {
        this.world = world;
        this.earlier = earlier;
        system("store", "A store");
    }

    /** What follows is done to this one, and no more to the one before. */
    public Drill system(String name, String title) {
        return system(name, title, SHIPPED);
    }

    public Drill system(String name, String title, Timeouts defaults) {
        if (trials.isEmpty()) {
            systems.clear();
            cells.clear();
        }
        cell = new Cell(world, name, defaults, "all");
        cells.add(cell);
        systems.add(new SystemRecord(name, title, "1.2", "MIT", name + ":1.2", "longhaul-links", defaults, false,
                FollowerTimer.RESET)
                .withCategory("store"));
        return this;
    }

    /** The latest system does this job. */
    public Drill category(String job) {
        systems.add(systems.remove(systems.size() - 1).withCategory(job));
        return this;
    }

    /** It ran already, and all clients stood at one place. */
    public Drill installation() {
        backend = "installation";
        return this;
    }

    /** The links carried packets. */
    public Drill packets() {
        packets = true;
        return this;
    }

    /** The latest system is the one descriptor of this run, with these sysctls. */
    public Drill sysctls(Map<String, String> set) {
        systems.add(systems.remove(systems.size() - 1).withSysctls("store.yaml", set).withKernel(
                Map.of("version", "6.1.0", "tcp_retries2", set.getOrDefault("tcp_retries2", "15"))));
        return this;
    }

    /** The latest trial recovered after a fault of this length. A negative time is a lower bound. */
    public Drill recovered(long length, long served, long redundant, boolean caughtUp) {
        long heal = at(HEALING);
        RecoveryRecord seen = new RecoveryRecord(length * MS, heal, served < 0 ? 0 : heal + served * MS,
                redundant < 0 ? 0 : heal + redundant * MS, heal + Math.max(Math.abs(served), Math.abs(redundant)) * MS,
                caughtUp);
        trials.add(trials.remove(trials.size() - 1).withRecovery(seen));
        return this;
    }

    /** What follows is done to a system with this many values of 1,000 bytes. */
    public Drill filled(String name, String label, long keys, Map<String, Long> extras) {
        FillRecord fill = new FillRecord(name, label, keys, 1000, extras, "snapshot-count=100");
        system(fill.variant(), name);
        systems.set(systems.size() - 1,
                new SystemRecord(name, name, "1.2", "MIT", "", "longhaul-links", SHIPPED, false, FollowerTimer.RESET)
                        .withCategory("store")
                        .withFill(fill));
        return this;
    }

    /** The latest trial moved its data at 100 Mbit/s from 4000 on, in this time. A negative time is a lower bound. */
    public Drill moved(long time, TransferRecord.Keys keys) {
        long from = at(4000);
        long end = from + Math.abs(time) * MS;
        trials.add(trials.remove(trials.size() - 1).withTransfer(
                new TransferRecord(1, from, time < 0 ? 0 : end, end, 100_000_000, -1, 1, 0, 0, keys)));
        return this;
    }

    /** The latest trial is not valid. */
    public Drill invalid(String reason) {
        return ended(trials.get(trials.size() - 1).outcome(), false, reason);
    }

    /** Replaces how the latest trial ended. */
    public Drill ended(TrialRecord.Outcome outcome, boolean valid, String reason) {
        TrialRecord last = trials.remove(trials.size() - 1);
        trials.add(new TrialRecord(last.t(), last.cluster(), last.trial(), last.cell(), last.backend(), last.kind(),
                last.suites(), last.seed(), last.cap(), last.phases(), outcome, valid, reason, last.leader(),
                last.before(), last.after(), last.traffic(), last.recovery(), last.transfer()));
        return this;
    }

    public Drill objective(String name, long limit) {
        objectives.put(name, limit);
        return this;
    }

    public Drill version(String key, String value) {
        versions.put(key, value);
        return this;
    }

    /** None of the nodes of the latest system ever leads. */
    public Drill leaderless() {
        SystemRecord last = systems.remove(systems.size() - 1);
        systems.add(new SystemRecord(last.name(), last.title(), last.version(), last.licence(), last.image(),
                last.links(), last.shipped(), last.alone(), last.timer(), last.settings(), true)
                .withCategory(last.category()));
        return this;
    }

    /** What follows belongs to a new trial of this kind, which hits node 0. */
    public Drill trial(TrialKind kind) {
        return trial(kind, 0);
    }

    /** What follows belongs to a new trial of this kind. */
    public Drill trial(TrialKind kind, int hit) {
        int number = earlier + trials.size() + 1;
        trial = "t" + number;
        long t = offset();
        trials.add(new TrialRecord(t, cluster(), trial, cell, backend, kind, List.of(), 1, 9000 * MS,
                new Phases(t + 1, t + 500 * MS, t + BEGIN * MS, t + HEALING * MS, t + 11_000 * MS, t + 11_500 * MS,
                        t + END * MS),
                TrialRecord.Outcome.OK, true, "", leads() ? 0 : RunEvent.NO_LEADER, List.of(), List.of(), List.of()));
        if (kind.takesTheLeader()) {
            faults.add(new FaultRecord(t + BEGIN * MS, cluster(), trial, kind.name().toLowerCase(java.util.Locale.ROOT),
                    "leader", List.of(hit), t + BEGIN * MS, t + BEGIN * MS, t + HEALING * MS, t + 11_000 * MS, ""));
        }
        return this;
    }

    /** Adds a fault to the latest trial. */
    public Drill fault(String kind, int node, long from, long to) {
        faults.add(new FaultRecord(at(from), cluster(), trial, kind, "node " + node, List.of(node), at(from), at(from),
                at(to), at(to), ""));
        return this;
    }

    private boolean leads() {
        return !systems.get(systems.size() - 1).leaderless();
    }

    private long offset() {
        return (earlier + trials.size() + 1L) * 20_000 * MS;
    }

    private String cluster() {
        return "c" + (oneCluster ? cell.system() : trial);
    }

    /** All further trials of a system share one cluster. */
    public Drill oneCluster() {
        oneCluster = true;
        return this;
    }

    private long at(long ms) {
        return trials.get(trials.size() - 1).t() + ms * MS;
    }

    /** This node leads from the begin of the trial on, and all know it. */
    public Drill leads(int node) {
        events.add(new RunEvent.RoleChanged(at(0), cluster(), trial, node, Role.Leader, 1));
        for (int other = 0; other < 3; other++) {
            events.add(new RunEvent.LeaderChanged(at(1), cluster(), trial, other, node, 1));
        }
        return this;
    }

    public Drill write(String client, long from, long to, Outcome outcome) {
        return operation(client, "put", "k" + client, "v" + operations.size(), from, to, outcome,
                outcome == Outcome.OK ? ++version : 0);
    }

    /** The same of a key that others may use. */
    public Drill write(String client, String key, long from, long to) {
        return operation(client, "put", key, "v" + operations.size(), from, to, Outcome.OK, ++version);
    }

    public Drill read(String client, long from, long to, Outcome outcome) {
        return operation(client, "get", "k" + client, "", from, to, outcome, 0);
    }

    /** A read of one node's own state. */
    public Drill readLocally(String client, long from, long to) {
        return operation(client, "stale_get", "k" + client, "", from, to, Outcome.OK, 0);
    }

    /** A read that found the client's latest write. */
    public Drill readBack(String client, long from, long to) {
        Operation last = operations.get(operations.size() - 1);
        return operation(client, "get", "k" + client, last.value(), from, to, Outcome.OK, last.version());
    }

    /** A read that found this version. */
    public Drill found(String client, String key, long found, long from, long to) {
        return operation(client, "get", key, "v", from, to, Outcome.OK, found);
    }

    private Drill operation(String client, String op, String key, String value, long from, long to, Outcome outcome,
            long stands) {
        operations.add(new Operation(at(from), cluster(), trial, client, operations.size(), op, trial + key, value,
                outcome, at(from), at(to), 1, 1, stands, 1));
        return this;
    }

    public Drill access(String thing, String client, long from, long to, Answer answer) {
        accesses.add(new Access(at(from), cluster(), trial, thing + "-" + trial, client, 1, at(to), answer));
        return this;
    }

    /** The client had not begun what was due from then on. */
    public Drill late(String client, long from, long to) {
        late.add(new LateStretch(cluster(), client, at(from), at(to)));
        return this;
    }

    /** Somebody did this by a command. */
    public Drill step(String what, ManualStep.Purpose purpose, long from, long to) {
        steps.add(new ManualStep(at(from), cluster(), trial, what, purpose, ManualStep.By.COMMAND, at(to), true));
        return this;
    }

    /** Nodes 0 and 1 sent so many bytes to each other, each, in the window of the latest trial. */
    public Drill sent(long bytes) {
        TrialRecord last = trials.remove(trials.size() - 1);
        trials.add(new TrialRecord(last.t(), last.cluster(), last.trial(), last.cell(), last.backend(), last.kind(),
                last.suites(), last.seed(), last.cap(), last.phases(), last.outcome(), last.valid(), last.reason(),
                last.leader(), last.before(), last.after(),
                List.of(new Traffic(0, 1, "us", "eu", 0, bytes), new Traffic(1, 0, "eu", "us", 0, bytes))));
        return this;
    }

    /** So many trials of this kind were planned of each system. */
    public Drill planned(TrialKind kind, int count) {
        planned.put(kind, count);
        return this;
    }

    public Drill leftOut(TrialKind kind, String why) {
        leftOut.add(new LeftOut(kind, 1, why));
        return this;
    }

    /** Reads each written key at the end of its trial. Without that, the safety checks are undecided. */
    public Drill verified() {
        Map<String, Operation> latest = new TreeMap<>();
        operations.stream().filter(one -> one.writes() && one.outcome() == Outcome.OK)
                .forEach(write -> latest.put(write.key(), write));
        for (Operation write : latest.values()) {
            long end = trials.stream().filter(one -> one.trial().equals(write.trial())).findFirst().orElseThrow()
                    .phases().end();
            operations.add(new Operation(end - 20 * MS, write.cluster(), write.trial(), write.client(),
                    operations.size(), "get", write.key(), write.value(), Outcome.OK, end - 20 * MS, end - 10 * MS, 1,
                    1, write.version(), 1));
        }
        return this;
    }

    public Run run() {
        List<String> regions = List.of("us", "eu", "ap");
        WorldRecord world = new WorldRecord(this.world, "Three <regions>", regions, regions, List.of(), List.of(),
                new TreeMap<>(Map.of("links", "assumed")), List.of(), List.of());
        RunHeader header = new RunHeader(RunHeader.FORMAT, "drill", "2026-01-01T00:00:00Z", "longhaul run", 1,
                backend, "", Map.of(), List.of(world),
                systems, cells.stream().map(one -> new PlannedCell(one, planned, leftOut)).toList(), objectives,
                Map.of(), versions, "complete", 0, 1,
                1);
        if (packets) {
            header = new RunHeader(header.format(), header.id(), header.startedAt(), header.command(), 1, backend, "",
                    Map.of(), header.worlds(), systems, header.cells(), objectives, Map.of(), versions, "complete", 0,
                    1,
                    1, List.of(), List.of(), header.backendDescription().withLinks(LinkKind.PACKETS), Map.of());
        }
        return Run.of(Path.of("drill"), header).withTrials(trials).withEvents(events).withFaults(faults)
                .withOperations(operations).withAccesses(accesses).withSteps(steps).withLate(late);
    }

    /** Returns one run with the topologies of two drills of the same systems. */
    public static Run join(Run first, Run second) {
        RunHeader h = first.header();
        return first.withHeader(new RunHeader(h.format(), h.id(), h.startedAt(), h.command(), h.seed(), h.backend(), "",
                Map.of(), both(h.worlds(), second.header().worlds()), h.systems(),
                both(h.cells(), second.header().cells()), h.objectives(), Map.of(), Map.of(), h.status(), 0, 1, 1))
                .withTrials(both(first.trials(), second.trials())).withEvents(both(first.events(), second.events()))
                .withFaults(both(first.faults(), second.faults()))
                .withOperations(both(first.operations(), second.operations()))
                .withAccesses(both(first.accesses(), second.accesses()));
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
        List<T> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }

    FigureSet figures() {
        return assessment().figures();
    }

    Assessment assessment() {
        return Analysis.of(run()).evaluation().assessments().get(0);
    }
}

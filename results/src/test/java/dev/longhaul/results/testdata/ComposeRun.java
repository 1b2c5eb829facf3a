package dev.longhaul.results.testdata;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/**
 * Builds the run of a Compose project: lb and db1 in us, db2 in eu and db3 in ap. Times are milliseconds after the
 * fault. The failover estimate is 5 s. Each client writes, taking 100 ms, and then reads, every 500 ms.
 */
public final class ComposeRun {
    public static final long MS = 1_000_000;
    public static final List<String> SERVICES = List.of("lb", "db1", "db2", "db3");
    private static final List<String> NODES = List.of("us", "us", "eu", "ap");
    private static final List<String> CLIENTS = List.of("us", "eu", "ap");
    private static final long ESTIMATE = 5000;
    private static final long LIMIT = 3 * ESTIMATE;
    private static final Cell CELL = new Cell("wide/shop", "shop", new Timeouts(ESTIMATE * MS, ESTIMATE * MS, MS),
            "all");

    private final List<TrialRecord> trials = new ArrayList<>();
    private final List<FaultRecord> faults = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final List<RunEvent> events = new ArrayList<>();
    private String read = "get";
    private boolean valid = true;
    private long origin;
    private String trial;

    public ComposeRun localReads() {
        read = "stale_get";
        return this;
    }

    /** The following trials are invalid. */
    public ComposeRun invalid() {
        valid = false;
        return this;
    }

    /** Adds a harmless trial for every target and kind of fault, and a write latency trial. */
    public ComposeRun everyTarget() {
        SERVICES.forEach(service -> outage(TrialKind.KILL, service, 0, 0).outage(TrialKind.CUT_OFF, service, 0, 0));
        CLIENTS.forEach(region -> outage(TrialKind.REGION_LOSS, region, 0, 0));
        return outage(TrialKind.CUT_OFF, "us", 0, 0).outage(TrialKind.WRITES, "", 0, 0);
    }

    /** Adds a trial in which these clients, or all, are refused until the heal. */
    public ComposeRun stops(TrialKind kind, String target, String... clients) {
        return outage(kind, target, 0, LIMIT, clients);
    }

    /** Adds a trial in which these clients, or all, are refused for a time. Isolated clients always are. */
    public ComposeRun outage(TrialKind kind, String target, long from, long to, String... clients) {
        trial = "s" + (trials.size() + 1);
        origin = (trials.size() + 1) * 100_000L;
        long heal = Math.min(LIMIT, Math.max(ESTIMATE, to + 500));
        List<Integer> nodes = IntStream.range(0, NODES.size())
                .filter(node -> SERVICES.get(node).equals(target) || NODES.get(node).equals(target)).boxed().toList();
        FaultRecord fault = new FaultRecord(at(0), trial, trial, kind.name().toLowerCase(Locale.ROOT),
                CLIENTS.contains(target) ? "region " + target : target, nodes, at(0), at(0), at(heal), at(heal), "");
        TrialRecord record = new TrialRecord(at(-2000), trial, trial, CELL, "containers", kind, List.of(), 1,
                LIMIT * MS,
                new Phases(at(-2000), at(-1000), at(0), at(heal), at(heal), at(heal + 100), at(heal + 2000)),
                to >= LIMIT ? Outcome.CENSORED : Outcome.OK, valid, "", RunEvent.NO_LEADER, List.of(), List.of(),
                List.of());
        if (kind != TrialKind.WRITES) {
            faults.add(fault);
            record = record.withRecovery(
                    new RecoveryRecord(heal * MS, at(heal), at(heal + 100), at(heal + 900), at(heal + 900), false));
        }
        trials.add(record);
        for (String client : CLIENTS) {
            boolean hit = clients.length == 0 || List.of(clients).contains(client);
            requests(client, heal + 1000,
                    t -> hit && t >= from && t < to || fault.cutsOff(client, NODES) && t >= 0 && t < heal);
        }
        return this;
    }

    private void requests(String client, long end, LongPredicate refused) {
        for (long t = -1000; t < end; t += 500) {
            Operation.Outcome outcome = refused.test(t) ? Operation.Outcome.REFUSED : Operation.Outcome.OK;
            request(client, "put", "v" + t, t, 100, outcome);
            request(client, read, refused.test(t) ? "" : "v" + t, t + 200, 20, outcome);
        }
    }

    private void request(String client, String op, String value, long t, long took, Operation.Outcome outcome) {
        operations.add(new Operation(at(t), trial, trial, client, CLIENTS.indexOf(client), op, trial + client, value,
                outcome, at(t), at(t + took), -1, 0, 0, -1));
    }

    /** In the latest trial, a client in eu reads its first value at this time. */
    public ComposeRun readsFirstValue(long t) {
        request("eu", read, "v-1000", t, 20, Operation.Outcome.OK);
        return this;
    }

    /** In the latest trial, the polls saw a service as leader for this time. */
    public ComposeRun leads(String service, long from, long to) {
        int node = SERVICES.indexOf(service);
        long term = events.size() + 1L;
        events.add(new RunEvent.RoleChanged(at(from), trial, trial, node, Role.Leader, term));
        events.add(to == 0
                ? new RunEvent.Down(at(to), trial, trial, node)
                : new RunEvent.RoleChanged(at(to), trial, trial, node, Role.Follower, term));
        return this;
    }

    private long at(long ms) {
        return (origin + ms) * MS;
    }

    public Run run() {
        return run(Map.of(), 0);
    }

    public Run run(Map<String, Long> objectives, int exitCode) {
        SystemRecord system = new SystemRecord("shop", "shop", "", "", "", "", CELL.timeouts(), false,
                FollowerTimer.RESET, Map.of(), true).withServices(SERVICES);
        PlannedCell plan = new PlannedCell(CELL,
                Map.of(TrialKind.KILL, 4, TrialKind.CUT_OFF, 5, TrialKind.REGION_LOSS, 3), List.of());
        RunHeader header = new RunHeader(RunHeader.FORMAT, "compose", "2026-01-01T00:00:00Z", "longhaul run", 1,
                "containers", "", Map.of(),
                List.of(new WorldRecord(CELL.world(), "", NODES, CLIENTS, List.of(), List.of(), Map.of(), List.of(),
                        List.of())),
                List.of(system), List.of(plan), objectives, Map.of(), Map.of(), "complete", exitCode, 1, 1);
        return Run.of(Path.of("compose"), header).withTrials(trials).withEvents(events).withFaults(faults)
                .withOperations(operations);
    }
}

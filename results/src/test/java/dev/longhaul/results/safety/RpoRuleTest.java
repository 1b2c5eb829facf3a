package dev.longhaul.results.safety;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Probe.Result;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.safety.answer.Violation.Kind;
import dev.longhaul.results.safety.answer.Violation.Ruling;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Planted failovers. Times are in milliseconds: the fault hits node 0 at 4,500, and is healed at 11,500. */
class RpoRuleTest {
    private static final long MS = Drill.MS;
    private static final long HOUR = 3_600_000;
    /** The probes of a kill that loses nothing between 0 and 4,000. */
    private static final String NO_LOSS = ".....ff.....";

    private final Run base = new Drill().trial(TrialKind.KILL).run();
    private final TrialRecord trial = base.trials().getFirst();
    private final String near = base.header().worlds().getFirst().nodes().get(0);
    private final String far = base.header().worlds().getFirst().nodes().get(1);
    private final List<Probe> probes = new ArrayList<>();
    private final List<Operation> history = new ArrayList<>();

    /** One write a second: "." is kept, "x" lost, "c" corrupted, "d" a lost delete, "f" fails and "-" is not sent. */
    private void probes(String client, String pattern) {
        for (int second = 0; second < pattern.length(); second++) {
            char fate = pattern.charAt(second);
            String key = client + second;
            if (fate != '-') {
                probe(second * 1000L, client, fate == 'd' ? Probe.Kind.DELETE : Probe.Kind.WRITE, key,
                        fate == 'f' ? Result.FAILED : Result.OK);
                probe(20_000, client, Probe.Kind.READ_BACK, key, switch (fate) {
                    case 'x' -> Result.MISSING;
                    case 'c' -> Result.CORRUPTED;
                    case 'd' -> Result.RETURNED;
                    default -> Result.OK;
                });
            }
        }
    }

    private void probe(long at, String client, Probe.Kind kind, String key, Result result) {
        probes.add(new Probe(at * MS, trial.cluster(), trial.trial(), client, kind, key, false, result, (at + 10) * MS,
                0));
    }

    /** Takes requests on one key, such as "put a 100, get a 200". */
    private void workload(String client, String requests) {
        for (String request : requests.split(", ")) {
            String[] words = request.split(" ");
            long at = Long.parseLong(words[2]) * MS;
            history.add(new Operation(at, trial.cluster(), trial.trial(), client, client.equals(near) ? 0 : 1, words[0],
                    "k", words[1], Operation.Outcome.OK, at, at + 10 * MS, 0, 0, 0, 0));
        }
    }

    private Safety check(String fault, long rpo) {
        FaultRecord injected = new FaultRecord(4500 * MS, trial.cluster(), trial.trial(), fault, "leader", List.of(0),
                4500 * MS, 4500 * MS, 11_500 * MS, 11_600 * MS, "");
        return Safety.of(base.withHeader(base.header().withObjectives(Map.of("rpo", rpo * MS)))
                .withFaults(List.of(injected)).withProbes(probes).withOperations(history));
    }

    private static List<Ruling> rulings(Safety safety) {
        return safety.checks().stream().flatMap(check -> check.violations().stream()).map(Violation::ruling).distinct()
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"kill, ...xxff....., 2000, ALLOWED", "kill, ...dxff....., 2000, ALLOWED",
            "kill, ...xxff....., 0, NONE", "kill, ...xxff....., 1400, BEYOND_RPO",
            "kill, .xx..ff....., 60000, OLDER_DATA", "kill, ..x.xff....., 60000, OLDER_DATA",
            "kill, .d...ff....., 60000, OLDER_DATA", "kill, xxxxxff....., 60000, UNBOUNDED",
            "kill, .....ffxx..., 60000, NO_FAILOVER", "kill, .....ff......xx, 60000, NO_FAILOVER",
            "slow, ...xxff....., 60000, NO_FAILOVER", "kill, ....cff....., 60000, NONE"})
    void onlyTheLatestWritesOfAFailoverMayBeLost(String fault, String pattern, long rpo, Ruling expected) {
        probes(far, pattern);
        Safety safety = check(fault, rpo);

        assertEquals(List.of(expected), rulings(safety));
        assertEquals(expected == Ruling.ALLOWED ? Answer.OK : Answer.ILLEGAL, safety.answer());
        assertEquals(safety.answer(), safety.within(any -> true).answer());
    }

    @ParameterizedTest
    @CsvSource({"....xxxffff, ....xfff..., ALLOWED", "....xxxxxxx, ....xfff..., TWO_PRIMARIES",
            "....x----xx, ....xfff..., TWO_PRIMARIES", "..........., .....fffxxx, TWO_PRIMARIES"})
    void anIsolatedPrimaryMustStopBeforeItsSuccessorStarts(String isolated, String others, Ruling expected) {
        probes(near, isolated);
        probes(far, others);

        assertEquals(List.of(expected), rulings(check("cut_off", HOUR)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"put a 100, put b 4200, get b 4300, get a 8000, put c 9000, get c 9500",
            "put a 100, put b 4200, get a 8000, get a 9000",
            "append a; 100, append b; 4200, get a;b; 4300, get a; 8000, append c; 8500, get a;c; 9000"})
    void readsThatOnlyMissTheLatestWritesAreAllowed(String requests) {
        probes(far, NO_LOSS);
        workload(far, requests);
        Safety safety = check("kill", 1000);

        assertEquals(List.of(Ruling.ALLOWED), rulings(safety));
        assertEquals(Answer.OK, safety.answer());
        assertEquals(List.of(), safety.illegal());
        assertEquals(Answer.ILLEGAL, check("kill", 0).answer());
        assertEquals(Answer.ILLEGAL, check("kill", 200).answer());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"an older write is missed | put a 100, put b 1500, get a 8000, put c 9000",
            "the write comes back | put a 100, put b 4200, get a 8000, get b 9000",
            "it replaces a newer one | put a 100, put b 4200, put c 8000, get b 9000, put d 9500, get d 9900",
            "it goes later | put a 100, put b 4200, get b 8000, get a 9000",
            "the old primary was stale | put a 100, put b 4100, get a 4200, put c 8000, get c 9000",
            "the successor is stale | put a 100, put b 4200, get a 8000, put c 8500, get a 9000, get c 9500",
            "nobody wrote the value | put a 100, put b 4200, get z 4300, get a 8000",
            "an element comes back | append a; 100, append b; 4200, get a; 8000, get a;b; 9000"})
    void anyOtherAnomalyBesideAnAllowedLossIsUnsafe(String anomaly, String requests) {
        probes(far, "...xxff.....");
        workload(far, requests);
        Safety safety = check("kill", HOUR);

        assertEquals(Answer.ILLEGAL, safety.answer(), anomaly);
        assertTrue(safety.violations().stream().anyMatch(one -> one.kind() == Kind.NOT_LINEARIZABLE), anomaly);
        assertFalse(safety.allowed().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"6500, OK", "9500, ILLEGAL"})
    void anIsolatedPrimaryMayServeItsLostWritesOnlyUntilItsSuccessorStarts(long read, Answer expected) {
        probes(near, "....xxxffff");
        probes(far, "....xfff...");
        workload(near, "put a 100, put b 6300, get b " + read);
        workload(far, "get a 8200, put c 8500, get c 12000");

        assertEquals(expected, check("cut_off", HOUR).answer());
    }
}

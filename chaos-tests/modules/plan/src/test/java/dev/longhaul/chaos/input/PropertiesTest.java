package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.scheduler.Estimate;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PropertiesTest {
    private static final long MS = 1_000_000;

    @Test
    void withoutPropertiesTheDefaultMatrixRuns() {
        RunConfig selection = selection(Map.of());
        assertEquals(List.of("single-zone", "three-az", "us-eu-ap"),
                selection.worlds().stream().map(World::name).toList());
        assertEquals(List.of("50-100", "150-300", "800-1200"),
                selection.timeouts().stream().map(Timeouts::label).toList());
        assertEquals("all", selection.protection());
        assertEquals(EnumSet.range(Suite.ELECTION_FREQUENCY, Suite.SAFETY), selection.suites());
        assertEquals(OptionalInt.empty(), selection.trials());
        assertEquals(RunConfig.NO_BUDGET, selection.budget());
        assertEquals(7, selection.seed());
    }

    @Test
    void theRunOfTheDecisionPageHasOtherDefaultsWhichWhatIsGivenGoesBefore() {
        RunConfig selection = new RunProperties(Map.of("regions", "three-az", "objective.rto", "5s")).decision(7);
        assertEquals(List.of("three-az"), selection.worlds().stream().map(World::name).toList());
        assertEquals(List.of("longhaul", "etcd", "openbao"),
                selection.systems().stream().map(SystemChoice::name).toList());
        assertTrue(selection.suites().contains(Suite.REVOCATION));
        assertEquals("mvn verify -Pdecision -Dobjective.rto=5s -Dregions=three-az -Dseed=7", selection.command());
    }

    @Test
    void settingsOfNodesGoToRealOnesAsFlags() {
        RunConfig selection = selection(Map.of("node.reads", "Lease", "node.preferred-leaders", "0, 2"));
        assertEquals(List.of("--reads", "lease", "--preferred-leaders", "0,2"), selection.tuning().arguments());
        assertEquals(0, selection.get(Settings.TWIN));
        assertEquals(List.of(), selection(Map.of()).tuning().arguments());
        assertEquals(Optional.of("-Dnode.reads"), selection.notSimulated());
        assertEquals(Optional.empty(), selection(Map.of("node.preferred-leaders", "0")).notSimulated());
        assertEquals("--reads log --preferred-leaders 1 --segment-bytes 65536 --election-timer reset"
                + " --node-timeouts 2:40-80",
                String.join(" ", selection(Map.of("node.timeouts", "2:40-80",
                        "node.election-timer", "reset", "node.segment-bytes", "65536", "node.preferred-leaders", "1",
                        "node.reads", "log")).tuning().arguments()),
                "the order of the title in run.json");
        assertTold("node.reads", "leese", "did you mean 'lease'?");
        assertTold("node.preferred-leaders", "us-east-1", "for example 0,1");
        assertTold("node.segment-bytes", "1MB", "for example 1048576");
        Map<String, String> simulated = Map.of("node.reads", "index", "cluster", "simulated");
        assertTrue(assertThrows(BadChoice.class, () -> selection(simulated)).getMessage()
                .contains("Use -Dcluster=processes"));
    }

    @Test
    void simulatedNodesAndTwinsHaveTheElectionTimerToo() {
        Map<String, String> real = Map.of("node.election-timer", "last-contact");
        assertEquals(List.of("--election-timer", "last-contact"), selection(real).tuning().arguments());
        assertEquals(selection(Map.of()).get(Settings.TWIN), selection(real).get(Settings.TWIN));
        assertEquals(List.of("--election-timer", "last-contact"),
                selection(Map.of("node.election-timer", "last-contact", "cluster", "simulated")).tuning().arguments());
        assertTold("node.election-timer", "last-contract", "did you mean 'last-contact'?");
    }

    @Test
    void singleNodesMayHaveOtherTimeoutsThanTheSlowestOnes() {
        Map<String, String> mixed = Map.of("timeouts", "5000-10000/500", "cluster", "simulated", "node.timeouts",
                "0: 1s-2000/100, 2:1000-2000");
        assertEquals(List.of("--node-timeouts", "0:1000-2000/100,2:1000-2000"), selection(mixed).tuning().arguments());
        Map<String, String> refused = Map.of("0=1000-2000", "Use NODE:MIN-MAX", "3:1000-2000",
                "there is no node 3. Topology single-zone has nodes 0 to 2", "1:2000-1000", "node 1: ", "1:adaptive",
                "'adaptive' cannot be set for a single node", "1:1000-2000,1:1000-2000", "node 1 is listed twice",
                "1:5000-12000",
                "a longer timeout than -Dtimeouts=5000-10000/500");
        refused.forEach((value, cure) -> {
            Map<String, String> wrong = Map.of("timeouts", "5000-10000/500", "node.timeouts", value);
            String message = assertThrows(BadChoice.class, () -> selection(wrong)).getMessage();
            assertTrue(message.startsWith("-Dnode.timeouts=" + value + ": ") && message.contains(cure), message);
        });
    }

    @Test
    void timeoutsMayFollowTheLinksBesideFixedOnes() {
        assertEquals(List.of("800-1200", "adaptive"),
                selection(Map.of("timeouts", "800-1200,adaptive")).timeouts().stream().map(Timeouts::label).toList());
        assertTold("timeouts", "adaptiv", "or 'adaptive'");
        for (Map.Entry<String, String> fixed : Map.of("node.election-timer", "last-contact", "node.reads", "lease")
                .entrySet()) {
            Map<String, String> both = Map.of("timeouts", "adaptive", fixed.getKey(), fixed.getValue());
            assertTrue(assertThrows(BadChoice.class, () -> selection(both)).getMessage()
                    .contains("needs fixed timeouts"));
        }
        Map<String, String> product = Map.of("timeouts", "adaptive", "systems", "etcd");
        assertTrue(assertThrows(BadChoice.class, () -> selection(product)).getMessage()
                .contains("only the built-in Raft node supports adaptive timeouts"));
    }

    @Test
    void limitsOfTheDecisionMayBeNoneAndOthersMayNot() {
        assertEquals(Map.of("rpo", 0L, "revocation", 0L, "enforce", 1L), new RunProperties(Map.of("objective.rpo", "0",
                "objective.revocation", "0", "objective.enforce", "true")).run(7).objectives());
        assertTold("objective.timeToLeader", "0s", "must be above 0");
        assertTold("objective.rtoo", "5s", "did you mean 'objective.rto'?");
    }

    @Test
    void switchesListsAndRangesAreWrittenAsAnywhereElse() {
        for (String on : List.of("on", "yes", "True")) {
            assertEquals(Map.of("enforce", 1L), selection(Map.of("objective.enforce", on)).objectives());
        }
        assertTold("objective.enforce", "always", "Valid values: on, off");
        assertEquals(List.of("--preferred-leaders", "0,1"),
                selection(Map.of("node.preferred-leaders", "[0, 1]")).tuning().arguments());
        assertEquals(new Timeouts(1000 * MS, 1200 * MS, 500 * MS),
                selection(Map.of("timeouts", "1s-1200")).timeouts().get(0));
    }

    @Test
    void whereNothingStandsBetweenTheNodesThereIsNoDistanceAndNoCut() {
        RunConfig selection = new RunProperties(Map.of("links", "none", "cluster", "containers")).run(7);
        assertEquals(List.of("single-zone"), selection.worlds().stream().map(World::name).toList());
        assertEquals(Set.of(TrialKind.COLD_START, TrialKind.KILL), selection.faults());
        Map<String, String> far = Map.of("links", "none", "regions", "us-eu-ap");
        assertTrue(assertThrows(BadChoice.class, () -> new RunProperties(far).run(7)).getMessage()
                .contains("Use -Dregions=single-zone"));
        for (String faults : List.of("kill,cut-off", "kill,slow", "random")) {
            Map<String, String> cut = Map.of("links", "none", "faults", faults);
            assertTrue(assertThrows(BadChoice.class, () -> new RunProperties(cut).run(7)).getMessage()
                    .contains("Use -Dfaults=kill"), faults);
        }
    }

    @Test
    void aMisspeltWorldIsRefusedWithTheNearestRightOne() {
        assertTold("regions", "us-eu-pa", "did you mean 'us-eu-ap'?");
    }

    @Test
    void aMisspeltSuiteIsRefusedWithTheNearestRightOne() {
        assertTold("suites", "TimeToLaeder", "did you mean 'TimeToLeader'?");
    }

    @Test
    void aMisspeltFaultIsRefusedWithTheNearestRightOne() {
        assertTold("faults", "kil", "did you mean 'kill'?");
    }

    @Test
    void aMisspeltProtectionIsRefusedWithTheNearestRightOne() {
        assertTold("protection", "prevoet", "did you mean 'prevote'?");
    }

    @Test
    void aMisspeltPropertyIsRefusedWithTheRightOne() {
        assertTold("region", "us-eu-ap", "did you mean -Dregions?");
        assertTold("reigons", "us-eu-ap", "did you mean -Dregions?");
        assertTold("fualts", "kill", "did you mean -Dfaults?");
        assertTold("lod", "off", "did you mean -Dload?");
    }

    @Test
    void propertiesOfOthersAreLeftAlone() {
        assertEquals(7, selection(Map.of("user.timezone", "UTC", "trailing", "x")).seed());
    }

    @Test
    void safetyAloneMeansEveryFault() {
        RunConfig safety = selection(Map.of("suites", "Safety", "regions", "us-eu-ap"));
        assertTrue(safety.schedules().size() > 20, () -> safety.schedules().toString());
        assertEquals(1, selection(Map.of("suites", "Safety", "faults", "pause")).schedules().size());
    }

    @Test
    void aPlanWithoutTrialsIsRefused() {
        RunConfig nothing = selection(Map.of("suites", "Safety", "faults", "kill"));
        BadChoice refused = assertThrows(BadChoice.class, () -> Plan.of(nothing));
        assertTrue(refused.getMessage().contains("for example -Dfaults=each"), refused::getMessage);
    }

    @Test
    void timeoutsTakeAHeartbeatOfTheirOwn() {
        Timeouts timeouts = selection(Map.of("timeouts", "1000-2000/100,2.5-5")).timeouts().get(0);
        assertEquals(new Timeouts(1000 * MS, 2000 * MS, 100 * MS), timeouts);
    }

    @Test
    void aTimeoutThatEndsBeforeItBeginsIsRefused() {
        assertTold("timeouts", "300-150", "0 < HEARTBEAT < MIN <= MAX");
    }

    @Test
    void aHeartbeatAsLongAsTheTimeoutIsRefused() {
        assertTold("timeouts", "150-300/150", "0 < HEARTBEAT < MIN <= MAX");
    }

    @Test
    void aWordThatIsNoTimeoutIsRefusedWithAnExample() {
        assertTold("timeouts", "fast", "for example 150-300/50");
    }

    @Test
    void aWorkloadIsChosenByItsName() {
        assertEquals(Workload.Kind.MIXED.mix(), selection(Map.of()).workload().mix());
        assertEquals(Workload.Kind.READ_ONLY.mix(), selection(Map.of("workload", "read-only")).workload().mix());
        assertTold("workload", "conter", "did you mean 'counter'?");
        String help = new RunProperties(Map.of("workload", "help")).help().orElseThrow();
        assertTrue(help.contains("register, append, counter, lock, read-only"), help);
    }

    @Test
    void clientsAskAsOftenAndWaitAsLongAsTheyAreTold() {
        Workload usual = selection(Map.of()).workload();
        assertEquals(20, usual.rate());
        assertEquals(2_000_000_000L, usual.opTimeout());
        assertEquals(4, usual.keys());
        Workload patient = selection(Map.of("client.rate", "2.5", "client.keys", "100", "client.timeout", "10s"))
                .workload();
        assertEquals(0.5, selection(Map.of("client.rate", ".5")).workload().rate());
        assertEquals(100, patient.keys());
        assertEquals(2.5, patient.rate());
        assertEquals(10_000_000_000L, patient.opTimeout());
        assertEquals(usual.mix(), patient.mix());
        for (String wrong : List.of("0", "0.05", "1001", "5,5", "fast", "1e4", "-1")) {
            assertTold("client.rate", wrong, "0.1 to 1000");
        }
        assertTold("client.keys", "0", "1 to 1000");
        assertTold("client.keys", "4.5", "1 to 1000");
        assertFalse(usual.distribution().isOwn());
        assertTrue(selection(Map.of("client.keys", "own")).workload().distribution().isOwn());
        assertTold("client.timeout", "61s", "at most 60s");
        assertTold("client.timeout", "0s", "above 0");
        assertTold("client.timeout", "10", "a number and a unit");
    }

    @Test
    void theSameWorldTwiceIsRefused() {
        assertTold("regions", "three-az,three-az", "is listed twice");
    }

    @Test
    void anEmptyWordIsRefused() {
        assertTold("regions", "three-az,,us-eu-ap", "an empty entry");
    }

    @Test
    void protectionsCombineInOneOrder() {
        assertEquals("prevote,stickiness", selection(Map.of("protection", "stickiness,prevote")).protection());
        assertEquals("all", selection(Map.of("protection", "stickiness,prevote,checkquorum")).protection());
    }

    @Test
    void noneStandsAlone() {
        assertTold("protection", "none,prevote", "cannot be combined");
    }

    @Test
    void objectivesAreTimesWithAUnit() {
        assertEquals(Map.of("timeToLeader", 2_000 * MS),
                selection(Map.of("objective.timeToLeader", "2s")).objectives());
        assertTold("objective.timeToLeader", "2", "a number and a unit");
        assertTold("objective.timeToLeader", "0s", "above 0");
    }

    @Test
    void aMisspeltObjectiveIsRefusedWithTheNearestRightOne() {
        assertTold("objective.timeToLaeder", "2s", "did you mean 'objective.timeToLeader'?");
    }

    @Test
    void whoAsksForANumberOfTrialsGetsItWithoutABudget() {
        assertEquals(RunConfig.NO_BUDGET, selection(Map.of("trials", "200")).budget());
        assertEquals(60_000 * MS, selection(Map.of("trials", "200", "budget", "1m")).budget());
    }

    @Test
    void aSeedThatIsNoNumberIsRefused() {
        assertTold("seed", "abc", "a whole number");
    }

    @Test
    void helpListsTheChoices() {
        String help = new RunProperties(Map.of("regions", "help")).help().orElseThrow();
        assertTrue(help.contains("us-eu-ap") && help.contains("global-5"), help);
    }

    @Test
    void theCommandRepeatsTheRun() {
        assertEquals("mvn verify -Pcross-region -Dregions=us-eu-ap -Dtrials=3 -Dseed=7",
                selection(Map.of("trials", "3", "regions", "us-eu-ap")).command());
    }

    @Test
    void ofAllThatIsMeantForTheCommandTheUnknownIsToldWithTheRightWord() {
        assertThatThrownBy(new RunProperties(Map.of("heartbeat", "20", "seed", "7"))::refuseUnknown)
                .hasMessage("-Dheartbeat=20: unknown property. Use -Dtimeouts=MIN-MAX/HEARTBEAT instead.");
    }

    @Test
    void aNumberThatMayBeAThousandIsRefused() {
        Map.of("timeouts", "1.000-2.000", "client.rate", "1.000", "client.timeout", "1.000ms", "node.timeouts",
                "0:1.000-2.000").forEach(
                        (name, value) -> assertThatThrownBy(() -> selection(Map.of(name, value)))
                                .hasMessageContainingAll("-D" + name, "'1.000' is ambiguous: it can mean 1 or 1000"));
        assertDoesNotThrow(() -> selection(Map.of("client.rate", "2.500", "client.timeout", "1.000s")));
    }

    @Test
    void valuesTakeTheSpellingsOfFiles() {
        RunConfig selection = selection(Map.of("budget", "5 min", "timeouts", "150 \u2013 300", "protection",
                "[PreVote, checkquorum]", "seed", "-9223372036854775808"));
        assertEquals(300_000 * MS, selection.budget());
        assertEquals("150-300", selection.timeouts().get(0).label());
        assertEquals("prevote,checkquorum", selection.protection());
        assertEquals(Long.MIN_VALUE, selection.seed());
    }

    @Test
    void aBudgetBelowWhatRunsInAnyCaseIsToldWithThatTime() {
        Map<String, String> cell = Map.of("regions", "single-zone", "timeouts", "150-300", "cluster", "processes");
        Map<String, String> shorter = new HashMap<>(cell);
        shorter.put("budget", "20s");
        String told = Estimate.tooShort(selection(shorter)).orElseThrow();
        assertTrue(told.startsWith("The time (20 s) is too short: a verdict on all 2 configurations takes about "),
                told);
        assertEquals(Optional.empty(), Estimate.tooShort(selection(cell)));
    }

    private static RunConfig selection(Map<String, String> given) {
        return new RunProperties(given).run(7);
    }

    private static void assertTold(String property, String value, String told) {
        BadChoice bad = assertThrows(BadChoice.class, () -> selection(Map.of(property, value)));
        assertTrue(bad.getMessage().contains("-D" + property + "=") && bad.getMessage().contains(told),
                bad.getMessage());
    }

    @Test
    void aSystemThatAlreadyRunsStandsWhereItStands() {
        Map<String, String> given = Map.of("installation", "trial.yaml", "regions", "three-az");
        String decision = assertThrows(BadChoice.class, () -> new RunProperties(given).decision(1)).getMessage();
        assertTrue(decision.startsWith("-Dregions=three-az: cannot be combined with -Dexisting-cluster"), decision);
        String chaos = assertThrows(BadChoice.class,
                () -> new RunProperties(Map.of("installation", "trial.yaml")).chaos(1))
                .getMessage();
        assertTrue(chaos.contains("To test an existing cluster, use 'longhaul decision'"), chaos);
    }
}

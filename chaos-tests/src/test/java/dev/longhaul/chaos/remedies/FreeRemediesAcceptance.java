package dev.longhaul.chaos.remedies;

import static dev.longhaul.chaos.remedies.Applications.BATCH_TOKEN;
import static dev.longhaul.chaos.remedies.Applications.DELETED_POLICY;
import static dev.longhaul.chaos.remedies.Applications.DESTROYED_ID;
import static dev.longhaul.chaos.remedies.Applications.FILE;
import static dev.longhaul.chaos.remedies.Applications.OLD_FILE;
import static dev.longhaul.chaos.remedies.Applications.OLD_VALUE;
import static dev.longhaul.chaos.remedies.Applications.REGIONS;
import static dev.longhaul.chaos.remedies.Applications.REVOKED_TOKEN;
import static dev.longhaul.chaos.remedies.Applications.SHORT_TTL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.junit.Faults;
import dev.longhaul.chaos.junit.LonghaulCluster;
import dev.longhaul.chaos.junit.TestCluster;
import dev.longhaul.chaos.remedies.Sampler.Check;
import dev.longhaul.chaos.remedies.Sampler.Sample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/** Measures the remedies of {@code docs/guides/measure-applications.md}. Run it with {@code .ci/full remedies}. */
@Tag("acceptance")
@Timeout(600)
class FreeRemediesAcceptance {
    private static final String AGENTS = "src/test/resources/systems/openbao-agents.yaml";
    private static final String STANDBY_READS = "src/test/resources/systems/openbao-local-reads.yaml";
    private static final int FAILOVERS = 3;
    private static final int FAILOVER_SECONDS = 20;
    private static final int WATCH_SECONDS = 30;
    private static final int GRACE_SECONDS = 3;

    private TestCluster cluster;
    private Faults faults;
    private Applications applications;

    @BeforeAll
    static void requireImage() {
        Containers.system(AGENTS);
    }

    @BeforeEach
    void setUp(TestCluster started, Faults itsFaults, TestInfo test) throws Exception {
        cluster = started;
        faults = itsFaults;
        applications = new Applications(cluster);
        System.out.println("\n# " + test.getTestMethod().orElseThrow().getName());
    }

    @Test
    @LonghaulCluster(system = AGENTS, topology = "us-eu-ap", links = "packets")
    void failoverWithoutStandbyReads() throws Exception {
        applications.withAgents();
        Table failover = failovers();

        assertThat(failover.alwaysServed()).contains(FILE, "login service REPEATED_CALL", "read service REPEATED_CALL")
                .noneMatch(call -> call.endsWith("_RETRIES"));
    }

    @Test
    @LonghaulCluster(system = AGENTS, topology = "us-eu-ap", links = "packets", timeouts = "1000-2000")
    void failoverWithShortTimeouts() throws Exception {
        Table failover = failovers();

        assertThat(failover.alwaysServed()).contains("login service REPEATED_CALL", "read service REPEATED_CALL")
                .noneMatch(call -> call.endsWith("_RETRIES"));
    }

    @Test
    @LonghaulCluster(system = STANDBY_READS, topology = "us-eu-ap", links = "packets")
    void failoverWithStandbyReads() throws Exception {
        Table failover = failovers();

        assertThat(failover.alwaysServed()).contains("login service REPEATED_CALL")
                .noneMatch(call -> call.startsWith("login") && call.endsWith("_RETRIES"));
        for (String type : List.of("service", "batch")) {
            assertThat(failover.failed("read " + type + " DEFAULT_RETRIES"))
                    .isLessThan(failover.failed("login " + type + " DEFAULT_RETRIES") / 2);
        }
    }

    @Test
    @LonghaulCluster(system = AGENTS, topology = "us-eu-ap", links = "packets")
    void isolationWithoutStandbyReads() throws Exception {
        applications.withAgents();
        Table connected = revokeWhileConnected();
        Table standby = isolate(false);
        Table leader = isolate(true);
        Map<String, Check> file = applications.currentFile();
        applications.lockAgentsOut();
        Table lockedOut = watch(file, REGIONS).print("Agents' policy deleted");

        assertRevoked(connected);
        assertThat(standby.servedAtTheEnd()).containsExactlyInAnyOrder(FILE, OLD_FILE);
        assertThat(leader.servedAtTheEnd()).containsExactlyInAnyOrder(FILE, OLD_FILE);
        assertThat(lockedOut.alwaysServed()).contains(OLD_FILE);
    }

    @Test
    @LonghaulCluster(system = STANDBY_READS, topology = "us-eu-ap", links = "packets")
    void isolationWithStandbyReads() throws Exception {
        Table connected = revokeWhileConnected();
        Table standby = isolate(false);
        Table leader = isolate(true);

        assertRevoked(connected);
        for (Table isolated : List.of(standby, leader)) {
            assertThat(isolated.servedAtTheEnd())
                    .contains("read service NO_RETRIES", "read batch NO_RETRIES", OLD_VALUE, REVOKED_TOKEN,
                            DELETED_POLICY)
                    .doesNotContain(BATCH_TOKEN).noneMatch(call -> call.contains("login"));
        }
    }

    private void assertRevoked(Table connected) throws Exception {
        assertThat(connected.servedAtTheEnd()).isEmpty();
        assertThat(applications.revokeBatchToken().body()).contains("batch tokens cannot be revoked");
        assertThat(List.of(OLD_VALUE, REVOKED_TOKEN, DESTROYED_ID, DELETED_POLICY))
                .allMatch(use -> connected.lastServed(use) < connected.lastServed(BATCH_TOKEN));
        assertThat(connected.lastServed(BATCH_TOKEN)).isLessThanOrEqualTo(SHORT_TTL);
    }

    private Table failovers() throws Exception {
        Table table = new Table();
        for (int round = 0; round < FAILOVERS; round++) {
            faults.heal();
            Map<String, Check> calls = applications.calls();
            int leader = cluster.awaitLeader();
            faults.kill(Target.LEADER);
            Duration killed = cluster.now();
            try (Sampler sampler = new Sampler(calls, others(leader), FAILOVER_SECONDS)) {
                cluster.awaitLeader();
                System.out.printf(Locale.ROOT, "Leader killed in %s: time to leader %.1f s%n",
                        applications.name(leader), cluster.now().minus(killed).toMillis() / 1e3);
                // The node stays down until every call has ended: its restart would rescue redirected calls.
                table.add(sampler.finish(60));
            }
        }
        return table.print("Leader killed: the other two regions");
    }

    private Table revokeWhileConnected() throws Exception {
        Map<String, Check> uses = applications.grant();
        applications.revoke();
        return watch(uses, REGIONS).print("Connected: all regions");
    }

    /** Calls count from the partition, and uses of revoked secrets from the revocation on the quorum's side. */
    private Table isolate(boolean withLeader) throws Exception {
        Map<String, Check> calls = applications.calls();
        Map<String, Check> uses = applications.grant();
        int leader = cluster.awaitLeader();
        int region = withLeader ? leader : others(leader).get(1);
        faults.partition(new Target.Region(applications.name(region)));
        try (Sampler sampler = new Sampler(calls, List.of(region), WATCH_SECONDS)) {
            assertThat(cluster.awaitLeader()).isNotEqualTo(region);
            applications.revoke();
            Table table = watch(uses, List.of(region)).add(sampler.finish(GRACE_SECONDS))
                    .print(applications.name(region) + " isolated with " + (withLeader ? "the leader" : "a standby"));
            faults.heal();
            return table;
        }
    }

    private static Table watch(Map<String, Check> checks, List<Integer> regions) throws Exception {
        try (Sampler sampler = new Sampler(checks, regions, WATCH_SECONDS)) {
            return new Table().add(sampler.finish(GRACE_SECONDS));
        }
    }

    private static List<Integer> others(int region) {
        return REGIONS.stream().filter(other -> other != region).toList();
    }

    private static final class Table {
        private final Map<String, List<Sample>> rows = new TreeMap<>();

        Table add(Map<String, List<Sample>> samples) {
            samples.forEach((check, more) -> rows.computeIfAbsent(check, first -> new ArrayList<>()).addAll(more));
            return this;
        }

        int failed(String check) {
            return rows.get(check).size() - served(check).size();
        }

        int lastServed(String check) {
            return served(check).stream().mapToInt(Sample::second).max().orElse(0);
        }

        List<String> alwaysServed() {
            return rows.keySet().stream().filter(check -> failed(check) == 0).toList();
        }

        List<String> servedAtTheEnd() {
            return rows.keySet().stream().filter(check -> lastServed(check) == WATCH_SECONDS).toList();
        }

        private List<Sample> served(String check) {
            return rows.get(check).stream().filter(Sample::ok).toList();
        }

        Table print(String title) {
            System.out.printf("%n## %s%n| Call | Failed | Slowest success | Last success began at |%n", title);
            System.out.println("| --- | --- | --- | --- |");
            rows.forEach((check, samples) -> System.out.printf(Locale.ROOT,
                    served(check).isEmpty() ? "| %s | %d of %d | | |%n" : "| %s | %d of %d | %.0f s | %d s |%n", check,
                    failed(check), samples.size(),
                    served(check).stream().mapToDouble(Sample::duration).max().orElse(0), lastServed(check)));
            return this;
        }
    }
}

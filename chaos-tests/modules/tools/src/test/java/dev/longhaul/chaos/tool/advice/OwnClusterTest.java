package dev.longhaul.chaos.tool.advice;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The advice is about the cluster that the user described. A tilde is a line break. */
@Tag("long")
class OwnClusterTest {
    private static final String VAULT = "storage \"raft\" {~  performance_multiplier = 1~}";
    private static final String THREE = "nodes: [a, b, c]~roundTrips: {a: {b: 2, c: 30}, b: {c: 30}}~";
    private static final String TWO = "nodes: [east, east, west]~roundTrips: {east: {west: 3}}~";
    private static final String SILENCES = "observed: {elections: 12, in: 7d, timeouts: default, source: logs}~"
            + "disturbances: [{kind: silence, length: 22s-25s, count: 12, in: 7d, source: logs}]~";

    @TempDir
    private Path folder;

    private Optional<CurrentSettings> settings(String text) throws IOException {
        return CurrentSettings.of(
                Optional.of(ConfigurationFile.read(Files.writeString(folder.resolve("own"), text.replace("~", "\n")))),
                List.of());
    }

    private AdviceReport report(String file, String topology) throws IOException {
        return Reports.of(settings(file), List.of(Topologies.load(folder, topology.replace("~", "\n"))),
                " --regions r.yaml", false);
    }

    private String console(String file, String topology) throws IOException {
        return Reports.console(report(file, topology));
    }

    private static String observed(int elections, int multiplier) {
        return "observed: {elections: " + elections + ", in: 30d, timeouts: performance_multiplier=" + multiplier
                + ", source: logs}";
    }

    @Test
    void examplesAreCalledExamplesAndGetNoLayoutAdvice() throws IOException {
        AdviceReport report = Reports.of(settings("storage \"raft\" {}"),
                Stream.of("single-zone", "three-az").map(World::load).toList(), "", false);

        assertThat(Reports.console(report)).startsWith("Read ").containsSubsequence("2 example topologies",
                "keep your setting", "single-zone (example", "three-az (example", "For your own sites, add --sites")
                .doesNotContain("us-south", "Writes stop");
        assertThat(Reports.text(report.page())).doesNotContain("Smallest fix", "Placement");
        assertThat(report.page().pictures()).map(picture -> picture.id()).doesNotHaveDuplicates();
    }

    @Test
    void theConsoleThePageAndTheJsonAgreeOnAChange() throws IOException {
        AdviceReport report = report(VAULT, THREE + observed(25, 8));
        JsonNode advice = Reports.json(report).at("/topologies/0/products/0");
        List<String> downtimes = Stream.of("/current", "/recommended").map(setting -> Numbers
                .duration(1e6 * advice.at(setting + "/downtime_per_kill_ms/value").asDouble()).replaceAll("\\h", " "))
                .toList();

        assertThat(advice.at("/recommended/values/performance_multiplier").asInt()).isEqualTo(8);
        assertThat(Reports.console(report)).containsSubsequence("Read ", "use multiplier 8",
                "own:2: performance_multiplier = 8", "Why: ", "at least 25 elections a month, and perhaps many more",
                "Price: ", downtimes.get(1) + " instead of " + downtimes.get(0), "Next: ",
                "--timeouts performance_multiplier=8");
        String page = report.page().html();
        assertThat(page.substring(page.indexOf("<table"), page.indexOf("</table>")).replaceAll("\\h", " "))
                .containsSubsequence("multiplier 1", downtimes.get(0), "multiplier 8", downtimes.get(1));
    }

    @ParameterizedTest
    @CsvSource({"1, use the default (multiplier 5), may not help", "10, use multiplier 10, no longer setting"})
    void aCountOverTheLimitRulesOutItsSettingAndPromisesNothing(int multiplier, String answer, String doubt)
            throws IOException {
        assertThat(console(VAULT, THREE + observed(38, multiplier))).contains(answer, "over the limit of one a day",
                "cause is unknown", doubt, "before 1.18");
    }

    @Test
    void aWitnessIsAVoterWhereTheProductHasNone() throws IOException {
        AdviceReport report = report(VAULT, THREE + "witnesses: [c]");

        assertThat(Reports.console(report)).containsSubsequence("has no witness role", "Timeouts for",
                "Remove 'witnesses'");
        assertThat(Reports.json(report).at("/topologies/0/losses/0/write_latency_ms/c").asDouble()).isBetween(63.0,
                66.0);
    }

    @Test
    void aVersionWithoutPreVoteComesBeforeTheTimeouts() throws IOException {
        assertThat(console("containers: [{image: 'etcd:v3.4.15', command: [etcd, --listen-peer-urls=a]}]",
                THREE + "observed: {elections: 168, in: 7d, timeouts: default, source: logs}"))
                .containsSubsequence("version 3.4.15", "First turn on pre-vote", "add: --pre-vote=true",
                        "if the elections continue with pre-vote");
    }

    @Test
    void anAssumedValueIsNotChangedWithoutAReason() throws IOException {
        assertThat(console("[Service]~Environment=ETCD_HEARTBEAT_INTERVAL=250", THREE))
                .contains("election-timeout=2500 (assumed)", "needs no change", "--timeouts")
                .doesNotContain("does not start", "not set", "add: ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "loop_wait: 10 | Writes stop if east is lost | one over 20 s | retry_timeout: 30",
            "syncLimit=5~tickTime=2000 | Writes stop if east is lost | one over 10 s | syncLimit=16",
            "sentinel down-after-milliseconds m 5000 | No failover is possible if east | under 5 s | NAME 45000"})
    void productsWithoutASimulationGetArithmetic(String file, String layout, String tolerance, String change)
            throws IOException {
        assertThat(console(file, TWO + SILENCES)).containsSubsequence(layout, "move 1 voter from east", change,
                tolerance, "With the leader in west, up to 104", "12 elections", "Price: ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"consul: {host: a} | false | Raise retry_timeout",
            "consul: {host: a} | true | With failsafe_mode", "etcd3: {host: a} | false | which the primary survives"})
    void aFailoverOfTheDcsCanDemoteThePrimary(String dcs, boolean failsafe, String text) throws IOException {
        assertThat(console(dcs + "~bootstrap: {dcs: {failsafe_mode: " + failsafe + "}}", THREE))
                .contains("one member at each voting node", "needs over 3.33 s", text);
    }

    @Test
    void theDcsGetsTheTieBreakerThatARunWouldStart() throws IOException {
        assertThat(console("etcd3: {hosts: [a, b, c]}~bootstrap: {dcs: {ttl: 30}}",
                "nodes: [a, b]~roundTrips: {a: {b: 1, c: 1}, b: {c: 1}}~"))
                .contains("survives the loss of any one site", "a tie-breaker in c")
                .doesNotContain("Your file lists", "Smallest fix");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            etcd3: {hosts: [x]}                    | 1 | single point of failure          | survives the loss
            zookeeper: {hosts: ['x:2181']}         | 1 | no failover is possible          | survives the loss
            etcd: {hosts: 'x:2379,y:2379'}         | 2 | The loss of either               | replaces its own leader
            raft: {self_addr: x, partner_addrs: [y]} | 2 | The loss of either             | survives the loss
            zookeeper: {hosts: [w, x, y, z]}       | 4 | Where are the DCS's 4 members?   | Writes stop
            etcd3: {hosts: [v, w, x, y, z]}        | 5 | Where are the DCS's 5 members?   | survives the loss
            etcd3: {hosts: [v, w, x, y, z]}        | 5 | replaces its own leader          | Writes stop
            consul: {host: x}                      | 3 | does not show how many members   | Your file lists
            """)
    void theDcsHasTheMembersThatTheFileLists(String dcs, int votes, String text, String absent) throws IOException {
        AdviceReport report = report(dcs + "~bootstrap: {dcs: {ttl: 30}}", THREE);

        assertThat(List.of(Reports.console(report), Reports.text(report.page())))
                .allSatisfy(view -> assertThat(view).contains(text).doesNotContain(absent));
        assertThat(Reports.json(report).at("/topologies/0/votes").asInt()).isEqualTo(votes);
        assertThat(Reports.json(report).at("/topologies/0/nodes").asInt()).isEqualTo(3);
        JsonNode critical = Reports.json(report).at("/topologies/0/critical_sites");
        assertThat(critical.isNull()).isEqualTo(votes > 3);
        assertThat(critical.isEmpty()).isEqualTo(votes >= 3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes: [a, a, b]                                      | 3 |   | 1 in a, 1 in b and 1 in c
            nodes: [a, a, b, c]~witnesses: [c]                    | 3 |   | 1 in a, 1 in b and 1 in c
            nodes: [a, a, b]~clients: [a, c]                      | 3 | a | one member at each voting node
            nodes: [a, b]~sites: {etcd: [a, a, c]}                | 3 | a | 2 in a and 1 in c
            nodes: [a, b]~sites: {etcd: [a, b, c]}                | 5 |   | 5 DCS hosts, but 'sites' has 3
            nodes: [a, a]~sites: {etcd: [a, b, c]}                | 3 | a | All databases are in a
            nodes: [a, b]~sites: {patroni: [b], etcd: [a, b, c]}  | 3 | b | All databases are in b
            nodes: [a, b]~sites: {etdc: [a]}                      | 3 |   | sites.etdc
            """)
    void theDcsIsWhereTheTopologyOrTheHostsPutIt(String layout, int hosts, String critical, String text)
            throws IOException {
        String file = "etcd3: {hosts: " + List.of("v", "w", "x", "y", "z").subList(0, hosts) + "}";

        AdviceReport report = report(file + "~bootstrap: {dcs: {ttl: 30}}",
                layout + "~roundTrips: {a: {b: 4, c: 12}, b: {c: 12}}~");

        assertThat(Reports.console(report)).contains(text,
                critical == null ? "survives the loss of any one site" : "Writes stop if " + critical + " is lost");
        assertThat(Reports.json(report).at("/topologies/0/critical_sites")).map(JsonNode::asText)
                .isEqualTo(critical == null ? List.of() : List.of(critical));
    }

    @Test
    void failsafeModeKeepsThePrimaryButAllowsNoFailoverWithoutTheOnlyDcsServer() throws IOException {
        assertThat(console("etcd3: {hosts: [x]}~bootstrap: {dcs: {failsafe_mode: true}}", THREE))
                .contains("failsafe_mode keeps the primary", "no failover is possible")
                .doesNotContain("unless failsafe_mode");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"south] | true | 1 | true", "south, c]~witnesses: [c] | true | 1 | true",
            "south] | true | 2 | false", "south] | false | 1 | false"})
    void aSynchronousStandbyBesideThePrimaryMakesItsSiteCritical(String rest, boolean synchronous, int standbys,
            boolean critical) throws IOException {
        AdviceReport report = report(
                "bootstrap: {dcs: {synchronous_mode: " + synchronous + ", synchronous_node_count: " + standbys + "}}",
                "nodes: [north, north, south, " + rest + "~roundTrips: {north: {south: 4, c: 6}, south: {c: 6}}~");

        assertThat(Reports.console(report)).contains(critical
                ? List.of("until an operator acts if north or south is lost", "Set synchronous_node_count to 2")
                : List.of("survives the loss of any one site"));
        assertThat(Reports.json(report).at("/topologies/0/critical_sites")).hasSize(critical ? 2 : 0);
    }

    @Test
    void aCutLinkThatStrandsClientsIsOnTheFirstScreen() throws IOException {
        AdviceReport report = report(VAULT, THREE + "clients: [a, b]~");

        assertThat(Reports.console(report)).contains("If the link a–b fails, clients in a or b", "allow forwarding");
        assertThat(Reports.json(report).at("/topologies/0/losses").findValues("cut_off_clients"))
                .map(JsonNode::toString).containsOnlyOnce("[\"a\",\"b\"]");
    }

    @Test
    void manyWarningsLeaveRoomForTheAnswer() throws IOException {
        AdviceReport report = report("loop_wait: 10~" + IntStream.range(0, 60).mapToObj(at -> "a" + at + ": {ttl: 5}~")
                .collect(Collectors.joining()), TWO + SILENCES);

        assertThat(Reports.console(report)).containsSubsequence("ttl has no effect", "Writes stop", "retry_timeout: 30",
                "Why: ", "Price: ", "longhaul run", "more remarks");
        assertThat(Reports.text(report.page())).contains("own:61: ttl has no effect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "~- {kind: pause, length: 1s, count: 0, in: 3000d, source: our hosts}"})
    void assumedRatesNeverShortenTheTimeouts(String measured) throws IOException {
        AdviceReport report = report("storage \"raft\" {}",
                THREE + "failures: {leaderKill: 4, partition: 2, source: assumed}~"
                        + "disturbances:~- {kind: silence, sites: [c], length: 1s-10s, perMonth: 4}" + measured);
        JsonNode json = Reports.json(report);
        String page = Reports.text(report.page());

        assertThat(json.at("/topologies/0/products/0/action").asText()).isEqualTo("keep");
        assertThat(json.at("/topologies/0/assumed_rates")).map(JsonNode::asText).containsExactly("disturbances",
                "failures");
        assertThat(List.of(Reports.console(report), page.substring(0, page.indexOf("Lost site")),
                json.get("statements").toString())).allSatisfy(
                        view -> assertThat(view)
                                .contains("keep your setting", "are assumed, not measured")
                                .containsPattern("At the assumed rates, multiplier \\d would save [\\d.]+.s a year"));
    }
}

package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.runner.PlanText;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.CompanionRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys {@code sites} and {@code version}, and what the plan says about site losses. No container starts. */
class StudySitesTest {
    private static final String THREE = "nodes: [a, b, c]";
    private static final String TWO_AND_ONE = "nodes: [a, a, b]";
    private static final String SURVIVES = "keeps a quorum after the loss of any one site";
    private static final String STOPS = "cannot survive the loss of ";

    @TempDir
    private Path folder;

    private RunConfig study(String topology, String... candidates) throws IOException {
        StringBuilder text = new StringBuilder("topology: {" + topology
                + ", roundTrips: {a: {b: 4, c: 12}, b: {c: 14}}}\ncandidates:\n");
        for (int index = 0; index < candidates.length; index++) {
            text.append("  Offer ").append(index + 1).append(": ").append(candidates[index]).append('\n');
        }
        return RunProperties.ofCommandLine(Map.of()).scenario(Files.writeString(folder.resolve("study.yaml"), text), 1);
    }

    private static List<String> plan(RunConfig run, String pattern) {
        return new PlanText(run).whole().lines().map(String::strip).filter(line -> line.matches(pattern)).toList();
    }

    private static String layout(RunConfig run) {
        return String.join("; ", plan(run, "in .*"));
    }

    private static String losses(RunConfig run) {
        return String.join("; ", plan(run, "(keeps|cannot|may not|a failover) .*"));
    }

    private static World placed(RunConfig run) {
        return run.systems().getFirst().place(run.worlds().getFirst());
    }

    private static SystemDescriptor descriptor(SystemChoice system) {
        return system.described().orElseThrow().descriptor();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes: [a, b, c] | {system: patroni, sites: {patroni: [a, a, b], etcd: [a, b, c]}}
            nodes: [a, b, c] | {system: Patroni, sites: {Nodes: [1, 1, 2], etcd: [1, 2, 3]}}
            nodes: [a, b, c] | {system: patroni, sites: {PostgreSQL: [a, a, b], DCS: [a, b, c]}}
            nodes: [a, b, c] | {system: patroni, nodes: [a, a, b], sites: {etcd: [a, b, c]}}
            nodes: [a, a, b] | {system: patroni, sites: {etcd: [a, b, c]}}
            nodes: [a, a, b], sites: {etcd: [a, b, c]} | patroni
            nodes: [a, b], sites: {patroni: [a, a, b], etcd: [a, a, b]} | {system: patroni, sites: {etcd: [a, b, c]}}
            sites: [a, a, b] | patroni.yml
            nodes: [a, b, c] | {config: patroni.yml, sites: [a, a, b]}
            nodes: [a, a, b, c], witnesses: [c] | patroni.yml
            """)
    void databasesTwoAndOneWithAMemberInEachSite(String topology, String candidate) throws IOException {
        Files.writeString(folder.resolve("patroni.yml"), "etcd3: {hosts: 'x:1,y:1,z:1'}\nbootstrap: {dcs: {ttl: 30}}");

        RunConfig run = study(topology, candidate);

        assertThat(layout(run)).isEqualTo("in a: 2 nodes, etcd; in b: 1 node, etcd; in c: etcd");
        assertThat(losses(run)).isEqualTo(SURVIVES);
        assertThat(run.warnings()).noneMatch(text -> text.contains("quorum") || text.contains("DCS host"));
    }

    @Test
    void aDeploymentKeepsWhatTheCandidateDoesNotChange() throws IOException {
        Files.writeString(folder.resolve("mine.yaml"), "{title: Mine, system: openbao-patroni, timeouts: ttl=40,"
                + " version: 2.6.2, sites: {openbao: [1, 2], patroni: [1, 2], etcd: [1, 2, 3]}}");

        RunConfig run = study(THREE, "{system: mine.yaml, sites: {openbao: [b, c]}}");

        assertThat(layout(run)).isEqualTo("in b: 1 node, etcd, patroni, haproxy; in c: 1 node, etcd, haproxy;"
                + " in a: etcd, patroni");
        assertThat(run.systems().getFirst().timeouts().getFirst().label()).isEqualTo("ttl=40");
        assertThat(descriptor(run.systems().getFirst()).version()).isEqualTo("2.6.2");
    }

    @Test
    void aNodeCanRunInASiteThatHasOnlyRtts() throws IOException {
        World placed = placed(study(TWO_AND_ONE, "{system: etcd, sites: [c, b, a]}"));

        assertThat(placed.roundTrip(LinkId.nodes(0, 1))).isEqualTo(14_000_000);
        assertThat(placed.roundTrip(LinkId.client(0, 0))).isEqualTo(12_000_000);
    }

    @Test
    void theStoredLayoutAndVersionsAreValidInAStudy() throws IOException {
        RunConfig raft = study(THREE, "{system: stretched, sites: [a, a, b, c (Non-Voter)]}");
        List<String> stored = WorldRecords.of(placed(raft)).nodesWithRoles();
        RunConfig database = study(THREE, "{system: patroni, version: {etcd: 3.5.21}, sites: {etcd: [c]}}");

        assertThat(layout(raft)).isEqualTo("in a: 2 nodes; in b: 1 node; in c: 1 non-voter");
        assertThat(stored).containsExactly("a", "a", "b", "c (non-voter)");
        assertThat(placed(study(THREE, "{system: stretched, sites: {nodes: " + stored + "}}"))).isEqualTo(placed(raft));
        assertThat(database.systems().getFirst().companions(database.worlds()))
                .containsExactly(new CompanionRecord("sites/offer-1", "etcd", "c", "3.5.21"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"openbao | " + SURVIVES,
            "{system: etcd, sites: [a, a, b, b, c]} | " + SURVIVES,
            "{system: etcd, sites: [a, a, b]} | " + STOPS + "a: etcd keeps 1 of 3 votes, and needs 2",
            "{system: etcd, sites: [a, a, b, c]} | " + STOPS + "a: etcd keeps 2 of 4 votes, and needs 3",
            "{system: etcd, sites: [a, b, b, c (non-voter)]} | " + STOPS + "b: etcd keeps 1 of 3 votes, and needs 2",
            "{system: patroni, sites: {etcd: [a, c, c]}} | " + STOPS + "c: etcd keeps 1 of 3 votes, and needs 2",
            "{system: openbao-patroni, sites: {patroni: [b, b]}} | " + STOPS + "b: no other site has patroni",
            "{system: openbao-patroni, sites: {haproxy: [c]}} | " + STOPS + "c: no other site has haproxy",
            "one-database | " + STOPS + "a: no other site has postgres",
            "far-replica | a failover to another site needs an operator",
            "{system: openbao-patroni, sites: {patroni: [a, a, b]}} | " + SURVIVES,
            "{system: synchronous-database, sites: {patroni: [a, a, b]}} | may not survive the loss of a: it can hold"
                    + " the primary and every synchronous standby. Set synchronous_node_count to 2",
            "{system: openbao-patroni, sites: {patroni: [a, a, b]}, settings: {synchronous_mode: quorum}} | may not"
                    + " survive the loss of a: it can hold the primary and every synchronous standby. Set"
                    + " synchronous_node_count to 2",
            "{system: synchronous-database, sites: {patroni: [a, a, b]}, settings: {synchronous_node_count: 2}} | "
                    + SURVIVES,
            "{system: galera, sites: [a, a, b]} | ''"})
    void thePlanSaysWhichSiteLossesALayoutCannotSurvive(String candidate, String expected) throws IOException {
        assertThat(losses(study(THREE, candidate))).isEqualTo(expected);
    }

    @Test
    void aNonVoterDoesNotReplaceALeaderThatHoldsALock() throws IOException {
        Files.writeString(folder.resolve("lock.yaml"), "like: openbao\ntitle: Lock\nroles: {majority: no}");

        assertThat(losses(study(THREE, "{system: lock.yaml, sites: [a, b (non-voter)]}"))).startsWith(STOPS + "a:");
    }

    @Test
    void twoCandidatesMayDifferInOnlyTheirVersion() throws IOException {
        RunConfig run = study(THREE, "{system: two-region-database, version: v2.6.2}",
                "{system: two-region-database, version: {openbao: 2.10, etcd: 3.5.21}}");
        SystemDescriptor first = descriptor(run.systems().get(0));
        SystemDescriptor second = descriptor(run.systems().get(1));

        assertThat(plan(run, "Offer .*")).containsExactly("Offer 1 (openbao 2.6.2)", "Offer 2 (openbao 2.10)");
        assertThat(first.nodes().images()).contains("openbao/openbao:2.6.2").allMatch(name -> name.endsWith(":2.6.2"));
        assertThat(first.kind("etcd").version()).isNotEqualTo("3.5.21");
        assertThat(second.kind("etcd").images()).containsExactly("quay.io/coreos/etcd:v3.5.21", "longhaul/etcd:3.5.21");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {system: patroni, sites: {etdc: [a, b, c]}}           | did you mean 'etcd'? (its processes: patroni, etcd)
            {system: patroni, sites: {etcd: a}}                   | expected a list with the site of each process
            {system: patroni, sites: {etcd: [a, b, d]}}           | places 'etcd' in region d
            {system: patroni, sites: {etcd: [a, b, c (witness)]}} | only the nodes can be non-voters or witnesses
            {system: patroni, sites: {patroni: [a]}, nodes: [b]}  | 'patroni' is placed twice
            {system: etcd, sites: [a], nodes: [b]}                | 'sites' already places the nodes
            {system: etcd, sites: [a (non-voter)]}                | Keep at least one node as a voter
            {system: vault, sites: [a, b (non-voter)]}            | has no non-voter role
            {system: one-database, sites: {postgres: [a, b]}}     | exactly 1 of 'postgres'
            {system: openbao, sites: {nginx: [a, b]}}             | runs only in a Compose project
            {system: openbao, version: latest}                    | 'latest' is not a version
            {system: openbao, version: "2.6.2/../x"}              | is not a version
            {system: openbao, version: {vault: 2.0.1}}            | its processes: openbao
            openbao 2.6.2                                         | write {system: openbao, version: 2.6.2}
            """)
    void aMistakeGetsItsLineAndItsCause(String candidate, String cause) {
        assertThatThrownBy(() -> study(THREE, candidate)).hasMessageContainingAll("study.yaml:3:", cause);
    }

    @Test
    void aMistakeInTheSitesOfATopologyIsRefused() {
        assertThatThrownBy(() -> study(THREE + ", sites: {etdc: [a, b, c]}", "patroni"))
                .hasMessageContaining("did you mean 'etcd'?");
        assertThatThrownBy(() -> study(THREE + ", sites: {etcd: [a, b, d]}", "patroni"))
                .hasMessageContainingAll("study.yaml:1:", "'d' is none of the sites a, b, c");
    }
}

package dev.longhaul.results.page;

import static dev.longhaul.results.page.DecisionPageTest.firstScreen;
import static dev.longhaul.results.page.DecisionPageTest.page;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.VendorLimit;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.ImageRecord;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Goals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a committee reads on the decision page, and what it is spared. The drills have nodes in us, eu and ap. */
class CommitteePageTest {
    private static final Path STORED = Path.of("src/test/resources/stored-runs");

    private static Drill passing() {
        return new Drill().category("secrets manager").trial(TrialKind.KILL).write("eu", 1100, 2500, Outcome.OK)
                .readBack("eu", 2510, 2520);
    }

    private static Run changed(Run run, UnaryOperator<SystemRecord> change) {
        RunHeader header = run.header();
        return run.withHeader(header.withSystems(header.systems().stream().map(change).toList(), header.inputs()));
    }

    private static String words(String page) {
        return new ReportParts(page.substring(page.indexOf("<main>"))).visible().text();
    }

    private static void assertPlain(String text) {
        assertThat(text).doesNotContain(" -D", "role fault", "warnings about its setup")
                .doesNotContainPattern("[Tt]rial \\S*[td]\\d+\\b");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"compose", "existing-cluster", "leaderless", "lost-writes", "maintenance",
            "outage-after-heal", "probe-reasons", "products", "scenario", "shard", "study"})
    void aStoredRunNamesNoPropertyTrialOrRoleFault(String name) throws IOException {
        Run run = RunReader.read(STORED.resolve(name));

        String text = words(page(run));

        assertPlain(text);
        assertThat(text.split("[\\s(),;.]+"))
                .doesNotContainAnyElementsOf(run.trials().stream().map(TrialRecord::trial).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"secrets-managers", "barbican"})
    void aPublishedPageNamesNoneEither(String name) throws IOException {
        assertPlain(words(Files.readString(Path.of("example", name, "decision.html"))));
    }

    @ParameterizedTest
    @CsvSource({"secrets-managers, 1650", "barbican, 640"})
    void aPublishedPageStaysWithinItsWords(String name, int limit) throws IOException {
        String text = words(Files.readString(Path.of("example", name, "decision.html")));

        assertThat(Stream.of(text.split(" ")).filter(word -> word.matches(".*\\w.*")).count()).isLessThan(limit);
    }

    @Test
    void aMissedOutageHasItsFaultItsCauseAndItsCure() throws IOException {
        String side = firstScreen(Files.readString(Path.of("example/secrets-managers/decision.html")));

        assertThat(side).containsSubsequence("Why not the others", "OpenBao on PostgreSQL Cut of the link",
                "down for over 70.2 s", "Commits waited", "372 acknowledged writes were lost");
    }

    @Test
    void aWarningAboutTheSetupIsLeftToTheReportUnlessTheTestDiffersFromTheUsersFile() {
        Run run = passing().run();
        Run warned = run.withEvents(Stream.concat(run.events().stream(),
                Stream.of("the hosts have different builds of an image.", RunEvent.Note.DIFFERENCE + "5 nodes, not 3.")
                        .map(RunEvent.Note::input))
                .toList());

        assertThat(words(page(warned))).doesNotContain("different builds").contains("5 nodes, not 3",
                "1 note on the setup");
        assertThat(firstScreen(page(warned))).doesNotContain("5 nodes");
        assertThat(DecisionPageTest.report(warned)).contains("different builds");
    }

    @Test
    void nodesWithoutSupportingProcessesStoreTheSecrets() {
        assertThat(firstScreen(page(passing().run()))).contains("Secrets Stored in us, eu and ap.");
    }

    @Test
    void aDatabaseStoresTheSecretsOnlyIfTheRecordSaysSo() {
        Run run = changed(passing().run(), system -> system.withCompanions(
                List.of(new CompanionRecord("wide", "postgres", "eu"), new CompanionRecord("wide", "etcd", "ap"))));
        Run declared = changed(run,
                system -> system.withRoles(List.of(
                        new RoleRecord(List.of("postgres"), false).storingIfAnyOf(List.of("postgres")))));

        assertThat(firstScreen(page(run))).contains("Secrets stored in store Not recorded runs in us, eu, ap ");
        assertThat(firstScreen(page(declared))).contains("Secrets stored in store eu also handled in us, ap ");
    }

    @Test
    void anOlderRunKnowsTheStoresOfTheShippedPatroniButNotThoseOfAComposeProject() throws IOException {
        assertThat(firstScreen(page(RunReader.read(STORED.resolve("study")))))
                .contains("OpenBao on PostgreSQL us-east-1, eu-west-1 No forecast");
        assertThat(firstScreen(page(RunReader.read(STORED.resolve("compose"))))).contains("Not recorded runs in");
    }

    @Test
    void theGridHasOneRowForEachRole() throws IOException {
        ReportParts grid = new ReportParts(Files.readString(Path.of("example/secrets-managers/decision.html")))
                .part("failures");

        assertThat(grid.rows()).extracting(row -> row.split(" \\| ")[0]).endsWith("Follower", "Server",
                "Database postgres, patroni", "DCS etcd", "Proxy haproxy");
        assertThat(grid.row("Server")).startsWith("Server | 18.9 s | 5.95 s | 11 s");
        assertThat(grid.row("Database")).endsWith("| – | – | 25 s | 34.9 s | –");
    }

    @Test
    void aProcessWhoseNameShowsNoRoleKeepsItsOwnRow() {
        Run run = changed(passing().run(), system -> system.withCompanions(
                Stream.of("consul", "audit-1", "audit-2", "edge-proxy")
                        .map(name -> new CompanionRecord("wide", name, "eu")).toList()));

        // Without a database, Consul coordinates none.
        assertThat(new ReportParts(page(run)).part("failures").rows()).extracting(row -> row.split(" \\| ")[0])
                .endsWith("Server", "Proxy edge-proxy", "consul", "audit");
    }

    @Test
    void theVendorsLimitIsStatedOnlyIfTheNodesExceedIt() throws IOException {
        Run run = RunReader.read(STORED.resolve("study"));
        UnaryOperator<SystemRecord> etcd = system -> system
                .withImages(List.of(new ImageRecord("quay.io/coreos/etcd:v3.6.17", "", false)));

        assertThat(firstScreen(Files.readString(Path.of("example/secrets-managers/decision.html"))))
                .contains("The RTT of 202 ms between nodes exceeds HashiCorp’s limit for Vault, 8 ms.");
        assertThat(limit(run, "openbao-on-raft")).isPresent();
        assertThat(limit(run, "openbao-on-postgresql")).as("the limit is for Raft storage").isEmpty();
        assertThat(limit(changed(run, etcd), "openbao-on-raft")).as("a tenth of 5 s is allowed").isEmpty();
    }

    private static Optional<String> limit(Run run, String system) {
        Cell cell = run.trials().stream().map(TrialRecord::cell).filter(one -> one.system().equals(system)).findFirst()
                .orElseThrow();
        return VendorLimit.exceeded(new Facts(Analysis.of(run)), cell);
    }

    @Test
    void distanceIsATableForSeveralCandidates() throws IOException {
        ReportParts side = new ReportParts(Files.readString(Path.of("example/secrets-managers/decision.html")))
                .part("distance");

        assertThat(side.rows()).contains("OpenBao on Raft | 610 ms the longest tested | None found",
                "OpenBao on Raft, short timeouts | 290 ms | Misses the RTO at 610 ms",
                "Barbican on PostgreSQL | – | Misses the RTO at your own RTTs");
        assertThat(side.text()).doesNotContain("; OpenBao", "; Barbican");
    }

    @Test
    void onlyAPassingCandidateHasTermsForAContract() {
        assertThat(words(page(passing().run())))
                .contains("Contract terms for store", "Faults Loss and partition of each site")
                .doesNotContain("acceptance.yaml");
        assertThat(words(page(passing().objective(Goals.RTO, 500 * Drill.MS).run()))).doesNotContain("Contract");
    }
}

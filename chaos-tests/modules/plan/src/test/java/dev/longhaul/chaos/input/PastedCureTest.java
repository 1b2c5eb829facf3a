package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.product.descriptor.NodeTiming;
import dev.longhaul.chaos.scheduler.Agenda;
import dev.longhaul.results.figure.cause.OutageCause;
import dev.longhaul.results.figure.cause.Phase;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.section.Finding;
import dev.longhaul.results.page.section.FindingList;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.StudyLines;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.cure.CureRecord;
import dev.longhaul.results.record.cure.SettingCure;
import dev.longhaul.results.verdict.Cure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows a cure from the descriptor into the record, the finding and the study. */
class PastedCureTest {
    /** In this run, a cut link stopped OpenBao on PostgreSQL for over a minute. */
    private static final Path MISSED = Path.of("../results/src/test/resources/stored-runs/study");
    private static final String AS_TESTED = """
              OpenBao on PostgreSQL:
                system: openbao-patroni-synchronous
                timeouts: ttl=20+loop_wait=4+retry_timeout=8
                settings: {postgresql.wal_sender_timeout: 1min, timeout check: 4s}
                sites: {nodes: [us-east-1, eu-west-1], patroni: [us-east-1, eu-west-1]}
            """;

    @TempDir
    private Path folder;

    private RunConfig study(String entries) throws IOException {
        Path file = Files.writeString(folder.resolve("study.yaml"), "topology: us-eu-ap\ncandidates:\n" + entries);
        return new RunProperties(Map.of("study", file.toString(), "baseline", MISSED.toString())).decision(1);
    }

    private static CureRecord cures(RunConfig study) {
        return CureRecords.of(study, study.systems().getFirst()).orElseThrow();
    }

    private List<SettingCure> cures(String candidate, OutageCause cause) throws IOException {
        return cures(study("  Offer: " + candidate)).settings().values().stream().flatMap(List::stream)
                .filter(cure -> cure.cause().equals(cause.word()) && !cure.settings().isEmpty()).toList();
    }

    private static List<String> settings(RunConfig study) {
        SystemChoice system = study.systems().getFirst();
        return NodeTiming.listed(system.described().orElseThrow().descriptor(), system.timeouts().getFirst()).stream()
                .map(setting -> setting.name() + "=" + setting.value()).toList();
    }

    private static Run missedWith(CureRecord cures) throws IOException {
        Run stored = RunReader.read(MISSED);
        List<SystemRecord> systems = stored.header().systems().stream()
                .map(system -> system.name().endsWith("postgresql") ? system.withCures(cures) : system).toList();
        return stored.withHeader(stored.header().withSystems(systems, stored.header().inputs()));
    }

    private static Finding missedRto(CureRecord cures) throws IOException {
        return FindingList.of(new Facts(Analysis.of(missedWith(cures))), Optional.empty()).entries().stream()
                .map(FindingList.Entry::finding).filter(finding -> finding.id().endsWith("/rto-role-fault")).findFirst()
                .orElseThrow();
    }

    @Test
    void theLinesOfAFindingPlanItsRetestWithTheCure() throws IOException {
        Finding finding = missedRto(cures(study(AS_TESTED)));

        RunConfig cured = study(finding.cure().orElseThrow().study());

        assertThat(finding.remedy()).startsWith("Set wal_sender_timeout to 5s (now 1min). Run the nodes in")
                .contains("Price: A standby that is silent");
        assertThat(finding.cure().orElseThrow().retest()).endsWith(
                " -Dadd=PATH/TO/secrets-managers -Dbaseline=PATH/TO/secrets-managers");
        assertThat(settings(cured)).contains("wal_sender_timeout=5s", "timeout check=4s", "ttl=20", "loop_wait=4");
        Plan.WorldPlan planned = Plan.of(cured).worlds().getFirst();
        assertThat(planned.world().nodes()).containsExactly("us-east-1", "eu-west-1", "ap-northeast-1");
        assertThat(Agenda.of(planned.cells().getFirst(), planned.world()).wanted()).filteredOn(Step::isRetest)
                .hasSize(3);
    }

    @Test
    void thePagesShowTheCureAndTheAdvisedTimeouts() throws IOException {
        CureRecord cures = cures(study(AS_TESTED));

        Report.write(Analysis.of(missedWith(new CureRecord(cures.settings(), Map.of("ttl", "40"), cures.entry()))),
                folder);

        assertThat(folder.resolve("record.html")).content().contains("wal_sender_timeout: 5s}", "-Dbaseline=",
                "Longhaul recommends ttl = 40", "settings: {ttl: 40}");
        assertThat(folder.resolve("decision.html")).content().contains("Set wal_sender_timeout to 5s, and run");
    }

    @Test
    void aValueThatTheCandidateHasIsNotProposedAgain() throws IOException {
        Finding finding = missedRto(cures(study(AS_TESTED.replace("1min", "5000"))));

        assertThat(finding.cure().orElseThrow().settings()).isEmpty();
        assertThat(finding.remedy()).startsWith("No setting that Longhaul knows shortens the wait for the replica");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            openbao                                                                    | performance_multiplier=3
            {system: vault, timeouts: 8000-16000}                                      | performance_multiplier=5
            consul                                                                     | raft_multiplier=3
            {system: etcd, settings: {election-timeout: 9000}}                         | election-timeout=2500
            {system: patroni, timeouts: ttl=60}                                        | ttl=20
            {system: openbao-patroni, settings: {patroni.ttl: {value: 40, reason: x}}} | retry_timeout=8
            """)
    void eachProductTakesItsCureForASlowElection(String candidate, String cured) throws IOException {
        SettingCure mildest = cures(candidate, OutageCause.ELECTION).getFirst();
        Phase election = new Phase(OutageCause.ELECTION, Phase.Stage.WHOLE, 0, true, "", "");
        Cure cure = new Cure(List.of(new Cure.Settings(election, mildest)), List.of());

        String lines = StudyLines.of(cures(study("  'Offer: #1': " + candidate)).entry().orElseThrow(), cure);

        assertThat(mildest.after()).isLessThan(mildest.before() == 0 ? Long.MAX_VALUE : mildest.before());
        assertThat(settings(study(lines))).contains(cured);
        assertThat(study(lines).systems().getFirst().described().orElseThrow().descriptor().title())
                .isEqualTo("Offer: #1");
    }

    @Test
    void aCureWhoseConditionFailsIsLeftOut() throws IOException {
        String strict = "{system: openbao-patroni-strict, settings: {wal_sender_timeout: 60s}, sites: [%s]}";

        assertThat(cures(strict.formatted("1, 2"), OutageCause.REPLICA)).isEmpty();
        assertThat(cures(strict.formatted("1, 2, 3"), OutageCause.REPLICA)).hasSize(1);
        assertThat(cures("{system: etcd, settings: {election-timeout: 9000}}", OutageCause.ELECTION))
                .as("the RTT is 202 ms").map(cure -> cure.settings().get("election-timeout")).containsExactly("2500");
    }

    @Test
    void aDescriptorNamesItsOwnCures() throws IOException {
        String descriptor = """
                like: etcd
                title: Mine
                configuration:
                  etcd:
                    like: etcd
                    cures:
                      - {cause: %s, settings: {grpc-keepalive-timeout: 2s}, lasts: grpc-keepalive-timeout, price: x}
                """;
        Files.writeString(folder.resolve("mine.yaml"), descriptor.formatted("stale_route"));
        Files.writeString(folder.resolve("wrong.yaml"), descriptor.formatted("stale-rout"));

        assertThat(cures("./mine.yaml", OutageCause.STALE_ROUTE)).containsExactly(new SettingCure("stale_route", "",
                Map.of("grpc-keepalive-timeout", "2s"), Map.of("grpc-keepalive-timeout", "20s"), 20_000_000_000L,
                2_000_000_000L, "x"));
        assertThatThrownBy(() -> study("  Offer: ./wrong.yaml")).hasMessageContainingAll("wrong.yaml:7", "stale_route");
    }
}

package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.calibration.Program.Feature;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores that fail only some of an application's requests, and healthy ones that a careless client would accuse. */
class ApplicationRequestsTest {
    private static final long SECOND = Plant.SECOND;
    private static final VirtualCase SPEC = ProgramRun.spec(VirtualCase.Style.NEAREST, "us-eu-ap", TrialKind.KILL,
            Plant.Symptom.ERROR);
    private static final VirtualCase COMPOSE = ProgramRun.spec(VirtualCase.Style.ENDPOINTS, "us-eu-ap", TrialKind.KILL,
            Plant.Symptom.ERROR);
    private static final Episode FAILOVER = atFault(Effect.DOWN, 2);

    private static Episode atFault(Effect effect, long seconds) {
        return new Episode(effect, Anchor.FAULT, 1, 0, seconds * SECOND);
    }

    private static ProgramRun run(Program program, long rto, String... more) {
        return ProgramRun.of(SPEC, program, 1, rto, more);
    }

    private static ProgramRun afterFailover(Effect effect, long seconds, Feature... features) {
        return run(Program.of(FAILOVER, atFault(effect, seconds)).with(features), 10);
    }

    private static CriterionResult result(ProgramRun run, Criterion criterion) {
        return run.assessment().evaluation().result(criterion).orElseThrow();
    }

    private static Wait longest(ProgramRun run) {
        return run.assessment().figures().disruptions().trials().get(0).longest().orElseThrow();
    }

    private static String text(ProgramRun run) {
        TimelineText text = new TimelineText(new Facts(run.analysis()), SPEC.cell("store"));
        return Stream.concat(text.cautions(), text.notes()).collect(Collectors.joining(" "));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"OLD_READS_DOWN, reads of old secrets, error", "OLD_KEYS_ABSENT, reads of old secrets, not found",
            "NEW_READS_DOWN, reads, error", "CREATES_DOWN, writes, error", "UPDATES_DOWN, updates, error",
            "DELETES_DOWN, deletes, error", "LOGINS_DOWN, logins, 503"})
    void eachKindOfRequestCanMissTheRtoAndIsNamed(Effect effect, String requests, String reason) {
        ProgramRun run = afterFailover(effect, 20, Feature.LOGINS, Feature.DELETES, Feature.LOCAL_READS);

        assertThat(result(run, Criterion.RTO).missed()).isTrue();
        assertThat(20 * SECOND).isBetween(longest(run).lower(), longest(run).upper());
        assertThat(longest(run).lower()).isGreaterThan(13 * SECOND);
        assertThat(text(run)).containsPattern(
                "Longest outage: " + requests + " from .* \\(commonest error: (HTTP )?" + reason + "\\)");
        assertThat(run.assessment().figures().lostWrites().lost()).isZero();
    }

    @Test
    void kindsThatRecoverTogetherDoNotLengthenTheDowntime() {
        Program program = Program.of(atFault(Effect.DOWN, 30)).with(Feature.LOGINS, Feature.DELETES);
        ProgramRun run = run(program, 45, "probe.rate=0.25");

        assertThat(longest(run).upper()).isBetween(30 * SECOND, 39 * SECOND);
        assertThat(result(run, Criterion.RTO).met()).isTrue();
        assertThat(run.assessment().figures().get(Figures.LOGIN_DOWNTIME).times().longest()).isBetween(0L, 30 * SECOND);
    }

    @Test
    void updatesThatNeverResumeFailTheProduct() {
        ProgramRun run = run(Program.of(FAILOVER, atFault(Effect.UPDATES_DOWN, 3600), atFault(Effect.LOGINS_DOWN, 30))
                .with(Feature.LOGINS), 10);

        assertThat(run.assessment().status()).isEqualTo(Status.FAIL);
        assertThat(longest(run).over()).isFalse();
        assertThat(text(run)).contains("Longest outage: updates", "Logins failed for");
    }

    @Tag("long")
    @Test
    void secretsThatStayUnreadableAreDamage() {
        ProgramRun run = afterFailover(Effect.SEAL, 3600);

        assertThat(run.assessment().status()).isEqualTo(Status.UNSAFE);
        assertThat(run.analysis().safety().violations()).extracting(Violation::kind)
                .containsOnly(Violation.Kind.UNREADABLE_VALUE);
        long fault = run.run().faults().get(0).t();
        assertThat(run.assessment().figures().lostWrites().lost()).isEqualTo(run.run().probes().stream()
                .filter(one -> one.writes() && one.result() == Probe.Result.OK && one.t() < fault).count());
    }

    @Test
    void secretsThatReturnWithinTheRtoAreNoDamage() {
        Episode duringReadBack = new Episode(Effect.OLD_READS_DOWN, Anchor.HEAL, 1, 33 * SECOND, 80 * SECOND);
        ProgramRun run = run(Program.of(FAILOVER, duringReadBack), 90);

        assertThat(run.assessment().status()).isEqualTo(Status.PROVISIONAL);
        assertThat(run.assessment().figures().lossCoverage().unchecked()).isZero();
    }

    @Test
    void aLostOldSecretIsALostWriteAndNoOutage() {
        ProgramRun run = afterFailover(Effect.LOSE, 3600);

        assertThat(run.assessment().figures().lostWrites().lost()).isEqualTo(run.truth().lostWrites()).isPositive();
        assertThat(result(run, Criterion.RTO).missed()).isFalse();
    }

    @Test
    void uncheckedWritesPreventAPass() {
        ProgramRun run = run(Program.of(FAILOVER), 10);
        String key = run.run().probes().stream().filter(Probe::writes).findFirst().orElseThrow().key();
        ProgramRun unchecked = run.with(run.run().withProbes(run.run().probes().stream()
                .filter(probe -> probe.kind() != Probe.Kind.READ_BACK || !probe.key().equals(key)).toList()));

        assertThat(run.assessment().status()).isEqualTo(Status.PROVISIONAL);
        assertThat(unchecked.assessment().status()).isEqualTo(Status.UNKNOWN);
        assertThat(unchecked.analysis().evaluation().ending().code()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"2, false", "40, true"})
    void aReplacedValueMissesTheRevocationObjectiveOnlyBeyondIt(long seconds, boolean missed) {
        ProgramRun run = ProgramRun.of(COMPOSE,
                Program.of(atFault(Effect.CACHED, seconds)).with(Feature.LOCAL_READS), 1, 10);
        // The workload is too slow to matter, so the probes must find this alone.
        ProgramRun probed = run.with(run.run().withOperations(List.of()));

        assertThat(result(probed, Criterion.REVOCATION).missed()).isEqualTo(missed);
        assertThat(probed.assessment().figures().get(Figures.STALE_READ_AGE).times().longest())
                .isBetween((seconds - 3) * SECOND, seconds * SECOND);
    }

    @Test
    void clientsLogInAgainWhenAFaultEndsTheirSessions() {
        ProgramRun run = afterFailover(Effect.END_SESSIONS, 1, Feature.LOGINS);

        assertThat(run.assessment().status()).isEqualTo(Status.PROVISIONAL);
        assertThat(longest(run).most()).isLessThan(3 * SECOND);
        assertThat(text(run)).contains("A fault ended the clients’ sessions in 1 trial (status 401)");
        assertThat(run.run().probes()).filteredOn(probe -> probe.kind() == Probe.Kind.SESSION).hasSizeBetween(1, 3);
    }

    @Test
    void anEndedSessionWithoutAKnownLoginIsNotTheProductsFault() {
        ProgramRun run = ProgramRun.of(COMPOSE, Program.of(atFault(Effect.END_SESSIONS, 1)), 1, 10);

        assertThat(run.assessment().status()).isEqualTo(Status.UNKNOWN);
        assertThat(text(run)).contains("(commonest error: HTTP 401)", "Add a login with 'every'");
    }

    @Test
    void aKindThatFailsFromTheStartIsNotMeasured() {
        Episode forbidden = new Episode(Effect.DELETES_DOWN, Anchor.START, 1, 0, 3600 * SECOND);
        ProgramRun run = run(Program.of(FAILOVER, forbidden).with(Feature.DELETES), 10);

        assertThat(run.assessment().status()).isEqualTo(Status.PROVISIONAL);
        assertThat(text(run)).contains("Not measured, because they failed from the start: deletes (error).");
    }

    @Test
    void lateAnswersDoNotProlongAnOutage() {
        ProgramRun run = ProgramRun.of(COMPOSE, Program.of(atFault(Effect.LATE_ANSWERS, 3)), 1, 6);

        assertThat(longest(run).most()).isBetween(2 * SECOND, 4 * SECOND);
        assertThat(run.assessment().evaluation().results()).noneMatch(CriterionResult::missed);
    }

    @Test
    void aCoarseProbeCannotMissAnRtoThatTheStoreMeets() {
        ProgramRun run = run(Program.of(new Episode(Effect.DOWN, Anchor.FAULT, 1, 0, 6400 * Plant.MILLISECOND)), 7,
                "probe.rate=0.25");

        assertThat(longest(run).most()).isGreaterThan(7 * SECOND);
        assertThat(result(run, Criterion.RTO).outcome()).isEqualTo(CriterionResult.Outcome.UNDECIDED);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.5, 5})
    void aClusterThatFailsFromTheStartGetsNoFault(double rate) {
        List<VirtualCluster> clusters = new ArrayList<>();

        assertThatThrownBy(() -> ProgramRun.of(SPEC, Program.of().with(Feature.COSTLY_KEYS), List.of(TrialKind.KILL),
                60, clusters::add, "probe.rate=" + rate)).isInstanceOf(DescriptorFailure.class)
                .hasMessageContainingAll("injected none", "probe writes", "'409'");
        assertThat(clusters.get(0).now()).isLessThan(60 * SECOND);
        assertThat(clusters.get(0).view().allUp()).isTrue();
    }

    @Test
    void failuresAfterAnOverloadOfTheHostAreNotBlamedOnTheFile() {
        ProgramRun run = ProgramRun.of(SPEC, Program.of().with(Feature.COSTLY_KEYS), List.of(TrialKind.KILL), 60,
                cluster -> cluster.probes().orElseThrow().yielding(() -> cluster.now() < 30 * SECOND));

        assertThat(run.analysis().trials()).hasSize(1);
    }

    @Test
    void declaredKeysCostTheClientsNothing() {
        Program program = Program.of(FAILOVER).with(Feature.COSTLY_KEYS, Feature.DECLARED_KEYS, Feature.DELETES);
        ProgramRun run = ProgramRun.of(SPEC, program, 2, 10);

        assertThat(run.assessment().status()).isEqualTo(Status.PROVISIONAL);
        assertThat(run.run().probes()).noneMatch(probe -> probe.reason().equals("409"));
        assertThat(run.assessment().figures().lossCoverage().lowerBound()).isFalse();
    }

    /** The load search tests twice the rate of the writes, the reads and the workload. */
    @Tag("long")
    @ParameterizedTest
    @EnumSource(VirtualCase.Style.class)
    void allRequestsTogetherStayWithinTheTestedLoadWhileProbesRun(VirtualCase.Style style) {
        VirtualCase spec = ProgramRun.spec(style, "us-eu-ap", TrialKind.KILL, Plant.Symptom.ERROR);
        List<VirtualCluster> clusters = new ArrayList<>();
        Program program = Program.of(atFault(Effect.DOWN, 20), new Episode(Effect.DOWN, Anchor.HEAL, 1, 0, 20 * SECOND))
                .with(Feature.LOGINS, Feature.DELETES);
        ProgramRun run = ProgramRun.of(spec, program, List.of(TrialKind.KILL), 60, clusters::add, "probe.rate=0.5");

        double tested = 2 * (2 * 0.5 + spec.rate()) * spec.world().clients().size();
        long end = run.run().probes().stream().filter(Probe::periodic).mapToLong(Probe::t).max().orElseThrow();
        Map<Long, Long> windows = clusters.get(0).requests.stream().filter(time -> time < end)
                .collect(Collectors.groupingBy(time -> time / (10 * SECOND), Collectors.counting()));
        assertThat(windows.values()).allMatch(count -> count <= 10 * tested);
    }
}

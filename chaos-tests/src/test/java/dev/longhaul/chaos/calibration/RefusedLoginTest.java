package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.calibration.Program.Feature;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.SharedRun;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Status;
import java.util.Collections;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store whose login credential runs out of uses. */
class RefusedLoginTest {
    private static final long SECOND = Plant.SECOND;
    private static final long RTO_SECONDS = 10;
    private static final VirtualCase SPEC = ProgramRun.spec(VirtualCase.Style.NEAREST, "us-eu-ap", TrialKind.KILL,
            Plant.Symptom.ERROR);
    private static final Episode FAILOVER = atFault(Effect.DOWN, 2);
    private static final ProgramRun UNLIMITED = run(Long.MAX_VALUE, 1, FAILOVER);
    private static final long FAULT_TIME = UNLIMITED.run().faults().get(0).t();

    private static Episode atFault(Effect effect, long seconds) {
        return new Episode(effect, Anchor.FAULT, 1, 0, seconds * SECOND);
    }

    private static ProgramRun run(long usedUpAt, int trials, Episode... episodes) {
        return ProgramRun.of(SPEC, Program.of(episodes).with(Feature.LOGINS),
                Collections.nCopies(trials, TrialKind.KILL), RTO_SECONDS, cluster -> cluster.login.useUpAt(usedUpAt));
    }

    private static CriterionResult rto(ProgramRun run) {
        return run.assessment().evaluation().result(Criterion.RTO).orElseThrow();
    }

    /** Returns the text of the decision page, which keeps only the reasons that it knows. */
    private static String cautions(ProgramRun run) {
        Analysis shared = run.with(SharedRun.of(run.run())).analysis();
        return new TimelineText(new Facts(shared), SPEC.cell("store")).cautions().collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @ValueSource(longs = {-60, -3, 1, 3})
    void aRefusalIsNoOutageAndLeavesLoginsUnmeasured(long secondsAfterFault) {
        ProgramRun run = run(FAULT_TIME + secondsAfterFault * SECOND, 1, FAILOVER);

        assertThat(rto(run).met()).isTrue();
        assertThat(run.assessment().status()).isEqualTo(Status.PROVISIONAL);
        assertThat(run.assessment().figures().get(Figures.LOGIN_DOWNTIME).measured()).isFalse();
        assertThat(cautions(run)).contains("Logins were not measured", "refused the credential (400 from setup[2])");
        assertThat(run.run().probes()).filteredOn(probe -> probe.reason().startsWith("400")).extracting(Probe::result)
                .containsExactly(Probe.Result.REFUSED);
        assertThat(run.run().trials().get(0).phases().end())
                .isLessThan(UNLIMITED.run().trials().get(0).phases().end() + 3 * SECOND);
    }

    @Test
    void aLoginOutageBeforeTheRefusalStillMissesTheRto() {
        ProgramRun run = run(FAULT_TIME + 5 * SECOND, 1, FAILOVER, atFault(Effect.LOGINS_DOWN, 20));

        assertThat(rto(run).missed()).isTrue();
        assertThat(cautions(run)).contains("Longest outage: logins", "(commonest error: HTTP 503)",
                "refused the credential");
    }

    @Test
    void trialsBeforeTheRefusalKeepTheirLoginDowntime() {
        long second = run(Long.MAX_VALUE, 3, FAILOVER).run().faults().get(1).t();

        ProgramRun run = run(second, 3, FAILOVER);

        assertThat(run.assessment().figures().get(Figures.LOGIN_DOWNTIME).times().n()).isEqualTo(1);
    }

    @Test
    void aTokenThatEndsAfterTheCredentialIsNotTheProductsFault() {
        ProgramRun run = run(FAULT_TIME - 5 * SECOND, 1, atFault(Effect.END_SESSIONS, 1));

        assertThat(rto(run).missed()).isFalse();
    }

    @Test
    void aFaultThatEndsBothTheTokenAndTheCredentialMissesTheRto() {
        ProgramRun run = run(FAULT_TIME, 1, atFault(Effect.END_SESSIONS, 1));

        assertThat(rto(run).missed()).isTrue();
    }
}

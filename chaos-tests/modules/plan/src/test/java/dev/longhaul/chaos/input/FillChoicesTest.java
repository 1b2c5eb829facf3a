package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FillChoicesTest {

    private static RunConfig config(String properties) {
        Map<String, String> given = new TreeMap<>(Map.of("regions", "us-eu-ap"));
        for (String property : properties.split(" ")) {
            given.put(property.split("=", 2)[0], property.split("=", 2)[1]);
        }
        return new RunProperties(given).run(1);
    }

    @ParameterizedTest
    @CsvSource({"100MB, 100MB, 10000, 10000", "10000x1kb, 10000x1KB, 10000, 1000", "1.5GB, 1.5GB, 150000, 10000",
            "500B, 500B, 1, 500", "3x500KB+mounts=2, 3x500KB+mounts=2, 3, 500000"})
    void aFillIsASizeOrKeysTimesASize(String text, String label, long keys, int valueBytes) {
        assertThat(FillChoices.parse("fill", text).get(0))
                .extracting(FillRecord::label, FillRecord::keys, FillRecord::valueBytes)
                .containsExactly(label, keys, valueBytes);
    }

    @Test
    void eachFillIsAConfigurationOfEachSystemWithTheTransferTrialsAndNoBudget() {
        RunConfig config = config("systems=longhaul,etcd fill=1MB,1GB");
        List<CellPlan> cells = Plan.of(config).cells();

        assertThat(cells).extracting(plan -> plan.cell().system()).containsExactly("longhaul+fill=1MB",
                "longhaul+fill=1GB", "etcd+fill=1MB", "etcd+fill=1GB");
        assertThat(cells).extracting(plan -> plan.cell().own()).containsExactly(true, true, false, false);
        assertThat(cells).allSatisfy(plan -> assertThat(plan.trials())
                .containsKeys(TrialKind.KILL, TrialKind.CATCH_UP, TrialKind.REPLACE, TrialKind.RESTORE)
                .doesNotContainKey(TrialKind.COLD_START));
        assertThat(cells.get(3).whole(config.worlds().get(0)))
                .isGreaterThan(cells.get(2).whole(config.worlds().get(0)) + 240 * Trials.SECOND);
        assertThat(config.budget()).isEqualTo(RunConfig.NO_BUDGET);
        assertThat(config.get(Settings.TWIN)).isZero();
        assertThat(config.get(Settings.BANDWIDTH)).isEqualTo(100_000_000);
    }

    @Test
    void chosenSuitesStayAsTheyAre() {
        assertThat(config("fill=1MB suites=TimeToLeader").suites()).containsExactly(Suite.TIME_TO_LEADER);
    }

    @Test
    void aSystemWithoutAProcedureSkipsItsTrialWithAReason() {
        assertThat(Plan.of(config("systems=vault fill=1MB+mounts=3")).cells().get(0).never()).contains(new LeftOut(
                TrialKind.REPLACE, 1, Reason.own("the descriptor of vault has no procedure under 'snapshots.replace'"),
                SkipCause.OTHER));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fill=lots                            | invalid fill
            fill=0MB                             | the size of a value
            fill=0x1KB                           | 1 to 100000000 keys
            fill=10x501KB                        | from 1B to 500KB
            fill=999999999999GB                  | at most 100GB
            fill=1MB,1mb                         | listed twice
            fill=1MB+mounts=0                    | with a count
            fill=1MB+mounts=1+mounts=2           | once
            fill=1MB+mounts=1                    | the built-in node has no 'mounts'
            fill=1MB+namespaces=1 systems=vault  | It has mounts, leases.
            fill=1MB cluster=simulated           | holds no real data
            fill=1MB bandwidth=100MB             | invalid bandwidth
            fill=1MB bandwidth=1kbit             | invalid bandwidth
            bandwidth=1Gbit                      | only the DataSize suite
            suites=DataSize                      | needs data
            """)
    void whatCannotWorkIsRefused(String properties, String message) {
        assertThatThrownBy(() -> config(properties)).isInstanceOf(BadChoice.class).hasMessageContaining(message);
    }
}

package dev.longhaul.chaos.runner.host;

import static dev.longhaul.chaos.runner.TrialRunnerTest.failovers;
import static dev.longhaul.chaos.runner.TrialRunnerTest.ofProduct;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.runner.ScheduledRun;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineLoadTest {
    private static final long MILLI = 1_000_000;

    /** Each case has ten samples of 200 ticks. Times are milliseconds. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # case,                     sample, idle ticks, expects full CPUs, overloaded, backlogged
            idle,                       1000,   195,        false,             0,          0
            idle with coarse timers,    1100,   195,        false,             0,          0
            busy with time to spare,    1010,   10,         false,             0,          0
            full CPUs,                  1010,   0,          false,             6060,       6060
            loading data,               1010,   0,          true,              0,          6060
            the VM does not get to run, 1500,   195,        true,              15000,      0
            """)
    void aLateTimerAndALastingBacklogAreOverload(String name, long sample, long idle,
            boolean expectsFullCpus, long overloaded, long backlogged) {
        EngineLoad load = new EngineLoad(expectsFullCpus);
        for (int i = 1; i <= 11; i++) {
            // The lines arrive at irregular times, as over a slow connection.
            load.sample(i * i * 1000 * MILLI,
                    i * sample / 1000.0 + " cpu  " + i * (195 - idle) + " " + i * 5 + " 0 " + i * idle
                            + " 0 0 0 0 0 0");
        }

        assertThat(load.totals(Long.MAX_VALUE).overloaded()).isEqualTo(overloaded * MILLI);
        assertThat(load.totals(Long.MAX_VALUE).backlogged()).isEqualTo(backlogged * MILLI);
    }

    @Test
    void aTimerThatDoesNotStartIsAWarning() {
        List<String> warnings = new ArrayList<>();
        try (EngineLoad load = new EngineLoad(false)) {
            load.start(() -> {
                throw new EngineException("no bash");
            }, warnings::add);
        }

        assertThat(warnings).singleElement().asString().contains("cannot detect an overloaded engine", "no bash");
    }

    @Test
    void aTrialOnAnOverloadedEngineIsDiscardedAndRepeated(@TempDir Path runs) throws Exception {
        long firstEnd = ofProduct(failovers(2)).run(runs).trials().get(0).phases().end();
        ScheduledRun scheduled = ofProduct(failovers(2)).engineOverloadedUntil(firstEnd);

        assertThat(scheduled.run(runs).trials()).extracting(TrialRecord::cause).startsWith(TrialCause.HOST_BUSY)
                .filteredOn(TrialCause::valid).hasSize(4);
        assertThat(scheduled.printed()).contains("the container engine was overloaded");
    }
}

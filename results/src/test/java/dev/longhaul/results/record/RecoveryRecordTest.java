package dev.longhaul.results.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecoveryRecordTest {
    private static final TrialRecord TRIAL = new TrialRecord(1, "c1", "t1",
            new Cell("w", new Timeouts(150_000_000, 300_000_000, 75_000_000), "all"), "processes", TrialKind.RECOVERY,
            List.of(), 1, 0, new Phases(1, 2, 3, 4, 5, 6, 9), Outcome.OK, true, "", 0, List.of(), List.of(), List.of());

    private static String roundTrip(TrialRecord trial) throws IOException {
        String line = RunFormat.MAPPER.writeValueAsString(trial);
        assertEquals(trial, RunFormat.MAPPER.treeToValue(
                OlderLines.line(RunFormat.MAPPER.readTree(line), TrialRecord.class, Map.of()), TrialRecord.class));
        return line;
    }

    @Test
    void onlyATrialThatMeasuredARecoveryHasTheKey() throws IOException {
        assertFalse(roundTrip(TRIAL).contains("\"recovery\":"));
        String line = roundTrip(TRIAL.withRecovery(new RecoveryRecord(1, 4, 7, 0, 8, false)));
        assertTrue(line.contains("\"recovery\":{\"length\":1,\"from\":4,\"served\":7,\"redundant\":0,\"until\":8,"
                + "\"caught_up\":false}"), line);
    }
}

package dev.longhaul.results.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.record.Measurement.TrialCost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialCostTest {

    @Test
    void aStoredCostOpensAndFollowsItsTrialIntoAMerge(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("measurements.ndjson"), """
                {"type":"trial_cost","t":1,"cluster":"c1","trial":"t1","cpu":20,"length":60}
                """);
        List<RunLine> lines = new ArrayList<>();

        new LineReader<>(file, Measurement.class).forEach(lines::add);

        assertEquals(List.of(new TrialCost(1, "c1", "t1", 20, 60)), lines);
        assertEquals(new TrialCost(1, "h1-c1", "h1-t1", 20, 60), RunLines.renamed(lines.get(0), "h1-", cell -> cell));
    }
}

package dev.longhaul.results.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.record.Measurement.LoadStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OlderMeasurementsTest {
    @Test
    void aLoadStepWithoutStatusesOpens(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("measurements.ndjson"), """
                {"type":"load_step","t":1,"cluster":"c1","trial":"t1","load":"mix","rate":200,"length":3,\
                "requests":{"succeeded":360,"failed":240,"p50":4,"p99":5},"p99_limit":6,"error_limit":0.01,\
                "host_cpu":0.5,"result":"errors"}
                """);
        List<Measurement> lines = new ArrayList<>();

        new LineReader<>(file, Measurement.class).forEach(lines::add);

        assertEquals(List.of(new LoadStep(1, "c1", "t1", "mix", 200, 3, new Measurement.Requests(360, 240, 4, 5), 6,
                0.01, 0.5, LoadStep.Result.ERRORS, Map.of())), lines);
    }
}

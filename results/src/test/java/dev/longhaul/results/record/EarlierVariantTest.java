package dev.longhaul.results.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.page.text.ChoiceNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EarlierVariantTest {
    @Test
    void theSettingsAreNoPartOfTheSysctlsOrTheFill() throws IOException {
        RunHeader run = RunReader.header(Path.of("src/test/resources/stored-runs/lost-writes"));
        String name = EarlierVariant.name("patroni+tcp_retries2=5+fill=1MB", List.of("client.rate=5", "load=on"));
        Cell cell = run.cells().get(0).cell().withSystem(name);

        assertEquals("1MB", cell.fillLabel());
        assertEquals("client.rate=5, load=on", cell.earlierSettings());
        assertEquals("Patroni with tcp_retries2=5 (fill 1MB) (client.rate=5, load=on)",
                new ChoiceNames(run).of(run.systems().get(0).withTrialSettings(name, Map.of())));
    }
}

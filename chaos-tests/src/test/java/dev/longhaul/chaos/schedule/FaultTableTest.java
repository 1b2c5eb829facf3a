package dev.longhaul.chaos.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.engine.LinkServer;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.network.Capability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The table of faults that people read is the one that is true. */
class FaultTableTest {
    @Test
    void thePageHasTheTableOfAllFaultsAndWhereTheyCanBeHad() throws IOException {
        String page = Files.readString(Path.of("../docs/reference/faults.md"));
        String table = table();
        assertTrue(page.contains(table), () -> "docs/reference/faults.md should have this table:\n" + table);
    }

    @Test
    void everyBackendSupportsEveryFaultAsThePageSays() {
        Set<FaultKind> all = EnumSet.allOf(FaultKind.class);
        Backend.names().forEach(name -> assertEquals(all, Backend.supports(name), name));
        assertEquals(all, Capability.faults(Capability.of(LinkServer.LONGHAUL)));
    }

    private static String table() {
        return "| `fault:` | Effect | Other keys | Toxiproxy |\n"
                + "| --- | --- | --- | --- |\n"
                + FaultForm.ALL.values().stream().map(FaultTableTest::row).collect(Collectors.joining());
    }

    private static String row(FaultForm form) {
        String keys = form.keys().stream().map(key -> "`" + key + "`").collect(Collectors.joining(" "));
        String where = Capability.faults(Capability.of(LinkServer.TOXIPROXY)).contains(form.kind()) ? "yes" : "-";
        return "| `" + form.word() + "` | " + form.told() + " | " + keys + " | " + where + " |\n";
    }
}

package dev.longhaul.chaos.input.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.fault.FaultKind;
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
    void theBackendsSupportTheFaultsThatThePageSays() {
        Set<FaultKind> all = EnumSet.allOf(FaultKind.class);
        assertEquals(all, BackendFactory.supports(Backend.CONTAINERS));
        assertEquals(all, Capability.faults(Capability.of(LinkServer.PACKETS)));
        Set<FaultKind> proxied = Capability.faults(Capability.of(LinkServer.LONGHAUL));
        proxied.removeIf(FaultKind::needsProduct);
        assertEquals(proxied, BackendFactory.supports(Backend.PROCESSES));
        assertEquals(proxied, BackendFactory.supports(Backend.SIMULATED));
    }

    private static String table() {
        return "| `fault:` | Effect | Other keys | Links |\n"
                + "| --- | --- | --- | --- |\n"
                + FaultForm.ALL.values().stream().map(FaultTableTest::row).collect(Collectors.joining());
    }

    private static boolean supports(LinkServer links, FaultForm form) {
        return Capability.faults(Capability.of(links)).contains(form.kind());
    }

    private static String row(FaultForm form) {
        String keys = form.keys().stream().map(key -> "`" + key + "`").collect(Collectors.joining(" "));
        String where = supports(LinkServer.TOXIPROXY, form)
                ? "any"
                : supports(LinkServer.LONGHAUL, form) ? "not Toxiproxy" : "packets";
        return "| `" + form.word() + "` | " + form.told() + " | " + keys + " | " + where + " |\n";
    }
}

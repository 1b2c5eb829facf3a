package dev.longhaul.links.embedded;

import dev.longhaul.links.embedded.Deviation.Shown;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Generates {@code docs/generated/toxiproxy-deviations.md} from the behavior observed on each server. */
final class DeviationPage {

    /** A column of the table. */
    enum Server {
        TOXIPROXY,
        EMBEDDED,
        STOCK
    }

    private static final String ABOVE = """
            # Differences from Toxiproxy

            The [embedded proxy](../reference/proxy.md) has the API and toxics of Toxiproxy, and differs from it on purpose in the
            cases below. The flag `-stock` (`Settings.withStock(true)` in Java) turns off some of these differences.
            The table shows how the embedded proxy behaves with and without `-stock`.

            `DeviationsTest` generates this page from the behavior that it observes, and `mvn verify -Dlong=true` fails if the page
            is out of date. To regenerate the page, start a Toxiproxy on port 8474 of this host and run:

                mvn verify -pl regions -am -Dlinks.server=127.0.0.1:8474 -Ddeviations.write

            To check the table's Toxiproxy column without rewriting the page, omit `-Ddeviations.write`. The command
            then runs all proxy tests against the Toxiproxy on port 8474. Toxiproxy and the tests must share the
            address 127.0.0.1, so a Toxiproxy in a container needs host networking.

            """;
    private static final String BELOW = """

            `DeviationsTest` does not cover the following differences:

            - The embedded proxy allows 4,096 connections per proxy, and limits the bytes in flight to a quarter of the
              JVM heap.
            - With `-runtime-metrics`, `/metrics` shows process and JVM metrics instead of Go metrics.
            - With `-proxy-metrics`, the embedded proxy updates its byte counters continuously. Toxiproxy updates its
              counters only when a connection ends. The embedded proxy also counts bytes addressed to an upstream that
              it never reached.
            """;

    private final Map<Deviation, String> tests;
    private final Map<Server, Map<Deviation, Shown>> seen = new EnumMap<>(Server.class);
    private String version = "";

    /** @param tests the name of each deviation's observation */
    DeviationPage(Map<Deviation, String> tests) {
        this.tests = tests;
        for (Server server : Server.values()) {
            seen.put(server, new EnumMap<>(Deviation.class));
        }
    }

    void saw(Server server, Deviation deviation, Shown shown) {
        seen.get(server).put(deviation, shown);
    }

    /** The version of the Toxiproxy that was seen. */
    void isOf(String toxiproxysVersion) {
        version = " " + toxiproxysVersion;
    }

    String markdown() {
        StringBuilder page = new StringBuilder(ABOVE)
                .append(row("Case", "Toxiproxy" + version, "Embedded proxy", "With `-stock`", "Test"))
                .append(row("---", "---", "---", "---", "---"));
        for (Deviation deviation : Deviation.values()) {
            page.append(row(deviation.matter(), cell(Server.TOXIPROXY, deviation), cell(Server.EMBEDDED, deviation),
                    cell(Server.STOCK, deviation), "`" + tests.get(deviation) + "`"));
        }
        return page.append(BELOW).toString();
    }

    private String cell(Server server, Deviation deviation) {
        Shown shown = seen.get(server).get(deviation);
        if (shown != null) {
            return deviation.words(shown);
        }
        return server == Server.TOXIPROXY && deviation.untried() != null ? deviation.untried() : "Not tested";
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    /** The page less Toxiproxy's column, for a run that has seen none. */
    static String withoutToxiproxy(String page) {
        return page.lines().map(DeviationPage::withoutSecondCell).collect(Collectors.joining("\n"));
    }

    private static String withoutSecondCell(String line) {
        if (!line.startsWith("| ")) {
            return line;
        }
        List<String> cells = List.of(line.split(" \\| "));
        return cells.get(0) + " | " + String.join(" | ", cells.subList(2, cells.size()));
    }
}

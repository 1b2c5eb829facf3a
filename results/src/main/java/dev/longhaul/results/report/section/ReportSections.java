package dev.longhaul.results.report.section;

import dev.longhaul.results.report.page.Document;
import dev.longhaul.results.report.page.Facts;
import org.apiguardian.api.API;

/** Adds the sections of a run's report that follow its first screen. A section without data is left out. */
@API(status = API.Status.INTERNAL)
public final class ReportSections {
    private ReportSections() {
    }

    /** Adds all sections, from Failover to Method. */
    public static void addTo(Document page, Facts facts) {
        page.section("failover", "Failover").legacy(html -> Losing.write(html, facts))
                .legacy(html -> Trade.write(html, facts));
        page.section("latency", "Write latency").legacy(html -> DistanceSection.write(html, facts));
        page.section("elections", "Elections").legacy(html -> QuietSection.write(html, facts))
                .legacy(html -> Beside.write(html, facts)).legacy(html -> SplitBrains.write(html, facts));
        page.section("safety", "Safety").legacy(html -> ClientsSection.write(html, facts))
                .legacy(html -> Method.write(html, facts));
    }

    /** Adds Safety and Method for the failed test of a user's service, which has no leaders and no timeouts. */
    public static void addForService(Document page, Facts facts) {
        page.section("safety", "Safety").legacy(html -> ClientChecks.write(html, facts))
                .legacy(html -> Method.write(html, facts));
    }
}

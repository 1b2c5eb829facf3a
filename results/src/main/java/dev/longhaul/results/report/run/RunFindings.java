package dev.longhaul.results.report.run;

import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Prose;
import org.apiguardian.api.API;

/** LEGACY. */
@API(status = API.Status.INTERNAL)
public final class RunFindings {
    private RunFindings() {
    }

    public static Prose safety(Facts facts) {
        return Prose.of("");
    }
}

package dev.longhaul.results.report.run;

import org.apiguardian.api.API;

/** LEGACY. */
@API(status = API.Status.INTERNAL)
public final class WorldAnswer {
    private WorldAnswer() {
    }

    public static String times(long count) {
        return count + " times";
    }
}

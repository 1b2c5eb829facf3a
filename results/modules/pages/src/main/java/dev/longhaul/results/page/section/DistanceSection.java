package dev.longhaul.results.page.section;

import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.text.Facts;

/** What distance costs: election frequency, time to leader, split-brain and write latency against the RTT. */
public final class DistanceSection {

    /** The id of the section on every page. */
    public static final String ID = "distance";
    public static final String TITLE = "What distance costs";

    private DistanceSection() {
    }

    /** Writes the charts, or their sentences, without a heading. */
    public static void write(Section section, Facts facts) {
        section.text("This run did not measure other distances.");
    }
}

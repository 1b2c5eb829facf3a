package dev.longhaul.chaos.input;

import dev.longhaul.results.page.section.FindingList.Baseline;
import java.io.IOException;

/** Reads the run that {@code -Dbaseline} names before any trial starts. */
final class BaselineRun {
    private BaselineRun() {
    }

    /** @throws BadChoice if there is no run with trials */
    static Baseline read(String name, String text) {
        try {
            return Baseline.read(Parsers.path(name, text));
        } catch (IOException unreadable) {
            throw new BadChoice(name, text, unreadable.getMessage());
        }
    }
}

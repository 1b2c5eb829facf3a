package dev.longhaul.results.report;

import dev.longhaul.results.measure.Comparison;
import dev.longhaul.results.report.compare.ComparisonPage;
import dev.longhaul.results.report.page.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the page that compares two runs. */
public final class ComparisonReport {
    private ComparisonReport() {
    }

    /**
     * Writes the page.
     *
     * @param out the page to write, or a directory in which to write {@code comparison.html}
     * @return the path of the page
     * @throws IOException if the page cannot be written
     */
    public static Path write(Comparison comparison, Path out) throws IOException {
        Path page = Files.isDirectory(out) ? out.resolve("comparison.html") : out;
        AtomicFile.write(page, new ComparisonPage(comparison).document().html());
        return page;
    }
}

package dev.longhaul.results.page;

import dev.longhaul.results.page.document.AtomicFile;
import dev.longhaul.results.page.study.Comparison;
import dev.longhaul.results.page.study.ComparisonPage;
import dev.longhaul.results.record.store.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the page that compares two runs. */
public final class ComparisonReport {
    private ComparisonReport() {
    }

    /**
     * Writes the page, and its figures to the file that {@link #json} names.
     *
     * @param out the page to write, or a directory in which to write {@code comparison.html}
     * @return the path of the page
     * @throws IOException if the page cannot be written
     */
    public static Path write(Comparison comparison, Path out) throws IOException {
        Path page = Files.isDirectory(out) ? out.resolve("comparison.html") : out;
        GeneratedFile.requireReplaceable(page);
        GeneratedFile.requireReplaceable(json(page));
        ComparisonPage figures = new ComparisonPage(comparison);
        AtomicFile.write(page, figures.document().html());
        AtomicFile.write(json(page), figures.json());
        return page;
    }

    /** Returns the JSON file beside a page. Its suffix keeps it from replacing a file such as {@code run.json}. */
    public static Path json(Path page) {
        String name = page.getFileName().toString().replaceFirst("\\.html?$", "");
        return page.resolveSibling((name.equals("comparison") ? name : name + ".comparison") + ".json");
    }
}

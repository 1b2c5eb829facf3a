package dev.longhaul.results.page;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.document.AtomicFile;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.study.ProtocolsPage;
import dev.longhaul.results.record.store.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the page that compares leader-based and leaderless systems. */
public final class ProtocolsReport {
    private ProtocolsReport() {
    }

    /**
     * Writes the page, and its charts into the folder {@code pictures} beside it.
     *
     * @param shared a run in which all regions use the same keys
     * @param own the same run with separate keys for each region
     * @param out the page to write, or a directory in which to write {@code protocols.html}
     * @return the path of the page
     * @throws IllegalArgumentException if the runs are not such a pair
     * @throws IOException if a file cannot be written
     */
    public static Path write(Analysis shared, Analysis own, Path out) throws IOException {
        Path page = Files.isDirectory(out) ? out.resolve("protocols.html") : out;
        Document document = new ProtocolsPage(shared, own).document();
        GeneratedFile.requireReplaceable(page);
        AtomicFile.write(page, document.html());
        for (Picture picture : document.pictures()) {
            Path file = page.resolveSibling("pictures").resolve("protocols-" + picture.id() + ".svg");
            GeneratedFile.requireReplaceable(file);
            AtomicFile.write(file, picture.file());
        }
        return page;
    }
}

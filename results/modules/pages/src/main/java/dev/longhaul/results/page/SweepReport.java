package dev.longhaul.results.page;

import dev.longhaul.results.page.document.AtomicFile;
import dev.longhaul.results.page.study.SweepPage;
import dev.longhaul.results.record.SweepRecord;
import dev.longhaul.results.record.store.GeneratedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Writes the report of a sweep from its directory. An unfinished sweep gets a report too. */
public final class SweepReport {
    /** The file name of the page. */
    public static final String PAGE = "sweep.html";

    private SweepReport() {
    }

    /**
     * Writes {@code sweep.html}, {@code sweep.md}, {@code sweep.csv} and {@code pictures/} into the sweep's directory.
     *
     * @return the path of the page
     * @throws IOException if the directory cannot be written to
     */
    public static Path write(SweepRecord sweep) throws IOException {
        for (Map.Entry<String, String> file : SweepPage.files(sweep, PAGE).entrySet()) {
            Path path = sweep.directory().resolve(file.getKey());
            // The directory may have had a folder of pictures before the sweep began.
            if (file.getKey().endsWith(".svg")) {
                GeneratedFile.requireReplaceable(path);
            }
            AtomicFile.write(path, file.getValue());
        }
        return sweep.directory().resolve(PAGE);
    }
}

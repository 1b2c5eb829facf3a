package dev.longhaul.results.page;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.document.AtomicFile;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.export.DistanceJson;
import dev.longhaul.results.page.study.DistancePage;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SweepRecord;
import dev.longhaul.results.record.store.RunDirectories;
import dev.longhaul.results.record.store.SweepDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Writes the page of {@code longhaul distance} from its simulated results and the real runs in {@link #RUNS}. */
public final class RoundTripPage {
    /** The file name of the page. */
    public static final String PAGE = "distance.html";
    /** The subdirectory that holds the runs on real nodes. */
    public static final String RUNS = "runs";
    /** Stands for the sweep file in the directory's header, and so marks the directory as a distance directory. */
    public static final String FILE = "distance";

    private RoundTripPage() {
    }

    /**
     * Writes {@link #PAGE}, its charts and their data into the directory, from the results that exist so far.
     *
     * @return the path of the page
     * @throws RunFormatException if {@code longhaul distance} did not create the directory
     * @throws IOException if the directory cannot be read or written to
     */
    public static Path write(Path directory) throws IOException {
        SweepRecord simulated = SweepDirectory.isOne(directory) ? SweepDirectory.read(directory) : null;
        if (simulated == null || !simulated.header().file().equals(FILE)) {
            throw new RunFormatException(directory + " holds no results of 'longhaul distance'. Pass a directory "
                    + "that this command created.");
        }
        Map<String, Analysis> runs = new LinkedHashMap<>();
        for (Path run : new RunDirectories(directory.resolve(RUNS)).all()) {
            runs.put(RUNS + "/" + run.getFileName() + "/" + PageFiles.REPORT, Analysis.of(RunReader.read(run)));
        }
        DistancePage.Built built = DistancePage.of(simulated, runs);
        AtomicFile.write(directory.resolve(DistanceJson.FILE), DistanceJson.of(built.curves()));
        Document page = built.page();
        for (Picture picture : page.pictures()) {
            AtomicFile.write(directory.resolve(Document.file(picture)), picture.file());
        }
        AtomicFile.write(directory.resolve(PAGE), page.html());
        return directory.resolve(PAGE);
    }
}

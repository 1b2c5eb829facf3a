package dev.longhaul.results.page;

import dev.longhaul.results.figure.Documented;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.animation.FilmPages;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.document.AtomicFile;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.export.DistanceJson;
import dev.longhaul.results.page.export.JunitXml;
import dev.longhaul.results.page.export.MetricsJson;
import dev.longhaul.results.page.export.SummaryCsv;
import dev.longhaul.results.page.run.AcceptanceFile;
import dev.longhaul.results.page.run.DecisionPage;
import dev.longhaul.results.page.run.Headline;
import dev.longhaul.results.page.run.RecordPage;
import dev.longhaul.results.page.run.RunReport;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.section.StoredStudy;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.VerdictFiles;
import dev.longhaul.results.record.FailedTest;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The report of a run, made from its directory alone: the same directory gives the same bytes. */
public final class Report {
    private Report() {
    }

    /**
     * Reads and analyses the run and writes {@code report.html}, {@code report.md}, {@code summary.csv}, {@code metrics.json},
     * {@code junit.xml}, {@link VerdictFiles}, each picture as a file of {@code pictures/} and a page to {@link FilmPages} each trial that has one into its directory. A run that failed, was interrupted or measured little still gets them.
     *
     * @return the path of the page
     * @throws IOException if the directory holds no readable run, or cannot be written to
     */
    public static Path write(Path runDirectory) throws IOException {
        return write(Analysis.of(RunReader.read(runDirectory)), runDirectory);
    }

    /**
     * Writes the files of an analysis made before.
     *
     * @return the path of the page
     */
    public static Path write(Analysis analysis, Path directory) throws IOException {
        Map<String, String> files = files(analysis, Documented.read(directory),
                FailedTest.read(directory), RecordInputs.read(directory), StoredStudy.read(directory));
        if (!files.containsKey(PageFiles.ACCEPTANCE) && Files.exists(directory.resolve(StoredStudy.FILE))) {
            // Another objective can withdraw the recommendation that an earlier report made.
            Files.deleteIfExists(directory.resolve(PageFiles.ACCEPTANCE));
        }
        for (Map.Entry<String, String> file : files.entrySet()) {
            AtomicFile.write(directory.resolve(file.getKey()), file.getValue());
        }
        return directory.resolve(PageFiles.REPORT);
    }

    /** Returns the recommendation in one line, as the title of {@code report.html} gives it. */
    public static String headline(Analysis analysis) {
        return Headline.of(new Facts(analysis));
    }

    /** All files by name. */
    static Map<String, String> files(Analysis analysis) {
        return files(analysis, List.of(), Optional.empty(), RecordInputs.NONE);
    }

    /**
     * @param documented what the report quotes beside what was measured
     * @param failed the test whose run it was
     */
    static Map<String, String> files(Analysis analysis, List<Documented> documented, Optional<FailedTest> failed,
            RecordInputs inputs) {
        return files(analysis, documented, failed, inputs, Optional.empty());
    }

    private static Map<String, String> files(Analysis analysis, List<Documented> documented,
            Optional<FailedTest> failed, RecordInputs inputs, Optional<StoredStudy> study) {
        Facts facts = new Facts(analysis);
        Map<String, String> files = new LinkedHashMap<>();
        // Users publish the pages and junit.xml, so these quote no text of a product.
        Facts shared = facts.shared();
        RunReport report = new RunReport(shared, failed, documented);
        Document page = report.page();
        List<Picture> pictures = new ArrayList<>(page.pictures());
        FailoverHeatMap.of(facts).ifPresent(pictures::add);
        files.put(PageFiles.REPORT, page.html());
        boolean compares = facts.products() && failed.isEmpty();
        if (compares || inputs.requested()) {
            RecordPage testRecord = new RecordPage(facts, inputs);
            files.put(PageFiles.RECORD, testRecord.document().html());
            files.put("findings.json", testRecord.json());
            if (compares) {
                Document decision = DecisionPage.of(facts, documented, inputs, study);
                files.put(PageFiles.DECISION, decision.html());
                pictures.addAll(decision.pictures());
                study.flatMap(stored -> AcceptanceFile.of(facts, stored))
                        .ifPresent(text -> files.put(PageFiles.ACCEPTANCE, text));
            }
        }
        pictures.forEach(picture -> files.put(Document.file(picture), picture.file()));
        pictures.stream().map(Picture::trial).filter(trial -> !trial.isEmpty()).distinct()
                .forEach(trial -> files.put(FilmPages.file(trial), FilmPages.page(shared.analysis.run(), trial)));
        files.put("report.md", report.markdown());
        files.put("summary.csv", SummaryCsv.of(facts));
        files.put("metrics.json", MetricsJson.of(facts));
        if (!facts.distances().isEmpty()) {
            files.put(DistanceJson.FILE, DistanceJson.of(facts.distances()));
        }
        files.put("junit.xml", JunitXml.of(shared));
        files.putAll(VerdictFiles.of(analysis.run(), analysis.safety()));
        return files;
    }
}

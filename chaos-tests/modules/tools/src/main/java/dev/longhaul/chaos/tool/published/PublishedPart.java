package dev.longhaul.chaos.tool.published;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Markdown;
import dev.longhaul.results.record.store.GeneratedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One table of published distributions on the page.
 *
 * @param title its heading
 * @param main whether it decides what the whole comes to, and its figures are drawn, each with all its numbers; else there is one table of what is judged,
 *            for whoever wants to know
 * @param comments of the table: where the numbers are from
 * @param rows each with its readings, in the order of the table
 */
public record PublishedPart(String title, boolean main, List<String> comments, List<Reproduction> rows) {
    public PublishedPart {
        comments = List.copyOf(comments);
        rows = List.copyOf(rows);
    }

    /** Whether all that is judged is within its bounds. */
    boolean within() {
        return rows.stream().allMatch(Reproduction::within);
    }

    boolean judged() {
        return rows.stream().anyMatch(Reproduction::judged);
    }

    /** How many judged figures are within their bounds and which are not; how many are not judged, and why. */
    List<String> summary() {
        List<Judgement> all = rows.stream().flatMap(r -> r.judgements().stream()).toList();
        long judged = all.stream().filter(Judgement::judged).count();
        long within = all.stream().filter(j -> j.judged() && j.within()).count();
        List<String> lines = new ArrayList<>();
        String outside = rows.stream().filter(r -> !r.within())
                .map(r -> r.name() + " (" + r.verdict().substring(4) + ")")
                .collect(Collectors.joining("; "));
        lines.add(title + (main ? "" : " (for information only)") + ": " + within + " of " + judged
                + " checked statistics are within tolerance."
                + (outside.isEmpty() ? "" : " These cases fail on the statistics in parentheses: " + outside + "."));
        Map<String, List<Judgement>> shown = all.stream().filter(j -> !j.judged())
                .collect(Collectors.groupingBy(Judgement::unjudged, TreeMap::new, Collectors.toList()));
        shown.forEach((why,
                which) -> lines.add(title + ": " + which.size()
                        + (which.size() == 1 ? " statistic is" : " statistics are")
                        + " not checked ("
                        + which.stream().map(Judgement::figure).collect(Collectors.toCollection(TreeSet::new)).stream()
                                .collect(Collectors.joining(", "))
                        + "), because " + why + "."));
        return lines;
    }

    /** Writes its section, and its pictures into a directory. */
    void write(StringBuilder out, Path directory, String suffix) throws IOException {
        out.append("\n## ").append(Markdown.escape(title)).append("\n\n")
                .append(Markdown.table(PublishedTables.overview(rows)));
        Map<String, List<Reproduction>> figures = rows.stream()
                .collect(Collectors.groupingBy(r -> r.row().figure(), LinkedHashMap::new, Collectors.toList()));
        for (Map.Entry<String, List<Reproduction>> figure : figures.entrySet()) {
            if (main) {
                figure(out, directory, figure.getKey(), suffix, figure.getValue());
            }
            misses(out, figure.getValue());
        }
    }

    private static void figure(StringBuilder out, Path directory, String name, String suffix, List<Reproduction> rows)
            throws IOException {
        out.append("\n### ").append(Markdown.escape(name)).append("\n\n");
        Table numbers = PublishedTables.figure(rows);
        if (PublishedPicture.drawable(rows)) {
            Picture picture = PublishedPicture.of(rows, numbers);
            String file = name.replaceAll("[^A-Za-z0-9.-]+", "-") + suffix + ".svg";
            GeneratedFile.write(directory.resolve(file), picture.file());
            out.append("![").append(picture.alternative()).append("](").append(file).append(")\n\n");
        }
        out.append("Lines show the simulation, and points show the published values. ");
        out.append(rows.get(0).source().simulation()
                ? "Medians and means must agree within 2%, a strict limit because both sides are simulations."
                : "Medians and means must agree within 10%, which allows for the noise of a real network.");
        out.append(
                " The p99 varies from sample to sample, so it has its own tolerance. Suppose that the simulation ran "
                        + "only as many elections as the publication did. Longhaul calculates a range in which the "
                        + "p99 of such a run would fall 95% of the time (using binomial ranks). The published p99 "
                        + "must lie in this 95% range, widened by 2% at each end.\n\n");
        open(out, rows);
        out.append(Markdown.table(numbers)).append('\n');
        rows.stream().map(r -> r.source().note()).distinct()
                .forEach(note -> out.append("Setup: ").append(Markdown.escape(note)).append("\n\n"));
        rows.forEach(r -> out.append("- Case '").append(Markdown.escape(r.name())).append("': ")
                .append(withTimeouts(r)).append("Longhaul simulated ").append(Numbers.count(r.elections().times().n()))
                .append(" elections. The number of elections in the published curve is ")
                .append(r.source().n().isPresent()
                        ? Numbers.count(r.source().n().getAsInt())
                        : "unknown")
                .append(". In ")
                .append(Numbers.percent(r.elections().split()))
                .append(" of this case's simulated elections, the first term ended without a leader.\n"));
    }

    private static void open(StringBuilder out, List<Reproduction> rows) {
        List<String> readings = rows.stream().map(r -> r.reading().name()).filter(name -> !name.isEmpty()).distinct()
                .toList();
        if (!readings.isEmpty()) {
            out.append("The source gives a range, so Longhaul simulated both ends: ")
                    .append(String.join(" (solid lines) and ", readings))
                    .append(" (dashed). Each end is checked separately, and neither is preferred for its result.\n\n");
        }
    }

    /** What is outside its bounds, in words. */
    private static void misses(StringBuilder out, List<Reproduction> rows) {
        List<Reproduction> outside = rows.stream().filter(r -> !r.within()).toList();
        if (outside.isEmpty()) {
            return;
        }
        out.append("\nValues out of tolerance:\n\n");
        for (Reproduction one : outside) {
            out.append("- Case '").append(Markdown.escape(one.name())).append("': ").append(withTimeouts(one))
                    .append(one.judgements().stream().filter(j -> !j.within()).map(PublishedPart::miss)
                            .collect(Collectors.joining(". In addition, ")))
                    .append(". In ").append(Numbers.percent(one.elections().split()))
                    .append(" of this case's simulated elections, the first term ended without a leader.\n");
        }
    }

    private static String withTimeouts(Reproduction one) {
        return "with " + one.reading().setUp().timeouts().label() + " ms election timeouts, ";
    }

    private static String miss(Judgement judgement) {
        return "the published " + judgement.figure() + " (" + PublishedPicture.duration(judgement.published())
                + ") does not match the simulated " + judgement.figure() + " ("
                + PublishedPicture.duration(judgement.simulated())
                + "). To match, the published value would have to be "
                + PublishedTables.allowed(judgement) + " ms" + judgement.unit();
    }
}

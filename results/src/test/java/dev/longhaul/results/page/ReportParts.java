package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.run.RunReport;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Run;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the parts of a report.html by their ids. */
record ReportParts(String html) {
    static ReportParts of(Run run) {
        return new ReportParts(new RunReport(new Facts(Analysis.of(run)), Optional.empty(), List.of()).page().html());
    }

    boolean has(String id) {
        return html.contains(" id=\"" + id + "\"");
    }

    /** Returns the section, collapsed part or figure with this id. */
    ReportParts part(String id) {
        Matcher start = Pattern.compile("<(section|details|figure)[^>]* id=\"" + id + "\"").matcher(html);
        assertTrue(start.find(), "no element has the id " + id);
        Matcher tag = Pattern.compile("<(/?)" + start.group(1) + "\\b").matcher(html).region(start.start(),
                html.length());
        int depth = 0;
        do {
            assertTrue(tag.find(), id + " is not closed");
            depth += tag.group(1).isEmpty() ? 1 : -1;
        } while (depth > 0);
        return new ReportParts(html.substring(start.start(), tag.start()));
    }

    /** Returns what a reader sees without a click. */
    ReportParts visible() {
        String rest = html.replaceAll("(?s)<(title|desc|script|style)\\b.*?</\\1>", "");
        for (int at = rest.lastIndexOf("<details"); at >= 0; at = rest.lastIndexOf("<details")) {
            rest = rest.substring(0, at) + rest.substring(rest.indexOf("</details>", at) + "</details>".length());
        }
        return new ReportParts(rest);
    }

    String text() {
        return html.replaceAll("</?(b|a|strong|code)\\b[^>]*>", "").replaceAll("<[^>]*>", " ").replace('\u00a0', ' ')
                .replaceAll("\\s+", " ").strip();
    }

    /** Returns the first group of each match in the markup. */
    List<String> found(String pattern) {
        return Pattern.compile(pattern, Pattern.DOTALL).matcher(html).results().map(match -> match.group(1)).toList();
    }

    /** Returns the body rows of all tables, each as "cell | cell". */
    List<String> rows() {
        return found("<tr>(.*?)</tr>").stream().filter(row -> row.contains("<td"))
                .map(row -> new ReportParts(row).found("<t[dh]\\b[^>]*>(.*?)</t[dh]>").stream()
                        .map(cell -> new ReportParts(cell).text()).collect(Collectors.joining(" | ")))
                .toList();
    }

    /** Returns the first row that starts with these cells. */
    String row(String start) {
        return rows().stream().filter(row -> row.startsWith(start)).findFirst()
                .orElseThrow(() -> new AssertionError("no row starts with '" + start + "' in " + rows()));
    }

    /** Returns the title of a chart. */
    String title(String id) {
        return new ReportParts(part(id).found("<h3>(.*?)</h3>").get(0)).text();
    }
}

package dev.longhaul.chaos.runner.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The console and all pages of every stored run begin with the same rows, names and figures. */
@Tag("long")
class FirstTablesTest {
    private static final Path STORED = Path.of("../results/src/test/resources/stored-runs");
    /** What the console adds to a figure in place of the pages' notes. */
    private static final String TERSE = "( (n=\\d+|at [\\d.]+/s|in [\\d.]+ \\w+))?( ?[*^])?$";

    @TempDir
    private Path folder;

    static List<Path> storedRuns() throws IOException {
        try (Stream<Path> all = Files.list(STORED)) {
            return all.filter(Files::isDirectory).sorted().toList();
        }
    }

    @Test
    void theConsoleEndsWithTheCureAndTheCommandOfItsRetest() throws IOException {
        Analysis analysis = Analysis.of(RunReader.read(STORED.resolve("study")));

        String console = Summary.ending(analysis, Report.write(analysis, folder)).replaceAll("\\s+", " ");

        assertThat(console).containsSubsequence("OpenBao on PostgreSQL: Cut of the link eu-west-1–us-east-1: down for",
                "Cause: Commits waited for a replica", "wal_sender_timeout", "Price: ", "missed faults first: longhaul",
                " -Dadd=", " -Dbaseline=");
    }

    @ParameterizedTest
    @MethodSource("storedRuns")
    void allOutputsHaveTheSameFirstTable(Path run) throws IOException {
        Analysis analysis = Analysis.of(RunReader.read(run));
        String console = Summary.ending(analysis, Report.write(analysis, folder));

        List<List<String>> report = html(read(PageFiles.REPORT));
        assertThat(report.getFirst()).endsWith("Verdict");
        assertThat(report.stream().filter(row -> !row.getLast().isEmpty())).hasSize(1 + analysis.cells().size());
        assertThat(markdown(read("report.md"))).isEqualTo(report);
        assertThat(console(console)).isEqualTo(report.stream().map(FirstTablesTest::withoutSymbols).toList());
        if (Files.exists(folder.resolve(PageFiles.DECISION))) {
            assertThat(html(read(PageFiles.DECISION))).isEqualTo(report);
            assertThat(read(PageFiles.DECISION).replaceAll("<[^>]*>", " ")).doesNotContainPattern("\\d-\\d+/\\d+");
        }
    }

    private String read(String file) throws IOException {
        return Files.readString(folder.resolve(file)).replace('\u00a0', ' ');
    }

    /** Returns the bold text of each cell. A heading of a group has empty cells beside it. */
    private static List<List<String>> html(String page) {
        String table = page.substring(page.indexOf("<table"), page.indexOf("</table>"));
        List<List<String>> rows = new ArrayList<>();
        for (String row : table.split("</tr>")) {
            List<String> cells = Pattern.compile("<b[ >][^<]*?>?([^<>]*)</b>").matcher(row).results()
                    .map(cell -> cell.group().replaceAll("<[^>]*>", "")).collect(Collectors.toList());
            while (!rows.isEmpty() && !cells.isEmpty() && cells.size() < rows.getFirst().size()) {
                cells.add("");
            }
            rows.add(cells);
        }
        rows.removeIf(List::isEmpty);
        return rows;
    }

    private static List<List<String>> markdown(String text) {
        return text.lines().dropWhile(line -> !line.startsWith("|")).takeWhile(line -> line.startsWith("|"))
                .filter(line -> !line.startsWith("| ---"))
                .map(line -> Stream.of(line.substring(1, line.length() - 1).split("\\|", -1))
                        .map(FirstTablesTest::withoutNotes).toList())
                .toList();
    }

    /** The notes are the last parentheses, and may contain others. */
    private static String withoutNotes(String cell) {
        return cell.replace("**", "").replace("\\", "").strip()
                .replaceFirst("(^| )\\((?!fill )([^()]|\\([^()]*\\))*\\)$", "");
    }

    /** Reads the table by the positions of its headings, which take two lines. A long name wraps. */
    private static List<List<String>> console(String text) {
        List<String> lines = text.lines().toList();
        List<Integer> starts = Pattern.compile("(?<=^|  )\\S").matcher(lines.getFirst()).results()
                .map(MatchResult::start).toList();
        List<List<String>> rows = new ArrayList<>();
        for (String line : lines) {
            List<String> cells = cells(line, starts);
            boolean startsRow = !cells.getLast().isEmpty() || !line.startsWith(" ") && isGroup(line, lines);
            if (line.isEmpty() || line.matches(".*[a-z][.:]( .*)?")) {
                break;
            } else if (startsRow) {
                rows.add(cells);
            } else {
                join(rows.getLast(), cells);
            }
        }
        rows.forEach(row -> row.replaceAll(cell -> cell.replaceFirst(TERSE, "")));
        return rows.stream().map(FirstTablesTest::withoutSymbols).toList();
    }

    private static boolean isGroup(String line, List<String> lines) {
        return line.matches("\\S+") && lines.get(lines.indexOf(line) + 1).startsWith("  ");
    }

    private static List<String> cells(String line, List<Integer> starts) {
        String padded = line + " ".repeat(starts.getLast());
        List<String> cells = new ArrayList<>();
        for (int column = 0; column < starts.size(); column++) {
            int end = column + 1 < starts.size() ? starts.get(column + 1) : padded.length();
            cells.add(padded.substring(starts.get(column), end).strip());
        }
        return cells;
    }

    private static void join(List<String> row, List<String> more) {
        for (int column = 0; column < row.size(); column++) {
            String start = row.get(column);
            row.set(column, (start + (start.matches(".*\\w-") ? "" : " ") + more.get(column)).strip());
        }
    }

    /** The console has only the characters that its encoding allows. */
    private static List<String> withoutSymbols(List<String> row) {
        return row.stream().map(cell -> cell.equals(Value.NOT_MEASURED) ? "-" : cell)
                .map(cell -> cell.replaceFirst("^[✓○△✕‼◇] ", "").replace('–', '-')).toList();
    }
}

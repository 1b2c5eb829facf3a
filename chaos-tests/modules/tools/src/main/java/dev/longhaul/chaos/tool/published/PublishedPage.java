package dev.longhaul.chaos.tool.published;

import dev.longhaul.chaos.tool.published.Theory.Check;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Markdown;
import dev.longhaul.results.record.store.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code README.md} and a picture for each figure: what was published and what the same set-up does in simulation, side by side.
 *
 * @param parts tables of distributions
 * @param splitVotes beside the closed formula; empty: not run
 * @param expectedTimes the same
 * @param trials elections of each row
 * @param command that makes this page again
 */
public record PublishedPage(List<PublishedPart> parts, List<Check> splitVotes, List<Check> expectedTimes, int trials,
        String command) {
    /** The page's file. */
    public static final String NAME = "README.md";
    /** Elections of a row for which the bounds are meant. */
    private static final int ENOUGH = 100_000;
    private static final int RATE_DIGITS = 5;
    private static final int TIME_DIGITS = 1;
    private static final String SPLIT = "The table gives the split vote rate, which is the share of elections whose "
            + "first term elects no leader. The simulated rate is compared with the formula in section 9.2 of "
            + "Ongaro's thesis. The simulation runs without PreVote, CheckQuorum or disk latency. A simulated rate "
            + "is within tolerance if it differs by at most 0.01 from the formula and from the published rate. In "
            + "the Setup column, '5 of 9 up' means that 5 of the 9 servers are running. The parameter l is the "
            + "one-way latency divided by the width of the election timeout range.";
    private static final String EXPECTED = "The table compares the simulated mean time without a leader, in ms, with "
            + "the formula in section 9.3 of Ongaro's thesis. The formula is an approximation. After a split vote, "
            + "the formula assumes that all election timers restart together, one network latency after the first "
            + "node timed out. In Raft, a node restarts its timer as soon as it becomes a candidate, which is up "
            + "to one network latency earlier than the formula assumes. The more frequent split votes are, the "
            + "more the formula overestimates the time without a leader. When the RTT is at least the minimum "
            + "election timeout, a candidate can also start a new election before its votes arrive.\n\nLonghaul "
            + "checks only setups in which fewer than 15% of elections have a split vote in their first term. The "
            + "simulated mean must be within 2% of the formula, plus an allowance for sampling error. The "
            + "allowance is half the width of the simulated mean's 95% confidence interval. A setup in which "
            + "every term ends in a split vote never elects a leader, so it is not simulated.";

    public PublishedPage {
        parts = List.copyOf(parts);
        splitVotes = List.copyOf(splitVotes);
        expectedTimes = List.copyOf(expectedTimes);
    }

    /** Whether all that is judged is within its bounds, further curves aside. */
    public boolean within() {
        return parts.stream().filter(PublishedPart::main).allMatch(PublishedPart::within)
                && splitVotes.stream().allMatch(Check::within)
                && expectedTimes.stream().allMatch(Check::within);
    }

    /** Whether anything is judged; else the page answers nothing. */
    public boolean judged() {
        return parts.stream().anyMatch(PublishedPart::judged) || splitVotes.stream().anyMatch(Check::judged)
                || expectedTimes.stream().anyMatch(Check::judged);
    }

    /**
     * Writes the page and its pictures.
     *
     * @param directory made if it is not there
     * @return the page
     * @throws IOException if it cannot be written
     */
    public Path write(Path directory) throws IOException {
        Files.createDirectories(directory);
        StringBuilder out = new StringBuilder("# Published results, reproduced\n\n");
        out.append("This generated page compares published measurements of Raft elections with Longhaul's "
                + "simulation of the same setups. The simulation runs the same Raft code as the built-in node. "
                + "Each simulated setup follows the publication's own description, which is quoted below each "
                + "chart. Where a publication gives a range for a setup parameter, Longhaul simulates both ends of "
                + "the range. Each case is named after a figure and one of its curves. For example, 'fig-9.11, "
                + "150-300' is the curve for 150-300 ms election timeouts in Figure 9.11 of Ongaro's thesis.\n\n");
        summary().forEach(line -> out.append("- ").append(Markdown.escape(line)).append('\n'));
        for (int i = 0; i < parts.size(); i++) {
            parts.get(i).write(out, directory, i == 0 ? "" : "-" + (i + 1));
        }
        theory(out, "Split votes", SPLIT, splitVotes, RATE_DIGITS);
        theory(out, "Expected time without a leader", EXPECTED, expectedTimes, TIME_DIGITS);
        List<String> comments = parts.stream().flatMap(part -> Stream.concat(Stream.of(""), part.comments().stream()))
                .toList();
        if (comments.size() > parts.size()) {
            out.append("\n## Sources\n");
            comments.forEach(line -> out.append(Markdown.escape(line)).append('\n'));
        }
        out.append("\nTo regenerate this page:\n\n    ").append(command).append('\n');
        return GeneratedFile.write(directory.resolve(NAME), out.toString());
    }

    /** Sentences: how many judged figures are within their bounds, which are not, and what was not judged and why. */
    public List<String> summary() {
        List<String> lines = new ArrayList<>();
        parts.forEach(part -> lines.addAll(part.summary()));
        lines.addAll(told("Split votes", "rates", splitVotes));
        lines.addAll(told("Expected time without a leader", "times", expectedTimes));
        if (trials < ENOUGH) {
            lines.add("Only " + Numbers.count(trials) + " elections were simulated per row. The tolerances assume "
                    + Numbers.count(ENOUGH) + " elections, so a value may pass or fail by chance.");
        }
        return lines;
    }

    private static List<String> told(String title, String what, List<Check> checks) {
        if (checks.isEmpty()) {
            return List.of();
        }
        List<Check> judged = checks.stream().filter(Check::judged).toList();
        String outside = judged.stream().filter(check -> !check.within()).map(check -> check.line().about())
                .collect(Collectors.joining("; "));
        List<String> lines = new ArrayList<>();
        lines.add(title + ": " + judged.stream().filter(Check::within).count() + " of " + judged.size() + " checked "
                + what
                + " agree with the closed-form formula in Ongaro's thesis."
                + (outside.isEmpty() ? "" : " Out of tolerance: " + outside + "."));
        Map<String, Long> shown = checks.stream().filter(check -> !check.judged()).collect(
                Collectors.groupingBy(check -> check.line().unjudged(), TreeMap::new, Collectors.counting()));
        shown.forEach((why, count) -> lines.add(title + ": " + count + (count == 1 ? " setup is" : " setups are")
                + " not checked, because " + why + "."));
        return lines;
    }

    private static void theory(StringBuilder out, String title, String words, List<Check> checks, int digits) {
        if (checks.isEmpty()) {
            return;
        }
        String furthest = checks.stream().filter(Check::judged)
                .max(Comparator.comparingDouble(check -> check.off() / check.allowed()))
                .map(worst -> " The worst match among the checked setups, relative to the tolerance, is '"
                        + worst.line().about() + "' (formula: "
                        + PublishedTables.number(worst.line().formula(), digits) + ", simulated: "
                        + PublishedTables.number(worst.simulated(), digits) + ").")
                .orElse("");
        int elections = checks.stream().mapToInt(Check::n).max().orElse(0);
        out.append("\n## ").append(title).append("\n\n").append(words).append(furthest).append(" Each row has ")
                .append(Numbers.count(elections)).append(" simulated elections.\n\n")
                .append(Markdown.table(PublishedTables.theory(checks, digits)));
    }
}

package dev.longhaul.chaos.runner.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The key charts, the leader regions and the console's ending, for a simulation of the default configurations. */
@Tag("long")
class KeyResultsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long LONGEST = 800_000_000;
    private static final List<String> REGIONS = List.of("us-east-1", "eu-west-1", "ap-northeast-1");
    /** The leader's heartbeats are at most 100 ms old under load, and the shortest timeout is 800 ms. */
    private static final String CONDITION = "met if the leader has at most one silence of over 0.[678]\\d? s a day";

    private static Run simulated;
    @TempDir
    private Path folder;
    private String console;

    @BeforeAll
    static void simulate(@TempDir Path runs) throws IOException {
        simulated = RunReader.read(new Experiment(
                new RunProperties(Map.of("cluster", "simulated", "trials", "6", "probe.rate", "2")).run(1),
                new PrintStream(OutputStream.nullOutputStream())).run(runs).directory());
    }

    /** Reports some trials of a plan with one control, and with write latency only at the longest timeouts. */
    private Analysis report(Predicate<TrialRecord> kept, long spuriousPerDay) throws IOException {
        ObjectNode header = (ObjectNode) JSON.readTree(simulated.directory().resolve("run.json").toFile());
        header.withArray("cells").removeIf(one -> one.at("/cell/protection").asText().equals("none")
                && !one.at("/cell/world").asText().equals("us-eu-ap"));
        header.get("cells").valueStream().filter(one -> one.at("/cell/timeouts/min").asLong() < LONGEST)
                .forEach(one -> ((ObjectNode) one.get("trials")).remove("writes"));
        if (spuriousPerDay > 0) {
            header.putObject("objectives").put("spuriousPerDay", spuriousPerDay);
        }
        JSON.writeValue(folder.resolve("run.json").toFile(), header);
        List<TrialRecord> trials = simulated.trials().stream().filter(kept)
                .filter(one -> one.kind() != TrialKind.WRITES || one.cell().timeouts().min() == LONGEST)
                .filter(one -> one.cell().protection().equals("all") || one.cell().world().equals("us-eu-ap")).toList();
        Analysis analysis = Analysis.of(simulated.withHeader(RunReader.header(folder)).withTrials(trials));
        assertThat(analysis.cells()).hasSize(10);
        new RecordInputs("A", "", List.of()).write(folder);
        console = Summary.ending(analysis, Report.write(analysis, folder));
        return analysis;
    }

    private String text(String file) throws IOException {
        return Files.readString(folder.resolve(file)).replace('\u00a0', ' ');
    }

    private String chart(String id) throws IOException {
        return text("pictures/" + id + ".svg");
    }

    private JsonNode metrics(String topology, long timeout) throws IOException {
        return JSON.readTree(text("metrics.json")).get("cells").valueStream()
                .filter(one -> one.get("world").asText().equals(topology) && one.get("timeoutMin").asLong() == timeout)
                .findFirst().orElseThrow();
    }

    private JsonNode spurious(long timeout) throws IOException {
        return metrics("us-eu-ap", timeout).get("criteria").valueStream()
                .filter(one -> one.get("criterion").asText().equals("spuriousPerDay")).findFirst().orElseThrow();
    }

    @Test
    void threeChartsWithEverySettingFollowTheResult() throws IOException {
        report(any -> true, 0);
        List<String> charts = Pattern.compile("<figure id=\"([^\"]+)\"").matcher(text(PageFiles.REPORT)).results()
                .map(found -> found.group(1)).toList();
        assertThat(charts).startsWith("election-frequency", "time-to-leader", "longest-split-brain")
                .doesNotHaveDuplicates();
        for (String id : charts.subList(0, 3)) {
            for (String topology : List.of("single-zone", "three-az", "us-eu-ap")) {
                assertThat(chart(id)).contains(topology + ", 50-100 ms", topology + ", 150-300 ms",
                        topology + ", 800-1200 ms");
            }
        }
        assertThat(chart("election-frequency")).contains("elections per 100 silences")
                .containsPattern("three-az, 800-1200 ms: 7\\d\\d–8\\d\\d ms, simulated")
                .containsPattern("us-eu-ap, 50-100 ms: [\\d,]+ in [\\d.]+ \\w+ of steady state");
        assertThat(chart("longest-split-brain")).containsPattern(">until the heal \\(over [\\d.]+ m?s\\), n = 2<")
                .contains(">none, n = ");
    }

    @Test
    void zeroElectionsMeetTheLimitOnlyOnACondition() throws IOException {
        assertThat(report(any -> true, 0).evaluation().ending(false).exit()).isEqualTo(ExitCode.AS_WANTED);
        assertThat(console.replaceAll("\\s+", " ")).containsPattern(CONDITION).contains("Result: Use 800-1200 ms");
        for (String file : List.of(PageFiles.REPORT, PageFiles.RECORD, "report.md", "metrics.json", "junit.xml")) {
            assertThat(text(file)).as(file).containsPattern(CONDITION);
        }
        assertThat(spurious(LONGEST).get("outcome").asText()).isEqualTo("conditional");
        assertThat(spurious(50_000_000).get("outcome").asText()).isEqualTo("missed");
        assertThat(spurious(50_000_000).has("condition")).isFalse();
    }

    @Test
    void aLimitThatTheUserSetKeepsItsExitCode() throws IOException {
        assertThat(report(any -> true, 1_000_000).evaluation().ending(false).exit()).isEqualTo(ExitCode.AS_WANTED);
        assertThat(text("junit.xml")).contains("<skipped message=\"Objective conditional").doesNotContain("<error");
        report(any -> true, 1);
        assertThat(spurious(LONGEST).get("outcome").asText()).isEqualTo("undecided");
    }

    @Test
    void onlyTheToleranceSectionHasABreakEvenPointForARejectedSetting() throws IOException {
        report(any -> true, 0);
        assertThat(text("report.md") + console).doesNotContain("if silences");
        // Two probes a second cannot tell the downtimes of the two short settings apart.
        assertThat(text(PageFiles.REPORT))
                .containsPattern("In three-az, (50-100|150-300) ms is fragile, but has less downtime");
    }

    @Test
    void writesThatStopForOneRegionReplaceTheMedian() throws IOException {
        report(any -> true, 0);
        assertThat(console).containsPattern("150-300 ms +Writes stop ")
                .containsOnlyOnce("writes stop while us-east-1 is down");
        assertThat(chart("time-to-leader")).containsOnlyOnce("writes stop while us-east-1 is down");
        assertThat(metrics("us-eu-ap", 150_000_000).at("/figures/time-to-leader/stalledLeaderRegions"))
                .hasToString("[\"us-east-1\"]");
        assertThat(metrics("us-eu-ap", LONGEST).findValues("stalledLeaderRegions")).isEmpty();
    }

    @Test
    void aFigureNamesTheDistantRegionsThatNeverLed() throws IOException {
        report(any -> true, 0);
        assertThat(metrics("us-eu-ap", LONGEST).at("/figures/time-to-leader").has("missingLeaderRegions")).isFalse();
        report(trial -> trial.leader() != REGIONS.indexOf("ap-northeast-1"), 0);
        assertThat(metrics("us-eu-ap", LONGEST).at("/figures/time-to-leader/missingLeaderRegions"))
                .hasToString("[\"ap-northeast-1\"]");
        assertThat(text("report.md")).containsPattern("In us-eu-ap 800-1200, time to .* the leader in ap-northeast-1");
        assertThat(console.replaceAll("\\s+", " "))
                .containsPattern("In us-eu-ap 800-1200, time to leader[^.;]* the leader in ap-northeast-1");
        assertThat(metrics("three-az", LONGEST).findValues("missingLeaderRegions")).isEmpty();
    }

    @Test
    void theEndingFitsOneScreenUnlessItIsVerbose() throws IOException {
        Analysis analysis = report(any -> true, 0);
        // A default run has no test record.
        assertThat(console.lines().filter(line -> !line.matches("test record: .*|In .* not measured with .*")))
                .hasSizeLessThanOrEqualTo(23).last().asString().startsWith("report: ");
        assertThat(console).doesNotContain("Time to leader:", "write latency was not measured")
                .containsPattern("800-1200 .* from 0.[678]\\d? s\\* .*Provisional pass");
        assertThat(Summary.ending(analysis, folder.resolve(PageFiles.REPORT), true)).contains("Time to leader: median",
                "Median read downtime", "Elections start at", "Probes measure downtime");
    }
}

package dev.longhaul.results.figure.tolerance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.section.ToleranceText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.page.text.VerdictWords;
import dev.longhaul.results.record.Measurement.Injection;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run that an earlier release stored, with 400-600 ms and 1500-2000 ms timeouts, under other evidence. */
class StoredForecastTest {
    private static final Path STORED = Path.of("src/test/resources/stored-runs/tolerance");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long MS = 1_000_000;

    @TempDir
    private Path folder;

    private Run stored(Consumer<ObjectNode> topology) throws IOException {
        JsonNode header = JSON.readTree(STORED.resolve("run.json").toFile());
        topology.accept((ObjectNode) header.at("/worlds/0"));
        JSON.writeValue(folder.resolve("run.json").toFile(), header);
        return RunReader.read(STORED).withHeader(RunReader.header(folder));
    }

    private static void observe(ObjectNode topology, long elections, long minimum, String system) {
        topology.putArray("observed").addObject().put("elections", elections).put("period", 90 * (long) Forecast.DAY)
                .put("timeouts", minimum + "-2000").put("minimum", minimum * MS).put("system", system)
                .put("source", "logs");
    }

    private static String text(Run run) {
        return String.join(" ", new ToleranceText(new Facts(Analysis.of(run))).summary());
    }

    private static List<Outcome> outcomes(Run run) {
        return Analysis.of(run).evaluation().assessments().stream()
                .map(one -> one.evaluation().result(Criterion.SPURIOUS_ELECTIONS).orElseThrow().outcome()).toList();
    }

    @Test
    void sparseProbesConfirmNothing() throws IOException {
        Run run = stored(topology -> topology.get("disturbances").forEach(series -> ((ObjectNode) series)
                .put("source", "ping logs, one sample every 30 s, which miss silences under 1 min").putArray("bins")));

        assertThat(text(run)).contains("only a lower bound", "miss silences under 60 s", "longhaul record")
                .doesNotContain("record for another");
        assertThat(outcomes(run)).containsOnly(Outcome.UNDECIDED);
    }

    @ParameterizedTest
    @CsvSource({"14, 400, '', CONFIRMED, CONFIRMED, 4.73 a month (95% CI 2.59–7.94). That is an upper bound for 1500",
            "14, 1500, longhaul, CONDITIONAL, CONFIRMED, a lower bound for 400",
            "900, 1500, '', MISSED, MISSED, a lower bound for 400",
            "900, 400, '', MISSED, CONDITIONAL, an upper bound for 1500",
            "14, 400, etcd, CONDITIONAL, CONDITIONAL, That count is not used"})
    void aCountBoundsOtherTimeoutsFromOneSide(long elections, long minimum, String system, Outcome shorter,
            Outcome longer, String text) throws IOException {
        Run run = stored(topology -> observe(topology.without("disturbances"), elections, minimum, system));

        assertThat(outcomes(run)).containsExactly(shorter, longer);
        assertThat(text(run)).contains(text);
    }

    @Test
    void aCountAboveOneForecastMakesAllLowerBounds() throws IOException {
        assertThat(text(stored(topology -> observe(topology, 60, 1500, ""))))
                .contains("The forecast is only a lower bound", "more elections than", "is too low");
        assertThat(text(stored(topology -> observe(topology, 0, 1500, ""))))
                .contains("agrees", "does not show whether an election moves the leader")
                .doesNotContain("only a lower bound");
    }

    @ParameterizedTest
    @CsvSource({"etcd, 900000000", "openbao, 5000000000", "our-store, " + Long.MAX_VALUE})
    void imitatedTimersAreJudgedByTheirProductsDefault(String product, long baseline) throws IOException {
        for (String file : STORED.toFile().list()) {
            Files.copy(STORED.resolve(file), folder.resolve(file));
        }
        for (Path file : List.of(folder.resolve("run.json"), folder.resolve("trials.ndjson"))) {
            Files.writeString(file, Files.readString(file).replaceAll("(\"(system|name)\" ?: ?)\"longhaul\"",
                    "$1\"timers-of-" + product + "\"").replaceAll("\"system\" ?: ?\"timers-of-",
                            "\"timers_of\":\"" + product + "\",$0"));
        }

        assertThat(Analysis.of(RunReader.read(folder)).evaluation().assessments())
                .map(one -> one.baseline().timeout()).containsExactly(baseline, baseline);
    }

    @Test
    void oneInjectionDrawsALine() throws IOException {
        Run run = stored(topology -> topology.remove("disturbances"));
        Report.write(Analysis.of(run.withMeasurements(
                run.measurements().stream().filter(Injection.class::isInstance).limit(1).toList())), folder);

        assertThat(Files.readString(folder.resolve("pictures/election-frequency.svg")))
                .containsPattern("d=.M([0-9.]+) ([0-9.]+)L(?!\\1 )[0-9.]+ \\2M");
    }

    @Test
    void onlyTheLowerConfidenceLimitIsPrintedAsAMinimum() throws IOException {
        Facts facts = new Facts(Analysis.of(stored(topology -> {
            topology.get("disturbances").forEach(series -> ((ObjectNode) series).put("measured", true));
            observe(topology, 600, 1500, "");
        })));
        FigureSet shortest = facts.evaluation().assessments().get(0).figures();
        Estimate elections = shortest.get(Figures.EXPECTED_ELECTIONS).derived();
        assertThat(elections.low()).isLessThan(0.9 * elections.value());
        assertThat(FigureText.terminal(Figures.EXPECTED_ELECTIONS, shortest))
                .startsWith(">" + FigureText.expected(elections.low()) + " (lower bound)");
        assertThat(FigureText.value(Figures.EXPECTED_DOWNTIME, shortest.get(Figures.EXPECTED_DOWNTIME)))
                .isEqualTo("over " + Numbers.duration(shortest.get(Figures.EXPECTED_DOWNTIME).derived().low()));
        assertThat(String.join(" ", new ToleranceText(facts).summary()))
                .contains("was measured by an older release. Repeat its ElectionFrequency suite.");
    }

    @Test
    void aCountOfLongerTimeoutsGivesItsLowerConfidenceLimit() throws IOException {
        Run run = stored(topology -> observe(topology.without("disturbances"), 900, 1500, ""));
        // The count is 10 a day, with a CI from 9.36.
        assertThat(VerdictWords.finding(Analysis.of(run).evaluation().assessments().get(0).evaluation()
                .result(Criterion.SPURIOUS_ELECTIONS).orElseThrow().finding().orElseThrow())).contains("over 9.36");
    }
}

package dev.longhaul.chaos.tool.published;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.longhaul.results.figure.statistics.Sample;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublishedRowTest {
    private static final String HEAD = "figure,case,p50,p99,max,mean\n";

    @Test
    void aColumnIsAnyStatistic() {
        List<PublishedRow> rows = PublishedRow
                .of(Lines.of("t", "case,figure,min,p0.1,median,p99.9,sd\n1 failed,f,1,2,,4,0.5\n"));
        PublishedRow row = rows.get(0);
        assertEquals("f, 1 failed", row.name());
        assertEquals(List.of("min", "p0.1", "median", "p99.9", "sd"),
                row.figures().stream().map(f -> f.statistic().name()).toList());
        assertEquals(List.of(true, true, false, true, true), row.figures().stream().map(f -> f.published()).toList());
        assertEquals(0.999, row.figures().get(3).statistic().q(), 1e-12);
    }

    @Test
    void statisticsAreThoseOfTheTimesInMilliseconds() {
        Sample times = Sample.of(LongStream.of(1_000_000, 2_000_000, 3_000_000, 6_000_000), LongStream.empty());
        assertEquals(Math.sqrt(3.5), Statistic.named("sd").orElseThrow().of(times), 1e-12);
        assertEquals(List.of(1.0, 2.5, 6.0, 3.0), List.of("min", "median", "max", "mean").stream()
                .map(name -> Statistic.named(name).orElseThrow().of(times)).toList());
        Sample never = Sample.of(LongStream.of(1_000_000), LongStream.of(5_000_000, 5_000_000));
        assertEquals(List.of(1.0, Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY),
                List.of("min", "p50", "mean").stream()
                        .map(name -> Statistic.named(name).orElseThrow().of(never)).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', value = {
            "150 parsecs,300,400,160 | column 'p50': unknown time unit 'parsecs' (valid units: ms, s, min, h,"
                    + " d, w, mo, y)",
            "NaN,300,400,160 | column 'p50': invalid duration 'NaN'. Use a number and a unit, such as"
                    + " 500ms, 2.5s or 4m.",
            "-150,300,400,160 | column 'p50': invalid election time '-150'. Use a positive number of milliseconds.",
            "0,300,400,160 | column 'p50': invalid election time '0'. Use a positive number of milliseconds.",
            "350,300,400,160 | column 'p99': 300 must not be less than p50 (350)",
            "150,300,290,160 | column 'max': 290 must not be less than p99 (300)",
            "150,300,400,410 | column 'max': 400 must not be less than mean (410)"})
    void numbersThatNoDistributionHasAreRefused(String numbers, String told) {
        Lines table = Lines.of("t", HEAD + "f,c," + numbers + "\n");
        assertEquals("t, line 2, " + told, assertThrows(BadTable.class, () -> PublishedRow.of(table)).getMessage());
    }

    @Test
    void aTimeMayHaveItsUnit() {
        Lines table = Lines.of("t", HEAD + "f,c,150 ms,0.3s,400000 µs,160\n");
        assertEquals(List.of(150.0, 300.0, 400.0, 160.0),
                PublishedRow.of(table).get(0).figures().stream().map(f -> f.value()).toList());
    }

    @Test
    void theSameCaseTwiceIsRefused() {
        Lines table = Lines.of("t", HEAD + "f,c,1,2,3,2\n#\nf,c,1,2,3,2\n");
        assertEquals(
                "t, line 4: line 2 has the same figure, case: f, c. Remove one of the two rows.",
                assertThrows(BadTable.class, () -> PublishedRow.of(table)).getMessage());
    }

    @Test
    void aColumnThatIsNoStatisticIsRefused() {
        assertEquals(
                "t, line 1: unknown statistic 'meen'; did you mean 'mean'? (valid values: mean, sd, min, median, "
                        + "max and quantiles such as p50 or p99.9; all in ms)",
                assertThrows(BadTable.class, () -> PublishedRow.of(Lines.of("t", "figure,case,meen\nf,c,1\n")))
                        .getMessage());
        assertEquals("t, line 1: missing column 'case'. Found: figure, mean. Separate columns with commas.",
                assertThrows(BadTable.class, () -> PublishedRow.of(Lines.of("t", "figure,mean\nf,1\n"))).getMessage());
    }
}

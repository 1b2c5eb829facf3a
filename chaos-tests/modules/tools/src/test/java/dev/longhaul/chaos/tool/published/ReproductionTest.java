package dev.longhaul.chaos.tool.published;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.random.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReproductionTest {
    private static final int TRIALS = Integer.getInteger("published.trials", 4000);
    private static final String SET_UP = "figure,case,source,n,servers,down,timeouts,heartbeat,one_way,disk,logs,prevote,begins,ends,note\n"
            + "fig-9.12,N failed,simulation,10000,5,N,300-600,half,30-40,0,equal,off,fresh,leader,\n";
    static List<PublishedRow> rows() {
        return PublishedRow.of(PublishedRow.table());
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("rows")
    void everyPublishedRowIsReproduced(PublishedRow row) throws InterruptedException {
        for (Reproduction one : run(row, TRIALS)) {
            assertEquals("yes", one.verdict(), one::told);
            assertEquals(TRIALS, one.elections().times().n());
        }
    }

    @Test
    void theRanksOfAP99AreThoseOfItsN() {
        assertEquals(0.984, Reproduction.rank(1000, -1.96));
        assertEquals(0.996, Reproduction.rank(1000, 1.96));
        assertEquals(0.988, Reproduction.rank(10_000, -1.96));
        assertEquals(0.992, Reproduction.rank(10_000, 1.96));
        assertEquals(1, Reproduction.rank(100, 1.96));
        assertEquals(0, Reproduction.rank(1, -100));
    }

    @Test
    void boundsAreSharesOfWhatWasPublished() {
        assertTrue(Judgement.near("p50", 100, 102, 0.02).within());
        assertTrue(Judgement.near("p50", 100, 98, 0.02).within());
        assertFalse(Judgement.near("p50", 100, 102.1, 0.02).within());
        assertFalse(Judgement.near("p50", 100, 97.9, 0.02).within());
        assertFalse(Judgement.near("p50", 100, Double.POSITIVE_INFINITY, 0.02).within());
        assertTrue(Judgement.near("p50", Double.NaN, 100, 0.02).within());
    }

    @Test
    void aFigureThatIsAThousandfoldOffAsksForItsUnit() {
        assertEquals("; the published value may be in seconds", Judgement.near("p50", 0.15, 160, 0.02).unit());
        assertEquals("; the published value may be in microseconds", Judgement.near("p50", 150_000, 160, 0.02).unit());
        assertEquals("", Judgement.near("p50", 100, 160, 0.02).unit());
        assertEquals("", Judgement.near("p50", 100, Double.POSITIVE_INFINITY, 0.02).unit());
    }

    @Test
    void whatIsNotJudgedSaysWhy() throws InterruptedException {
        PublishedRow row = row("p50,p90,p99,mean", "409.6,489,833,");
        Source source = Source.of(row, Lines.of("t", SET_UP.replace(",10000,5,", ",,5,")));
        Reproduction one = Reproduction.of(row, source, new Streams(1), 2000, 2).get(0);
        assertEquals("yes", one.verdict());
        assertEquals(
                List.of("", "Longhaul checks only the median, mean and p99", "the published sample size is unknown",
                        "no published number exists"),
                one.judgements().stream().map(Judgement::unjudged).toList());
        PublishedPart part = new PublishedPart("t", true, List.of(), List.of(one));
        assertEquals(List.of("t: 1 of 1 checked statistics are within tolerance.",
                "t: 1 statistic is not checked (p90), because Longhaul checks only the median, mean and p99.",
                "t: 1 statistic is not checked (mean), because no published number exists.",
                "t: 1 statistic is not checked (p99), because the published sample size is unknown."), part.summary());
    }

    @Test
    void aRowOfWhichNothingIsJudgedIsNeitherReproducedNorMissed() throws InterruptedException {
        Reproduction only = run(row("max,p99", "1468.9,"), 200).get(0);
        assertFalse(only.judged());
        assertEquals("not checked, because max: Longhaul checks only the median, mean and p99", only.verdict());
        assertEquals("not checked, because nothing was published", run(row("p50", ""), 200).get(0).verdict());
    }

    @Test
    void everyReadingOfTheWordsIsJudgedByItself() throws InterruptedException {
        Lines open = Lines.of("t", SET_UP.replace("30-40,0,", "30-40,0 or 50,"));
        PublishedRow row = row("p50", "409.6");
        List<Reproduction> both = Reproduction.of(row, Source.of(row, open), new Streams(1), 2000, 2);
        assertEquals(List.of("fig-9.12, 0 failed, disk 0 ms", "fig-9.12, 0 failed, disk 50 ms"),
                both.stream().map(Reproduction::name).toList());
        assertEquals(List.of("yes", "NO: p50"), both.stream().map(Reproduction::verdict).toList());
        PublishedPage page = new PublishedPage(List.of(new PublishedPart("t", true, List.of(), both)), List.of(),
                List.of(), 100_000, "longhaul published");
        assertFalse(page.within());
        assertEquals(List.of(
                "t: 1 of 2 checked statistics are within tolerance. These cases fail on the statistics in "
                        + "parentheses: fig-9.12, 0 failed, disk 50 ms (p50)."),
                page.summary());
    }

    @Test
    void furtherCurvesAreJudgedAndDecideNothing() throws Exception {
        List<Reproduction> misses = run(
                PublishedRow.of(Lines.of("t", "figure,case,p50\nfig-9.12,0 failed,500\n")).get(0),
                300);
        PublishedPart further = new PublishedPart("Further", false, List.of(), misses);
        PublishedPage page = new PublishedPage(List.of(further), List.of(), List.of(), 300, "c");
        assertTrue(page.within());
        assertTrue(page.summary().get(0)
                .startsWith("Further (for information only): 0 of 1 checked statistics are within"),
                page.summary()::toString);
        PublishedPart main = new PublishedPart("Main", true, List.of(), misses);
        assertFalse(new PublishedPage(List.of(main), List.of(), List.of(), 300, "c").within());
    }

    @Tag("long")
    @Test
    void thePageHasEveryRowAndAPictureOfEveryFigure(@TempDir Path directory) throws Exception {
        List<Reproduction> reproduced = new ArrayList<>();
        for (PublishedRow row : rows()) {
            reproduced.addAll(run(row, 300));
        }
        List<Reproduction> further = run(PublishedRow.of(PublishedRow.furtherTable()).get(2), 300);
        PublishedPage page = new PublishedPage(
                List.of(new PublishedPart("Main", true, PublishedRow.table().comments(), reproduced),
                        new PublishedPart("Further", false, List.of(), further)),
                List.of(), List.of(), 300, "longhaul published");
        String text = Files.readString(page.write(directory));
        for (Reproduction one : reproduced) {
            assertTrue(text.contains("| " + one.name() + " |"), one::name);
            assertTrue(svg(directory, one.row().figure()).contains(one.row().label() + ", published"), one::name);
        }
        assertTrue(text.contains("| " + further.get(0).name() + " |"), text);
        assertTrue(text.contains("Only 300 elections were simulated per row"), text);
    }

    private static List<Reproduction> run(PublishedRow row, int trials) throws InterruptedException {
        return Reproduction.of(row, Source.of(row, Source.table()), new Streams(1), trials, 2);
    }

    private static PublishedRow row(String columns, String numbers) {
        return PublishedRow.of(Lines.of("t", "figure,case," + columns + "\nfig-9.12,0 failed," + numbers + "\n"))
                .get(0);
    }

    private static String svg(Path directory, String figure) throws IOException {
        return Files.readString(directory.resolve(figure + ".svg"));
    }
}

package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.run.RunReport;
import dev.longhaul.results.page.text.Facts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HtmlReportTest {
    private static final String PAGE = page(Analysis.of(Runs.WHOLE));

    private static String page(Analysis analysis) {
        return new RunReport(new Facts(analysis), Optional.empty(), List.of()).page().html();
    }

    @Test
    void pageIsSmallEnoughToMail() {
        assertTrue(PAGE.getBytes(StandardCharsets.UTF_8).length < 3_000_000);
    }

    @Test
    void pageLoadsNothingFromElsewhere() {
        String body = PAGE.replace("xmlns=\"http://www.w3.org/2000/svg\"", "");
        assertFalse(body.contains("http://") || body.contains("https://") || body.contains("@import"));
        for (String reference : found("(?:src|href)=\"([^\"]*)\"", PAGE)) {
            assertTrue(reference.startsWith("#") || reference.matches("watch/t\\d+\\.html"), reference);
        }
        for (String reference : found("url\\(([^)]*)\\)", PAGE)) {
            assertTrue(reference.startsWith("#"), reference);
        }
    }

    @Test
    void eachTrialThatIsPicturedCanBeWatched() {
        Map<String, String> files = Report.files(Analysis.of(Runs.WHOLE));
        Set<String> linked = new HashSet<>(found("href=\"(watch/[^\"]*)\"", PAGE));
        assertTrue(linked.size() > 1, linked.toString());
        assertEquals(linked, files.keySet().stream().filter(file -> file.startsWith("watch/"))
                .collect(Collectors.toSet()));
    }

    @Test
    void everyPictureHasItsFindingAnAlternativeAndItsDataAsATable() {
        List<String> figures = found("(?s)(<figure.*?</figure>)", PAGE);
        assertTrue(figures.size() > 15, figures.size() + " pictures");
        for (String figure : figures) {
            assertTrue(figure.matches("(?s).*<figcaption>\\s*<h3>[^<]{10,}</h3>.*<svg .*<title [^>]*>[^<]{10,}</title>"
                    + "<desc [^>]*>[^<]{30,}</desc>.*<details>.*<p>[^<]{30,}</p>.*<table .*<td.*"), figure);
        }
    }

    @Test
    void everyIdIsUniqueAndEveryLinkLeadsToOne() {
        List<String> ids = found(" id=\"([^\"]*)\"", PAGE);
        Set<String> unique = new HashSet<>(ids);
        assertEquals(unique.size(), ids.size(), () -> {
            List<String> twice = new ArrayList<>(ids);
            unique.forEach(twice::remove);
            return twice.toString();
        });
        found("href=\"#([^\"]*)\"", PAGE).forEach(link -> assertTrue(unique.contains(link), link));
        found("url\\(#([^)]*)\\)", PAGE).forEach(link -> assertTrue(unique.contains(link), link));
    }

    @Test
    void everyElementIsClosed() {
        assertEquals(List.of(), unclosed(PAGE));
        assertEquals(List.of("p"), unclosed("<p><b>x</b>"));
    }

    @Test
    void samePageForTheSameRun() {
        assertEquals(PAGE, page(Analysis.of(Runs.WHOLE)));
    }

    @Test
    void titleIsTheAnswerAndFiguresCarryTheirN() {
        assertTrue(PAGE.contains("<h1>Use 800-1200\u00a0ms election timeouts</h1>"));
        ReportParts top = new ReportParts(PAGE.substring(0, PAGE.indexOf("</header>")));
        assertTrue(top.row("800-1200 ms").matches("[^|]*\\| [\\d.]+ m?s n = \\d+.*"), top.row("800-1200 ms"));
        assertFalse(top.text().contains("✓ Pass"), "real trials alone give only a provisional pass");
    }

    @Test
    void pageSaysWhatItRanOnAtTheTop() {
        assertTrue(text(PAGE).contains("160 trials on local processes"));
        assertTrue(text(page(Analysis.of(Runs.on("containers", Map.of())))).contains("160 trials in containers"));
    }

    @Test
    void titleSaysWhenTheBestSettingMissesAnObjective() {
        String page = page(Analysis.of(Runs.oneWorld("One zone", Map.of("timeToLeader", 1_000_000L))));
        assertTrue(found("<h1>(.*)</h1>", page).get(0).contains("an objective"), found("<h1>(.*)</h1>", page).get(0));
        assertTrue(new ReportParts(page).part("verdicts").row("800-1200 ms")
                .contains("! Misses an objective | Median time to leader"));
    }

    private static String text(String page) {
        return page.replaceAll("<[^>]*>", "").replace('\u00a0', ' ');
    }

    @Test
    void markupInDataIsTextOnThePage() {
        String page = page(Analysis.of(Runs.oneWorld("<script>alert('x')</script> & \"more\"", Map.of())));
        assertFalse(page.contains("<script>alert"));
        assertTrue(page.contains("&lt;script&gt;alert('x')&lt;/script&gt; &amp; &quot;more&quot;"));
        assertEquals(List.of(), unclosed(page));
    }

    @Test
    void runWithoutATrialStillHasAPageThatSaysSo() {
        String page = page(Analysis.of(Runs.ended("failed", 4, t -> false)));
        assertTrue(page.contains("<h1>The run recorded no trials</h1>"));
        assertTrue(page.contains("The run failed"));
        assertFalse(page.contains("id=\"failover\""));
        assertEquals(List.of(), unclosed(page));
    }

    @Test
    void interruptedRunShowsWhatThereIs() {
        String page = page(Analysis.of(Runs.ended("interrupted", 4, t -> t.t() < 60_000_000_000L)));
        assertTrue(page.contains("The run was interrupted"));
        assertTrue(page.contains("<figure"));
        assertEquals(List.of(), unclosed(page));
    }

    @Test
    void runThatWasKilledHasNoEnd() {
        String page = page(Analysis.of(Runs.ended("running", -1, t -> t.t() < 20_000_000_000L)));
        assertTrue(page.contains("has no recorded end"));
        assertTrue(page.contains("unknown: the run recorded no end"));
    }

    private static List<String> found(String pattern, String text) {
        List<String> all = new ArrayList<>();
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        while (matcher.find()) {
            all.add(matcher.group(1));
        }
        return all;
    }

    /** Elements that are open at the end, or that another's end cut off. */
    private static List<String> unclosed(String html) {
        Deque<String> open = new ArrayDeque<>();
        String markup = html.replaceAll("(?s)<(script|style)>.*?</\\1>", "").replaceAll("(?s)<!--.*?-->", "");
        Matcher tag = Pattern.compile("<(/?)([a-zA-Z][a-zA-Z0-9]*)((?:[^>\"]|\"[^\"]*\")*)>").matcher(markup);
        while (tag.find()) {
            if (tag.group(2).equals("meta") || tag.group(3).endsWith("/")) {
                continue;
            }
            if (tag.group(1).isEmpty()) {
                open.push(tag.group(2));
            } else if (tag.group(2).equals(open.peek())) {
                open.pop();
            } else {
                return List.of("</" + tag.group(2) + "> within " + open.peek());
            }
        }
        return List.copyOf(open);
    }
}

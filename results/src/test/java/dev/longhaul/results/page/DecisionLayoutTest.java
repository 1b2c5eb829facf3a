package dev.longhaul.results.page;

import static dev.longhaul.results.page.DecisionPageTest.page;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.page.animation.Chromium;
import dev.longhaul.results.page.chart.Svg;
import dev.longhaul.results.record.RunReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The decision page in a browser. */
@Tag("long")
class DecisionLayoutTest {
    /** A browser's window cannot be as narrow as a phone, so each page gets a frame. */
    private static final String PROBLEMS = """
            onload = () => document.title = Array.from(document.querySelectorAll('iframe'), frame => {
              const page = frame.contentDocument;
                const bottom = page.querySelector('.summary').getBoundingClientRect().bottom;
              const wide = [...page.querySelectorAll('html, .scroll, td')]
                .filter(one => one.scrollWidth > one.clientWidth + 1).map(one => one.tagName + ' overflows');
              const tall = frame.width > 1000 && bottom > frame.height ? ['ends at ' + bottom] : [];
              return [...wide, ...tall].join(', ') || 'fits';
            }).join('; ');
            """;
    @TempDir
    private Path folder;
    private Chromium browser;

    @BeforeEach
    void findBrowser() {
        Optional<Chromium> found = Chromium.found(folder);
        Assumptions.assumeTrue(found.isPresent(), "Chromium is not on the PATH");
        browser = found.get();
    }

    @Test
    void itFitsALaptopAndNeedsNoSidewaysScrollingOnAPhone() throws Exception {
        String frames = Stream.of(DecisionScreenTest.deployments().run(),
                RunReader.read(Path.of("src/test/resources/stored-runs/compose"))).map(DecisionPageTest::page)
                .flatMap(page -> Stream.of(1280, 390).map(
                        width -> "<iframe width=" + width + " height=800 srcdoc=\"" + Svg.escape(page)
                                + "\"></iframe>"))
                .collect(Collectors.joining());

        assertEquals("fits; fits; fits; fits", browser.title(
                "<head><meta charset=utf-8><title></title></head><body>" + frames + "</body>", 1400, 1000, PROBLEMS));
    }

    @Test
    void thePublishedPagePrintsOnFourSheetsOfLetterAndA4() throws Exception {
        String page = Files.readString(Path.of("example/secrets-managers/decision.html"));

        assertEquals(4, browser.sheets(page));
        assertEquals(4, browser.sheets(page.replace("<main>", "<style>@page{size:Letter}</style><main>")));
    }

    @Test
    void eachSideOfFiveCandidatesPrintsOnOneSheet() throws Exception {
        String page = page(FourSidesTest.fiveCandidates());

        // The run has no distances, which would fill the fourth sheet.
        assertEquals(3, browser.sheets(page));
        assertEquals(1, browser.sheets(page.replaceFirst("(?s)<nav.*</main>", "</main>")));
    }
}

package dev.longhaul.results.page.animation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.testdata.GoldenRuns;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the page's own script does, in a headless browser. */
class PlayedPageTest {
    private static final String READ = """
            const read = () => [document.querySelector('#clock b').textContent, document.querySelector('#now').textContent,
              document.querySelector('#play').textContent, document.querySelector('#moments li.on p').textContent].join(' | ');
            const press = key => document.body.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}));
            """;
    @TempDir
    private Path folder;
    private Chromium browser;
    private String page;

    @BeforeEach
    void opens() throws Exception {
        Optional<Chromium> found = Chromium.found(folder);
        Assumptions.assumeTrue(found.isPresent(),
                "no Chromium on PATH, so nobody has looked at the page: apt-get install chromium");
        browser = found.get();
        page = FilmPages.page(RunReader.read(GoldenRuns.directory()), "t1");
    }

    @Tag("long")
    @Test
    void stepsGoFromMomentToMomentByKeyAndButton() throws Exception {
        String told = browser.title(page, 1200, 1000, READ + """
                press('ArrowRight');
                const first = read();
                document.querySelector('#next').click();
                const second = read();
                press('ArrowLeft');
                press('ArrowLeft');
                document.title = first + ' # ' + second + ' # ' + read();
                """);
        String[] parts = told.split(" # ");
        assertTrue(parts[0].startsWith("0.000 s | b, the leader, is killed."), told);
        assertTrue(parts[1].startsWith("0.148 s | a has not heard from b"), told);
        assertTrue(parts[2].contains("b is the leader and puts all writes in order"), told);
    }

    @Tag("long")
    @Test
    void theSliderSeeksAndTheMapFollows() throws Exception {
        String told = browser.title(page, 1200, 1000, READ + """
                const before = document.querySelector('.node[data-n="2"]').getAttribute('class');
                const seek = document.querySelector('#seek');
                seek.value = 1000000;
                seek.dispatchEvent(new Event('input'));
                document.title = [before, document.querySelector('.node[data-n="2"]').getAttribute('class'),
                  document.querySelector('.node[data-n="1"]').getAttribute('class'), read()].join(' # ');
                """);
        assertTrue(told.startsWith("node follower # node leader # node down # "), told);
        assertTrue(told.contains("a hears from c and accepts it as leader."), told);
    }

    @Test
    void itPlaysPausesAndComesToItsEnd() throws Exception {
        String told = browser.title(page, 1200, 90_000, READ + """
                document.querySelector('#speed').value = 4;
                press(' ');
                const playing = read();
                setTimeout(() => {
                  const moved = document.querySelector('#clock b').textContent;
                  press(' ');
                  const paused = read();
                  setTimeout(() => {
                    const still = read() === paused;
                    press(' ');
                    setTimeout(() => { document.title = [playing, moved, paused, still, read()].join(' # '); }, 40000);
                  }, 1000);
                }, 4000);
                """);
        String[] parts = told.split(" # ");
        assertEquals(5, parts.length, told);
        assertTrue(parts[0].contains(" | Pause | "), told);
        assertTrue(parts[2].contains(" | Play | ") && parts[3].equals("true"), told);
        assertTrue(!parts[0].startsWith(parts[1]), told);
        assertTrue(parts[4].contains("All 3 nodes now agree on the leader. | Replay | "), told);
    }

    @Tag("long")
    @Test
    void onANarrowScreenNothingIsWiderThanTheScreen() throws Exception {
        String told = browser.title(page, 500, 1000, """
                const stage = document.querySelector('#stage').getBoundingClientRect();
                const told = document.querySelector('#told').getBoundingClientRect();
                const map = document.querySelector('#map').getBoundingClientRect();
                document.title = [document.documentElement.scrollWidth <= innerWidth, told.top >= map.bottom,
                  stage.width > 300].join(' ');
                """);
        assertEquals("true true true", told);
    }
}

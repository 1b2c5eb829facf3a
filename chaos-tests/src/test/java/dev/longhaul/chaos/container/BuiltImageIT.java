package dev.longhaul.chaos.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Containers;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The project's own images on a real engine. */
@Timeout(180)
class BuiltImageIT {
    @Test
    void aRunBuildsTheLinksImageAndThenNothingIsMissing() {
        Engine engine = Containers.setup().engine();
        ImageNames names = new ImageNames(Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.of(LinkServer.LONGHAUL));
        String links = Images.between(engine, names, Images.of(engine, names).toxiproxy()).name();
        assertTrue(links.matches("longhaul/links:[0-9a-f]{12}"), links);
        assertEquals(List.of(), Images.steps(engine, names));
    }

    /** A pull of this name would fail, or bring a stranger's image. */
    @Test
    void testcontainersDoesNotPullAMissingImageOfTheProject() {
        Engine engine = Containers.setup().engine();
        assertEquals("longhaul/absent:1", UnreapedContainer.present("longhaul/absent:1").get());
        assertEquals(Optional.empty(), Images.there(engine, List.of("longhaul/absent:1")));
    }
}

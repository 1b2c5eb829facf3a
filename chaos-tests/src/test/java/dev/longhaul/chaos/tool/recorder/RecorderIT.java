package dev.longhaul.chaos.tool.recorder;

import static dev.longhaul.chaos.tool.recorder.RecordedCluster.MILLI;
import static dev.longhaul.chaos.tool.recorder.RecordedCluster.SECOND;
import static dev.longhaul.chaos.tool.recorder.RecordedCluster.SITES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.regions.Exposure.Event;
import dev.longhaul.regions.Exposure.Kind;
import dev.longhaul.regions.World;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Recorders on real packet links, where TCP backs off. {@link RecordingAcceptance} checks the lengths. */
@Tag("long")
@Timeout(180)
class RecorderIT {
    @Test
    void recordersTellASilentSiteFromAPauseAndFromASilentLink(@TempDir Path directory) throws Exception {
        List<Event> injected = new ArrayList<>();
        World recorded;
        try (RecordedCluster cluster = new RecordedCluster("etcd",
                SystemFiles.load("etcd").timing().orElseThrow().usual(), directory)) {
            cluster.start();
            for (Kind kind : List.of(Kind.SILENCE, Kind.PAUSE, Kind.LINK_SILENCE)) {
                injected.add(cluster.inject(kind, SITES.subList(1, kind == Kind.LINK_SILENCE ? 3 : 2), 1500 * MILLI));
                cluster.idle(2 * SECOND);
            }
            cluster.stopRecorders();
            recorded = World.load(cluster.topology("all").toString());
        }
        Map<Event, Event> pairs = RecordedCluster.match(injected, recorded.exposure().recorded());
        pairs.forEach((truth, seen) -> System.out.println(truth + " was recorded as " + seen));
        assertThat(pairs.keySet()).as(recorded.exposure().recorded().toString()).containsExactlyElementsOf(injected);
        assertThat(recorded.exposure().recorded()).filteredOn(seen -> seen.shortest() > SECOND)
                .filteredOn(seen -> seen.kind() == Kind.SILENCE || seen.kind() == Kind.LINK_SILENCE).hasSize(2);
    }
}

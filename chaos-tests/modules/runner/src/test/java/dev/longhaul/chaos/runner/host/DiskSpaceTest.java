package dev.longhaul.chaos.runner.host;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.results.record.FillRecord;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DiskSpaceTest {

    @Test
    void aFillNeedsRoomOnEveryNode() {
        FillRecord fill = new FillRecord("etcd", "1GB", 100_000, 10_000, Map.of(), "");

        DiskSpace.require(fill, 3, 14_000_000_000L);
        assertThatThrownBy(() -> DiskSpace.require(fill, 5, 14_000_000_000L)).isInstanceOf(BadChoice.class)
                .hasMessageContaining("5 nodes with this fill may need 21.4 GB");
    }
}

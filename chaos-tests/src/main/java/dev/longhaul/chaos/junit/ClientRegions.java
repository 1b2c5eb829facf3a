package dev.longhaul.chaos.junit;

import dev.longhaul.text.Nearest;
import java.util.List;

/** The regions in which clients are, as a test names them. */
final class ClientRegions {
    private ClientRegions() {
    }

    /**
     * The place of a region among those of the world's clients.
     *
     * @throws IllegalArgumentException if it is none of them, with the nearest
     */
    static int demand(String region, List<String> clients) {
        int place = clients.indexOf(region);
        if (place < 0) {
            List<String> there = clients.stream().distinct().toList();
            throw new IllegalArgumentException("the topology has no client in region '" + region + "'"
                    + Nearest.hint(region, there) + " (valid regions: " + String.join(", ", there) + ")");
        }
        return place;
    }
}

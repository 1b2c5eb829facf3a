package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.cluster.Installation.Place;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three nodes: two on one host, and one on another. */
class PlaceNamesTest {
    private static final List<Place> NODES = List.of(
            new Place("bao-1", "Frankfurt", new InetSocketAddress("127.0.0.1", 8200)),
            new Place("bao-2", "Dublin", new InetSocketAddress("127.0.0.1", 8210)),
            new Place("bao-10", "Paris", new InetSocketAddress("127.0.0.12", 8200)));

    @ParameterizedTest
    @CsvSource({"http://127.0.0.1:8210,1", "https://127.0.0.12:8201/,2", "http://127.0.0.1:8201,-1",
            "http://bao-1.internal:8200,0", "bao-10,2", "http://10.0.0.7:8200,-1", "n1,-1",
            "http://127.0.0.120:8200,-1"})
    void aNodeIsFoundByAddressByHostAndByName(String text, int node) {
        assertEquals(node, new PlaceNames(NODES).applyAsInt(text));
    }
}

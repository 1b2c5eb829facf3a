package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.PodSet;
import dev.longhaul.chaos.container.PodShape;
import java.util.List;
import java.util.Map;

/** A node alone in a set of pods, with its REST API published. */
final class Lonely {
    private static final int REST = PodSet.port(0, 0);

    private Lonely() {
    }

    static PodShape shape(Images images) {
        return new PodShape(List.of(List.of(0)), 0, images.toxiproxy().name(), false);
    }

    static Launch launch(Images images) {
        return new Launch(images.node().name(), List.of(), List.of("0", "--peers", "0=127.0.0.1:6999", "--listen",
                "127.0.0.1:6999", "--rest", "0.0.0.0:" + REST, "--data-dir", "/data"), Map.of(), Map.of());
    }

    static java.net.InetSocketAddress rest(PodSet pods) {
        return pods.reached(0, REST);
    }
}

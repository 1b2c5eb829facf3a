package dev.longhaul.chaos.cluster;

import org.junit.jupiter.api.Tag;

/** Containers. */
@Tag("acceptance")
class ContainerFiveNodesIT extends FiveNodesContract {
    @Override
    Backend backend() {
        return SharedBackend.ofContainers();
    }
}

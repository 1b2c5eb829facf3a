package dev.longhaul.chaos.cluster;

import org.junit.jupiter.api.Tag;

/** Containers. */
@Tag("acceptance")
class ContainerOverlapIT extends OverlapContract {
    @Override
    Backend backend() {
        return SharedBackend.ofContainers();
    }
}

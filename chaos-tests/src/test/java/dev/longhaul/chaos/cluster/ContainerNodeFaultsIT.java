package dev.longhaul.chaos.cluster;

import org.junit.jupiter.api.Tag;

/** Containers. */
@Tag("extended")
class ContainerNodeFaultsIT extends NodeFaultContract {
    @Override
    Backend backend() {
        return SharedBackend.ofContainers();
    }
}

package dev.longhaul.chaos.cluster;

import org.junit.jupiter.api.Tag;

/** Real processes. */
@Tag("extended")
class ProcessFiveNodesIT extends FiveNodesContract {
    @Override
    Backend backend() {
        return SharedBackend.ofProcesses();
    }
}

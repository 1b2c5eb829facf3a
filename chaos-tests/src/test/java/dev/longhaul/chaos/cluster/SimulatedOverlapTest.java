package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;

/** Virtual time. */
class SimulatedOverlapTest extends OverlapContract {
    @Override
    Backend backend() {
        return BackendFactory.open("simulated", ImageNames.DEFAULTS);
    }
}

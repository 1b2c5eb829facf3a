package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.cluster.factory.BackendFactory;
import dev.longhaul.chaos.engine.ImageNames;

/** Virtual time. */
class SimulatedOverlapTest extends OverlapContract {
    @Override
    Backend backend() {
        return BackendFactory.open("simulated", ImageNames.DEFAULTS);
    }
}

package dev.longhaul.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.runtime.ContainerSetup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Built-in nodes on an engine in a VM, as on macOS: the helpers in their pods send all signals. */
@Tag("extended")
class HelperKilledClusterIT extends ClusterContract {
    @Override
    Backend backend() {
        ContainerSetup here = Containers.setup();
        return Containers.open(new ContainerSetup(here.engine().asIfElsewhere(), here.images(), here.productProxy(),
                here.builtInProxy(), false));
    }

    @AfterAll
    void closeBackend() {
        if (cluster() != null) {
            cluster().backend().close();
        }
    }

    @Test
    void theSetupNamesTheHelper() {
        assertThat(cluster().backend().facts()).containsEntry("how_nodes_are_killed",
                "kill(2), sent and timestamped by a helper in the node's PID namespace");
    }
}

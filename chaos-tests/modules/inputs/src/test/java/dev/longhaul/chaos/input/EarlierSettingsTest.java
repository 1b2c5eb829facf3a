package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.container.LinkServer;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The defaults that {@code -Dadd} takes from runs that earlier versions stored. */
class EarlierSettingsTest {
    private static RunConfig adding(String stored, Map<String, String> more) {
        Map<String, String> given = new HashMap<>(more);
        given.put("add", "../results/src/test/resources/stored-runs/" + stored);
        return new RunProperties(given).run(7);
    }

    @Test
    void anOlderRunKeepsTheNumberOfKeysThatItsReleaseHad() {
        assertThat(adding("products", Map.of("systems", "openbao")).workload().keys()).isEqualTo(4);
        assertThat(adding("products", Map.of("systems", "openbao", "client.keys", "9")).workload().keys()).isEqualTo(9);
    }

    @Test
    void productsStayOnTheProxyAndTheImageOfTheEarlierRun() {
        RunConfig run = adding("products", Map.of("systems", "etcd"));

        assertThat(run.images().links()).contains(LinkServer.LONGHAUL);
        assertThat(run.images().proxy()).contains("longhaul/links:0.1.0");
        assertThat(run.images().node()).as("no built-in node runs").isEmpty();
        assertThat(run.command()).contains(" -Dlinks=longhaul ");
    }

    @Test
    void builtInNodesKeepTheirImageAndToxiproxy() {
        RunConfig run = adding("timeouts", Map.of());

        assertThat(run.images().links()).contains(LinkServer.TOXIPROXY);
        assertThat(run.images().toxiproxy()).contains("longhaul/toxiproxy:2.12.0");
        assertThat(run.images().node()).contains("longhaul/node:efec1fd4f442");
    }

    @Test
    void aFurtherSystemRunsAsItWouldAlone() {
        Map<String, String> project = Map.of("systems", "vault");
        RunConfig alone = new RunProperties(project).run(7);
        assertThat(adding("products", project).images()).isEqualTo(alone.images());
        assertThat(adding("products", project).settings()).containsAllEntriesOf(alone.settings());
    }

    @Test
    void theUsersChoicesGoFirst() {
        RunConfig run = adding("timeouts", Map.of("links", "packets", "image.node", "mine:1"));

        assertThat(run.images().links()).contains(LinkServer.PACKETS);
        assertThat(run.images().toxiproxy()).isEmpty();
        assertThat(run.images().node()).contains("mine:1");
        assertThat(adding("timeouts", Map.of("cluster", "processes")).images().links()).isEmpty();
    }

    @Test
    void anErrorNamesThePropertyThatTheUserGave() {
        assertThatThrownBy(() -> adding("timeouts", Map.of("faults", "bandwidth"))).isInstanceOf(BadChoice.class)
                .hasMessageStartingWith("-Dadd=").hasMessageEndingWith("the earlier run used -Dlinks=toxiproxy, and"
                        + " this network does not support the fault 'bandwidth'. Remove -Dadd.");
    }
}

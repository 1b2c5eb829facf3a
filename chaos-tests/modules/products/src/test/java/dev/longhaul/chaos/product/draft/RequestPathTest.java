package dev.longhaul.chaos.product.draft;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which services get a copy in each region, and which are announced as single points of failure. */
class RequestPathTest {
    private static final String APP = """
            name: shop
            services:
              app: {image: shop, deploy: {replicas: 3}, expose: [8080], environment: {DB: "postgres://db:5432/x"}}
              db: {image: postgres}
              cache: {image: redis}
              exporter: {image: prom/node-exporter, deploy: {mode: global}}
              gateway: {image: haproxy, ports: [{target: 8080, published: "8080"}], depends_on: {app: {}}, %s}
            """;

    private static Draft draft(String gateway) {
        return Drafts.of(Drafts.project(Drafts.parse(APP.formatted(gateway))));
    }

    private static List<String> warned(Draft draft) {
        return draft.plan().stream().filter(line -> line.startsWith("Warning: requests pass through "))
                .map(line -> line.split("[ ,]")[4]).toList();
    }

    @Test
    void warnsOfEachUnreplicatedServiceOnThePathAndOfNoOther() {
        assertThat(warned(draft("restart: always"))).containsExactlyInAnyOrder("gateway", "db");
    }

    @Test
    void aGlobalServerGetsACopyInEachRegion() {
        Draft draft = draft("deploy: {mode: global, placement: {constraints: ['node.role == manager']}}");
        JsonNode file = Drafts.parse(draft.text());

        for (int region = 0; region < Drafts.REGIONS.size(); region++) {
            assertThat(file.path("regions").path(Drafts.REGIONS.get(region)).toString()).containsOnlyOnce("gateway")
                    .contains("gateway-" + (region + 1));
        }
        assertThat(file.at("/clients/connect").toString()).contains("gateway-1:8080", "gateway-2:8080",
                "gateway-3:8080");
        assertThat(file.path("without").toString()).isEqualTo("[\"exporter\"]");
        assertThat(warned(draft)).containsExactly("db");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            deploy: {mode: global, placement: {constraints: [node.labels.edge == 1]}} | select one machine
            deploy: {mode: global}, networks: {default: {ipv4_address: 10.0.0.9}}     | it has a static address
            """)
    void aGlobalServiceThatMayBeBoundToOneMachineKeepsOneCopy(String gateway, String reason) {
        Draft draft = draft(gateway);

        assertThat(draft.gaps()).anyMatch(gap -> gap.contains(reason));
        assertThat(warned(draft)).contains("gateway");
    }
}

package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ServiceInstance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shipped candidates on PostgreSQL get the same terms as those on Raft, and as each other. */
class PostgresDeploymentsTest {
    private static final Pattern PROXY_SETTING = Pattern.compile("\\b(retries|timeout \\w+|inter|fall|rise) \\d\\w*");

    @ParameterizedTest
    @CsvSource({"two-region-database, us-eu-ap, node etcd haproxy", "two-region-database, three-az, node etcd haproxy",
            "strict-database, us-eu-ap, node etcd patroni haproxy"})
    void theThirdSiteHasANodeThatNeverBecomesActive(String name, String topology, String processes) {
        World sites = World.load(topology);
        SystemChoice deployment = OptionChoices.ofProject(name);
        World placed = deployment.place(sites);

        assertThat(deployment.instances(placed)).filteredOn(one -> one.region().equals(sites.nodes().get(2)))
                .extracting(ServiceInstance::kind).containsExactly(processes.split(" "));
        assertThat(placed.nodesWith(NodeRole.VOTER)).containsExactly(0, 1);
        assertThat(Quorums.warnings(List.of(deployment), List.of(sites))).isEmpty();
    }

    @Test
    void barbicanHasThePatroniAndPostgresSettingsOfTheStrictDeployment() {
        SystemChoice deployment = OptionChoices.ofProject("strict-database");
        ConfigurationFile barbican = ConfigurationFile.read(Path.of("compose/barbican/patroni.yml"));

        assertThat(deployment.timeouts()).containsExactly(barbican.timeouts());
        assertThat(barbican.reading().others()
                .differences(Differences.tested(barbican.reading(), deployment).orElseThrow(), "")).isEmpty();
    }

    @Test
    void barbicanHasItsHaproxySettings() throws IOException {
        SystemDescriptor strict = OptionChoices.ofProject("strict-database").described().orElseThrow().descriptor();

        assertThat(proxySettings(strict.processes().getLast().files().get("/haproxy.cfg").text())).hasSize(7)
                .isEqualTo(proxySettings(Files.readString(Path.of("compose/barbican/haproxy.cfg"))));
    }

    private static List<String> proxySettings(String file) {
        return PROXY_SETTING.matcher(file).results().map(MatchResult::group).sorted().toList();
    }
}

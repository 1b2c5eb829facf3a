package dev.longhaul.chaos.product.descriptor;

import static dev.longhaul.regions.NodeRole.NON_VOTER;
import static dev.longhaul.regions.NodeRole.VOTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.product.cluster.DescribedDeployment;
import dev.longhaul.chaos.product.cluster.Loopback;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.text.yaml.Yaml;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How descriptors give nodes their roles, and what happens if a system lacks one. No node starts here. */
class NodeRoleSetupTest {
    private static final Ground ADDRESSES = new Loopback(3);

    private record WithRoles(List<NodeRole> roles) implements Ground {
        @Override
        public int size() {
            return roles.size();
        }

        @Override
        public NodeRole role(int node) {
            return roles.get(node);
        }

        @Override
        public String listen(int node, String port) {
            return ADDRESSES.listen(node, port);
        }

        @Override
        public String dialled(int from, int to, String port) {
            return ADDRESSES.dialled(from, to, port);
        }

        @Override
        public InetSocketAddress reached(int node, String port) {
            return ADDRESSES.reached(node, port);
        }

        @Override
        public String data(int node) {
            return ADDRESSES.data(node);
        }
    }

    private static ClusterNames names(String system, NodeRole... roles) {
        return new ClusterNames(SystemFiles.load(system), new WithRoles(List.of(roles)), "run", Optional.empty());
    }

    private static DescribedDeployment cluster(String system, NodeRole... roles) {
        return new DescribedDeployment(names(system, roles), List.of("none"), Optional.empty());
    }

    @Test
    void etcdsVotersFormTheClusterAndItsLearnersJoinLater() {
        DescribedDeployment etcd = cluster("etcd", NON_VOTER, VOTER, VOTER);

        assertThat(List.of(etcd.joinsLater(0), etcd.joinsLater(1))).containsExactly(true, false);
        assertThat(etcd.launch(1).arguments()).endsWith("--max-learners=1")
                .contains("--initial-cluster=n1=http://n1:7001,n2=http://n2:7002");
        assertThat(etcd.launch(0).arguments()).endsWith(
                "--initial-cluster=n0=http://n0:7000,n1=http://n1:7001,n2=http://n2:7002",
                "--initial-cluster-state=existing");
        assertThat(names("etcd", NON_VOTER, VOTER, VOTER).firstVoter()).isEqualTo(1);
    }

    @Test
    void aClusterOfVotersGetsNothingFromTheRoles() {
        assertThat(cluster("etcd", VOTER, VOTER, VOTER).launch(0).arguments()).endsWith("--log-outputs=stderr");
    }

    @Test
    void aRoleCanSetTheEnvironmentOrMarkAnEntryOfAList() {
        DescribedDeployment openbao = cluster("openbao", VOTER, VOTER, NON_VOTER);

        assertThat(openbao.launch(2).environment()).containsEntry("BAO_RAFT_RETRY_JOIN_AS_NON_VOTER", "true");
        assertThat(openbao.launch(1).environment()).isEmpty();
        assertThat(names("zookeeper", VOTER, NON_VOTER).of(0))
                .containsEntry("servers", "server.0=n0:7000:7000\nserver.1=n1:7001:7001:observer");
    }

    @Test
    void aChangeCanQuoteTheTextFromBeforeTheRoles() {
        String quoted = "sizes: {/data/voters: \"${nodes}\"}";

        assertThat(EarlierText.containing(quoted, SystemFiles.FILES.packedText("openbao")))
                .contains(quoted, "[bao, server,");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"'  nonVoter:' | '  observer:' | nodeRoles.observer: unknown key",
            "'  voter:' | '  voter:;    join: [{ask: GET /}]' | the voters form the cluster",
            "'isLearner\":true}''' | 'isLearner\":true}'';        at: each' | join[1].at: unknown key"})
    void aMistakeInTheDescriptorIsReported(String right, String wrong, String expected) {
        String text = SystemFiles.FILES.packedText("etcd").replace(right, wrong.replace(';', '\n'));

        assertThatThrownBy(() -> SystemReader.read("f", "f", Yaml.parse("f", text))).hasMessageContaining(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"systems | etcd | tiebreaker | etcd has no witness role",
            "systems | openbao | tiebreaker | gives that role to node 4. Remove 'witnesses'",
            "systems | vault | spare-site | gives that role to nodes 3, 4, 5. Remove 'nonVoters'",
            "systems | longhaul-paxos | spare-site | longhaul-paxos has no non-voter role",
            "systems | openbao-far-copy | spare-site | has no non-voter role",
            "options | witness | spare-site | this deployment places its own nodes",
            "node.preferred-leaders | 0,4 | tiebreaker | node 4 of topology tiebreaker is a witness"})
    void aRunThatCannotHonorARoleIsRefusedWhenItIsPlanned(String name, String value, String topology, String expected) {
        RunProperties given = new RunProperties(
                Map.of(name, value, "regions", "src/test/resources/roles/" + topology + ".yaml"));

        assertThatThrownBy(() -> Plan.of(given.run(1))).isInstanceOf(BadChoice.class)
                .hasMessageContaining(expected);
    }
}

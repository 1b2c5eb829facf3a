package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.runtime.Layout;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.schedule.FaultLine;
import dev.longhaul.chaos.input.schedule.Placement;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ServiceInstance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SupportingTargetsTest {
    private static final World TOPOLOGY = World.load("us-eu-ap");

    private static SystemChoice system(String name) {
        return new SystemChoice(Optional.of(DescribedSystem.load(name)), List.of());
    }

    private static Placement placement(String... systems) {
        return SystemChoice.placement(Stream.of(systems).map(SupportingTargetsTest::system).toList(),
                List.of(TOPOLOGY));
    }

    private static Fault fault(String line, String... systems) {
        return FaultLine.parse(List.of(line.split(" ")), placement(systems)).fault();
    }

    @Test
    void thePlanSeesEveryProcessWithItsKindAndRegion() {
        List<ServiceInstance> all = system("openbao-patroni").instances(TOPOLOGY);

        assertThat(all).extracting(one -> Target.of(one).text()).containsExactly("node 0", "node 1", "node 2",
                "service etcd-1", "service etcd-2", "service etcd-3", "service patroni-1", "service patroni-2",
                "service patroni-3", "service haproxy-1", "service haproxy-2", "service haproxy-3");
        assertThat(all.get(4)).isEqualTo(new ServiceInstance("etcd-2", "etcd", "eu-west-1", OptionalInt.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"us-eu-ap", "three-az"})
    void theTwoRegionDeploymentHasOnlyEtcdInTheThird(String name) {
        World topology = World.load(name);
        SystemChoice deployment = OptionChoices.of(List.of("two-region-database")).get(0);

        assertThat(deployment.instances(deployment.place(topology))).hasSize(9)
                .filteredOn(one -> one.region().equals(topology.nodes().get(2))).extracting(ServiceInstance::name)
                .containsExactly("etcd-3");
        assertThat(Quorums.warnings(List.of(deployment), List.of(topology))).isEmpty();
    }

    @Test
    void thatDeploymentHasBarbicansPatroniAndHaproxySettings() throws IOException {
        SystemChoice deployment = OptionChoices.of(List.of("two-region-database")).get(0);
        SystemDescriptor own = deployment.described().orElseThrow().descriptor();
        ConfigurationFile barbican = ConfigurationFile.read(Path.of("compose/barbican/patroni.yml"));
        Function<String, List<String>> proxy = text -> Pattern
                .compile("\\b(retries|timeout \\w+|inter|fall|rise) \\d\\w*")
                .matcher(text).results().map(MatchResult::group).sorted().toList();

        assertThat(deployment.timeouts()).containsExactly(barbican.timeouts());
        assertThat(barbican.reading().others()
                .differences(Differences.tested(barbican.reading(), deployment).orElseThrow(), ""))
                .allMatch(difference -> difference.startsWith("wal_keep_size "));
        assertThat(proxy.apply(own.processes().get(3).files().get("/haproxy.cfg").text())).hasSize(7)
                .isEqualTo(proxy.apply(Files.readString(Path.of("compose/barbican/haproxy.cfg"))));
    }

    @Test
    void aSingleInstanceHasNoNumber() {
        assertThat(system("openbao-postgres").instances(TOPOLOGY).get(3).name()).isEqualTo("postgres");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pause service etcd                  | 3 4 5
            kill etcd-2                         | 4
            slow etcd-3 delay=1s links=out_of   | 5
            partition leader                    | 3
            kill leader                         |
            """)
    void aTargetSelectsAllInstancesOrOne(String line, String processes) {
        Layout layout = new Layout(TOPOLOGY, DescribedSystem.load("patroni"));

        assertThat(layout.hitBy(fault(line, "patroni"), List.of(0)).stream().map(String::valueOf)
                .collect(Collectors.joining(" "))).isEqualTo(Objects.toString(processes, ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            kill service etcd-4 | (valid services: etcd, etcd-1, etcd-2, etcd-3)
            bridge etcd         | the fault 'bridge' with these links cannot target a supporting process
            disk-full etcd      | cannot target a supporting process. Use 'kill'
            region-loss etcd-1  | Target its region
            """)
    void explainsAFaultThatCannotHitTheProcess(String line, String message) {
        assertThatThrownBy(() -> fault(line, "patroni")).hasMessageContaining(message);
    }

    @Test
    void everySystemOfTheRunMustHaveTheProcess() {
        assertThatThrownBy(() -> fault("kill etcd", "patroni", "openbao")).hasMessageContaining("not every system");
    }

    @Test
    void anOperatorStepNeedsANode() {
        assertThatThrownBy(() -> FaultLine.operatorStep(List.of("stop", "etcd"), placement("patroni")))
                .hasMessageContaining("an operator step acts on nodes");
    }
}

package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.runtime.Layout;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.schedule.FaultLine;
import dev.longhaul.chaos.input.schedule.Placement;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ServiceInstance;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

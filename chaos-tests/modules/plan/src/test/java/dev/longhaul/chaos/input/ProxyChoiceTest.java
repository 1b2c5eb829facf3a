package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which proxy a run in containers gets for its faults, and which faults it gets for its proxy. */
class ProxyChoiceTest {
    private static RunConfig run(String properties) {
        Map<String, String> given = new HashMap<>(Map.of("regions", "three-az", "cluster", "containers"));
        for (String property : properties.split(" ")) {
            given.put(property.split("=")[0], property.split("=")[1]);
        }
        return new RunProperties(given).run(7);
    }

    @ParameterizedTest
    @CsvSource({"faults=slow,", "faults=random,", "faults=each,", "faults=bandwidth, LONGHAUL",
            "faults=reset, LONGHAUL",
            "faults=refuse systems=etcd image.toxiproxy=mine, LONGHAUL", "faults=random cluster=auto, LONGHAUL",
            "faults=each proxy=toxiproxy, TOXIPROXY"})
    void onlyARunThatNeedsTheEmbeddedProxyGetsIt(String properties, LinkServer expected) {
        assertThat(run(properties).images().links().orElse(null)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"systems=etcd, PACKETS, true", "'systems=longhaul,etcd cluster=auto', PACKETS, true",
            "systems=etcd faults=each, PACKETS, true", "systems=etcd links=packets, PACKETS, false",
            "links=packets cluster=auto, PACKETS, false", "systems=etcd links=longhaul, LONGHAUL, false",
            "systems=etcd image.toxiproxy=mine, TOXIPROXY, false", "systems=etcd faults=duplicate, PACKETS, false",
            "systems=consul image.toxiproxy=mine, PACKETS, true"})
    void productsPreferPacketsAndOnlyThatDefaultFallsBack(String properties, LinkServer links, boolean mayFallBack) {
        RunConfig run = run(properties);

        assertThat(run.images().links()).contains(links);
        assertThat(run.images().mayFallBack()).isEqualTo(mayFallBack);
        assertThat(run.backend()).isEqualTo("containers");
    }

    @Test
    void theLinksThatTheEngineAllowsBecomePartOfTheCommand() {
        RunConfig settled = run("systems=etcd faults=each").withLinks().apply(LinkServer.PACKETS);
        RunConfig repeated = run("systems=etcd faults=each links=packets");

        assertThat(settled.command()).contains(" -Dlinks=packets ").isEqualTo(repeated.command());
        assertThat(settled.schedules()).isEqualTo(repeated.schedules()).contains(new ScheduleChoice.Named("duplicate"));
    }

    @ParameterizedTest
    @CsvSource({"faults=each, false", "faults=each proxy=longhaul, true", "faults=each systems=etcd, true",
            "faults=each cluster=auto proxy=toxiproxy, false", "faults=each cluster=simulated, true"})
    void eachStandsForTheFaultsOfTheProxy(String properties, boolean withBandwidth) {
        List<ScheduleChoice> schedules = run(properties).schedules();
        assertThat(schedules).contains(new ScheduleChoice.Named("slow"));
        assertThat(schedules.contains(new ScheduleChoice.Named("bandwidth"))).isEqualTo(withBandwidth);
    }

    @Test
    void aScheduleFileCanUseWhatToxiproxyLacks(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("refuse.yaml"),
                "schedule:\n  - {at: 1s, fault: refuse, target: leader, for: 1s}\n");

        assertThat(run("faults=" + file).images().links()).contains(LinkServer.LONGHAUL);
        assertThatThrownBy(() -> run("proxy=toxiproxy faults=" + file)).isInstanceOf(BadChoice.class)
                .hasMessageContaining(
                        "=toxiproxy: this network does not support the fault 'refuse'. Use -Dproxy=longhaul");
    }

    @Test
    void randomSchedulesInContainersStayWithinToxiproxysFaultsOnEveryProxy() {
        Rounds rounds = Plan.of(run("faults=random proxy=longhaul")).cells().get(0).rounds();
        for (int round = 0; round < 100; round++) {
            assertThat(rounds.round(round).get(0).steps()).map(Schedule.Step::fault).map(fault -> fault.kind().text())
                    .doesNotContain("bandwidth", "reset", "refuse");
        }
    }
}

package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.runtime.Layout;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.regions.LinkId;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.Warnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a run makes of the DCS in a user's Patroni file. */
class PatroniDcsTest {
    private static final String THREE_HOSTS = """
            scope: main
            etcd3:
              hosts: [192.0.2.1:2379, 192.0.2.2:2379, 192.0.2.3:2379]
            bootstrap: {dcs: {ttl: 20, loop_wait: 4, retry_timeout: 8}}
            """;
    private static final String PAIR = "nodes: [a, b]\nroundTrips: {a: {b: 1}}";
    private static final String PAIR_AND_SITE = "nodes: [a, b]\nroundTrips: {a: {b: 1, c: 8}, b: {c: 6}}";

    @TempDir
    private Path folder;

    private final List<String> warnings = new ArrayList<>();

    private String topology(String text) throws IOException {
        return Files.writeString(folder.resolve("sites.yaml"),
                "title: T\nsource: assumed\nlocal: {roundTrip: 0.3, source: assumed}\n" + text).toString();
    }

    private RunConfig run(String text, Map<String, String> properties) throws IOException {
        ConfigurationFile file = ConfigurationFile.read(Files.writeString(folder.resolve("patroni.yml"), text));
        Map<String, String> given = new TreeMap<>(properties);
        ConfigurationRun.apply(file, given, line -> {});
        RunProperties ofFile = new RunProperties(given).configuredBy(Optional.of(file));
        RunConfig run = Warnings.collecting(warnings::add, () -> new RunCommand().config(ofFile, 1));
        ConfigurationRun.compare(file, run, line -> {});
        return run;
    }

    private static Layout layout(RunConfig run) {
        SystemChoice system = run.systems().get(0);
        return new Layout(system.place(run.worlds().get(0)), system.described().orElseThrow());
    }

    private static List<String> etcdSites(RunConfig run) {
        return layout(run).instances().stream().filter(one -> one.kind().equals("etcd")).map(ServiceInstance::region)
                .toList();
    }

    @Test
    void twoNodesGetAThirdMemberInTheSpareSiteAtItsRtt() throws IOException {
        RunConfig run = run(THREE_HOSTS, Map.of("regions", topology(PAIR_AND_SITE)));

        assertThat(etcdSites(run)).containsExactly("a", "b", "c");
        assertThat(layout(run).whole().roundTrip(LinkId.nodes(1, 4))).isEqualTo(6_000_000);
        assertThat(warnings).singleElement().asString().endsWith("and a tie-breaker in c.");
        assertThat(run.warnings()).noneMatch(text -> text.contains("DCS host"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes: [a, a, b]", "nodes: [a, a, b, c]\nwitnesses: [c]"})
    void threeHostsInThreeSitesAreOneMemberInEach(String nodes) throws IOException {
        RunConfig run = run(THREE_HOSTS, Map.of("regions", topology(PAIR_AND_SITE.replace("nodes: [a, b]", nodes))));

        assertThat(run.systems().getFirst().place(run.worlds().getFirst()).nodes()).containsExactly("a", "a", "b");
        assertThat(etcdSites(run)).containsExactly("a", "b", "c");
    }

    @Test
    void aSiteWithoutClientsIsPreferredToAnOffice() throws IOException {
        String sites = "nodes: [a, b]\nclients: [office]\n"
                + "roundTrips: {a: {b: 1, c: 1, office: 9}, b: {c: 1, office: 9}}";

        assertThat(etcdSites(run(THREE_HOSTS, Map.of("regions", topology(sites))))).containsExactly("a", "b", "c");
    }

    @ParameterizedTest
    @ValueSource(strings = {PAIR, "nodes: [a, b]\nroundTrips: {a: {b: 1, c: 1, d: 1}, b: {c: 1, d: 1}}"})
    void twoMembersDoNotStandInForThree(String sites) {
        assertThatThrownBy(() -> run(THREE_HOSTS, Map.of("regions", topology(sites)))).hasMessageContainingAll(
                "Your file lists 3 DCS hosts, but etcd of patroni has 2 members", "under 'roundTrips'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"scope: main\netcd3: {hosts: 'x:2379,y:2379'}\nbootstrap: {dcs: {ttl: 30}}",
            "loop_wait: 10"})
    void twoMembersRunWithAWarningIfTheFileHasNoMore(String file) throws IOException {
        RunConfig run = run(file, Map.of("regions", topology(PAIR)));

        assertThat(etcdSites(run)).containsExactly("a", "b");
        assertThat(warnings).singleElement().asString().contains("loses its quorum with a or b");
    }

    @Test
    void anotherSizeAndUseProxiesAreDifferences() throws IOException {
        RunConfig run = run(THREE_HOSTS.replace("3:2379]", "3:2379, d:2379, e:2379]"), Map.of("regions", "three-az"));

        assertThat(run.warnings()).contains(RunEvent.Note.DIFFERENCE
                + "Your file lists 5 DCS hosts, but etcd of patroni has 3 members in three-az.")
                .anyMatch(text -> text.contains("use_proxies"));
        assertThat(run(THREE_HOSTS.replace("  hosts", "  use_proxies: true\n  hosts"), Map.of()).warnings())
                .noneMatch(text -> text.contains("use_proxies"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[a, b, c]", "[1, 2, 3]"})
    void aDescriptorPlacesAMemberWhereFaultsCanReachIt(String regions) throws IOException {
        Path system = Files.writeString(folder.resolve("own.yaml"),
                "like: patroni\ntitle: T\nprocesses: {etcd: {regions: " + regions + "}}");
        Path faults = Files.writeString(folder.resolve("faults.yaml"), """
                schedule:
                  - {at: 1s, fault: region_loss, target: region c, for: 1s}
                  - {at: 3s, fault: partition, between: [a, c], for: 1s}
                """);
        Map<String, String> given = Map.of("systems", system.toString(), "regions", topology(PAIR_AND_SITE), "faults",
                faults.toString(), "suites", "Safety");

        RunConfig run = run(THREE_HOSTS, given);

        assertThat(layout(run).hitBy(new Fault.RegionLoss(new Target.Region("c")), List.of())).containsExactly(4);
        Files.writeString(faults, "schedule: [{at: 1s, fault: kill, target: region c, for: 1s}]");
        assertThatThrownBy(() -> run(THREE_HOSTS, given)).hasMessageContaining("c has only supporting processes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            failsafe_mode: true  |                     | failsafe_mode=1
            failsafe_mode: on    | ttl=60              | failsafe_mode=1 ttl=60+failsafe_mode=1
            failsafe_mode: true  | failsafe_mode=false | failsafe_mode=1 failsafe_mode=0
            ttl: 40              | failsafe_mode=1     | ttl=40 ttl=40+failsafe_mode=1
            """)
    void failsafeModeComesFromTheFileOrTheTimeouts(String line, String timeouts, String labels) throws IOException {
        RunConfig run = run("loop_wait: 10\n" + line, timeouts == null ? Map.of() : Map.of("timeouts", timeouts));

        assertThat(run.systems().get(0).timeouts()).extracting(Timeouts::label).containsExactly(labels.split(" "));
        assertThat(run.warnings()).noneMatch(text -> text.contains("failsafe_mode is"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"patroni", "openbao-patroni-strict"})
    void theNodesGetTheSwitchAsABoolean(String system) {
        Timing timing = SystemFiles.load(system).timing().orElseThrow();

        assertThat(timing.words(timing.ofTerms(system, "failsafe_mode=1"))).isEqualTo("failsafe_mode: true");
        assertThat(timing.words(timing.ofTerms(system, "failsafe_mode=0"))).isEqualTo("failsafe_mode: false");
        assertThatThrownBy(() -> timing.ofTerms(system, "failsafe_mode=2")).hasMessageContaining("is a switch");
    }
}

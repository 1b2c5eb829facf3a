package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.downtime.Timelines;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Faults of Patroni's etcd alone, on the real product. */
@Timeout(1500)
class DcsOutageAcceptance {
    private static final long SECOND = 1_000_000_000;

    @TempDir
    private Path folder;

    /** Returns whether a write probe failed after each fault, and before the next one. */
    private static List<Boolean> stoppedWrites(Run run, TrialRecord trial) {
        List<Long> begins = Stream.concat(run.faults().stream()
                .filter(fault -> fault.trial().equals(trial.trial()) && !fault.services().isEmpty()).map(FaultRecord::t)
                .sorted(),
                Stream.of(trial.phases().to())).toList();
        List<Outage> outages = Timelines.of(run).of(trial.cell()).stream().flatMap(line -> line.outages().stream())
                .filter(outage -> outage.writes() && outage.span().length() > 2 * SECOND).toList();
        return IntStream.range(1, begins.size()).mapToObj(next -> outages.stream()
                .anyMatch(outage -> new Span(begins.get(next - 1), begins.get(next)).contains(outage.span().from())))
                .toList();
    }

    @Test
    void failsafeModeKeepsThePrimaryWhileAllNodesAnswer() throws IOException {
        Containers.system("patroni");
        Run run = PlayedScenario.played("dcs-outage", folder, Map.of()).run();

        Map<Boolean, List<Boolean>> byFailsafe = run.trials().stream().filter(TrialRecord::valid).collect(Collectors
                .toMap(trial -> trial.cell().timeouts().terms().endsWith("=1"), trial -> stoppedWrites(run, trial)));

        assertThat(byFailsafe).isEqualTo(
                Map.of(false, List.of(false, true, true, true), true, List.of(false, false, false, true)));
    }

    @Test
    void aPairFailsOverWithItsTieBreakerAndSurvivesItsLoss() throws IOException {
        Containers.system("patroni");
        Files.writeString(folder.resolve("sites.yaml"), """
                title: Two database hosts, and a third that runs only etcd
                nodes: [a, b]
                source: assumed
                roundTrips: {a: {b: 1, c: 1}, b: {c: 1}}
                local: {roundTrip: 0.3, source: assumed}
                """);
        Path scenario = Files.writeString(folder.resolve("pair.yaml"), """
                world: sites.yaml
                system: patroni
                timeouts: ttl=20+loop_wait=4+retry_timeout=8
                workload: {puts: 0.5, rate: 2, timeout: 5s}
                schedule:
                  - {at: 3s, fault: region_loss, target: region c, for: 5s}
                  - {at: 20s, fault: restart, target: service etcd-3}
                  - {at: 35s, fault: partition, target: leader, for: 45s}
                """);

        Run run = new Experiment(new RunProperties(Map.of()).scenario(scenario, 1), System.out)
                .run(folder.resolve("runs"))
                .analysis().run();

        List<FaultRecord> faults = run.faults().stream().sorted(Comparator.comparingLong(FaultRecord::t)).limit(3)
                .toList();
        assertThat(faults.subList(0, 2)).allSatisfy(fault -> {
            assertThat(fault.services()).containsExactly("etcd-3");
            assertThat(fault.healed()).isPositive();
        });
        FaultRecord partition = faults.get(2);
        assertThat(run.probes()).as("the standby takes writes during the partition")
                .anyMatch(probe -> probe.kind() == Probe.Kind.WRITE
                        && probe.result() == Probe.Result.OK && partition.activeAt(probe.end())
                        && !partition.nodes().contains(probe.node()));
    }
}

package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Altered;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order in which faults hit the services of a Helm chart, tested on simulated built-in nodes. */
class LeaderFirstTest implements Altered {
    private static final String MANIFESTS = """
            apiVersion: v1
            kind: Service
            metadata: {name: store}
            spec: {ports: [{port: 8080}]}
            """;
    private static final String DESCRIPTOR = """
            kubernetes: {manifests: store.yaml}
            regions: {us-east-1: [worker-1], eu-west-1: [worker-2], ap-northeast-1: [worker-3]}
            failover: 5 s
            clients: {connect: "store:8080"}
            write: {ask: "PUT /secrets/${key}", body: "${value}"}
            read: {ask: "GET /secrets/${key}"}
            """;

    private final List<Integer> targets = new ArrayList<>();
    private final List<Boolean> onLeader = new ArrayList<>();
    private boolean spoilsFirst;
    private boolean decision;

    @TempDir
    private Path directory;

    @Override
    public Effect apply(Cluster cluster, Fault fault) {
        int leader = cluster.view().leader();
        Effect effect = cluster.apply(fault);
        targets.add(effect.nodes().get(0));
        onLeader.add(effect.nodes().contains(leader));
        return spoilsFirst && targets.size() == 1
                ? Effect.none(fault, cluster.heal(effect).nodes(), cluster.now(), Reason.own("not confirmed"))
                : effect;
    }

    private void run(String faults, int trials, int seed) throws Exception {
        Files.writeString(directory.resolve("store.yaml"), MANIFESTS);
        Path file = Files.writeString(directory.resolve("longhaul.yaml"), DESCRIPTOR);
        Timeouts timeouts = new Timeouts(800_000_000, 1_200_000_000, 400_000_000);
        new ScheduledRun(Map.of("cluster", "containers", "systems", file.toString(), "privileged", "on", "regions",
                "us-eu-ap", "suites", "TimeToLeader", "faults", faults, "trials", "" + trials, "seed", "" + seed,
                "watch", "0s")).asDecision(decision).withoutImages().withFaults(this)
                .withCells(cell -> new CellPlan(new Cell(cell.cell().world(), cell.cell().system(), timeouts, "all"),
                        cell.system(), cell.trials(), cell.rounds(), true, cell.workload(), cell.never(),
                        cell.settings()))
                .run(directory);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theOnlyTrialOfEachFaultHitsTheLeader(int seed) throws Exception {
        run("kill,cut-off,region", 1, seed);

        assertThat(onLeader).containsExactly(true, true, true);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theLeaderGoesFirstAndEveryServiceFailsOnce(int seed) throws Exception {
        run("kill", 3, seed);

        assertThat(onLeader).startsWith(true);
        assertThat(targets).containsExactlyInAnyOrder(0, 1, 2);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aDecisionRunThatCannotHitEveryServiceAlwaysHitsTheLeader(int seed) throws Exception {
        decision = true;

        run("kill,region", 2, seed);
        assertThat(onLeader).containsExactly(true, true, true, true);

        targets.clear();
        run("kill", 3, seed);
        assertThat(targets).containsExactlyInAnyOrder(0, 1, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aDiscardedFaultOnTheLeaderIsRepeatedOnTheLeaderAndOnItsService(int seed) throws Exception {
        spoilsFirst = true;

        run("kill", 1, seed);

        assertThat(onLeader).hasSize(3).startsWith(true, true);
        assertThat(targets.get(2)).isEqualTo(targets.get(0));
    }
}

package dev.longhaul.chaos.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.ComposeCli;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.plan.Steps;
import dev.longhaul.chaos.scheduler.Estimate;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.text.CoverageText;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.record.TrialKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults that plans give to Compose projects and descriptors. No container starts. */
class FaultPlanTest {
    private static final String BARBICAN = "systems=compose/barbican/longhaul.yaml";

    private static RunProperties properties(String... assignments) {
        Map<String, String> all = new HashMap<>(Map.of("regions", "us-eu-ap"));
        Stream.of(assignments).forEach(one -> all.put(one.split("=")[0], one.split("=")[1]));
        if (all.getOrDefault("systems", "").startsWith("compose/")) {
            try {
                ComposeCli.find();
            } catch (EngineException missing) {
                Assumptions.abort(missing.getMessage());
            }
        }
        return new RunProperties(all);
    }

    private static Plan decision(String... assignments) {
        return Plan.of(properties(assignments).decision(1));
    }

    private static List<Step> steps(Plan plan) {
        Plan.WorldPlan world = plan.worlds().getFirst();
        return new Steps(world.cells().getFirst(), world.world()).all();
    }

    /** Lists the planned faults other than a descriptor's failovers, in their order. */
    private static List<String> faults(Plan plan) {
        Plan.WorldPlan world = plan.worlds().getFirst();
        Trials trials = world.cells().getFirst().in(world.world());
        return steps(plan).stream()
                .filter(step -> step.is(TrialType.Stage.ROLE_FAULT)
                        || step.isFault() && trials.traits().faultsServices())
                .map(step -> new FaultPlan(trials).target(step.kind(), step.index()))
                .map(fault -> ServiceText.kind(fault.kind()) + " " + CoverageText.target(fault)).toList();
    }

    @Test
    void aProjectGetsEachRoleOnceAndItsUnreplicatedServicesEarly() {
        List<String> faults = faults(decision(BARBICAN));

        assertThat(faults).hasSize(21).doesNotHaveDuplicates()
                .as("only barbican1 creates the schema")
                .startsWith("loss us-east-1", "partition the link us-east-1–eu-west-1",
                        "partition the link us-east-1–ap-northeast-1", "kill the leader", "partition the leader",
                        "kill barbican1", "partition barbican1")
                .contains("loss eu-west-1", "partition eu-west-1", "kill one of barbican2/barbican3",
                        "partition one of etcd1/etcd2/etcd3", "kill one of haproxy1/haproxy2/haproxy3")
                .endsWith("kill a follower", "partition a follower",
                        "partition the link eu-west-1–ap-northeast-1");
    }

    @Test
    void aProjectWithoutALeaderRequestGetsEachService() {
        assertThat(faults(decision("systems=compose/valkey/longhaul.yaml"))).hasSize(21).contains("kill valkey1",
                "kill valkey2", "kill valkey3", "partition the link eu-west-1–ap-northeast-1");
    }

    @Test
    void aSingleRegionCannotStandForItsServices() {
        assertThat(faults(decision(BARBICAN, "regions=single-zone"))).hasSize(24).contains("kill etcd2");
    }

    @Test
    void aProjectsFaultsAreDividedAmongTheClusters() {
        Estimate four = Estimate.of(decision(BARBICAN, "concurrency=4"));

        assertThat(four.clusters()).isEqualTo(4);
        assertThat(four.whole()).isLessThan(Estimate.of(decision(BARBICAN)).whole() * 4 / 5);
        assertThat(Estimate.of(decision(BARBICAN)).clusters()).isEqualTo(2);
    }

    @Test
    void theShardsTogetherHaveEveryFaultAndTheLossOfTheLeadersRegion() {
        assertThat(Stream.of("shard=1/2", "shard=2/2").flatMap(shard -> faults(decision(BARBICAN, shard)).stream()))
                .hasSize(22).containsAll(faults(decision(BARBICAN))).contains("loss the leader");
    }

    @Test
    void aDescriptorGetsWhatItsFailoversLeaveOut() {
        assertThat(faults(decision("systems=etcd"))).containsExactly("partition the link us-east-1–eu-west-1",
                "partition the link us-east-1–ap-northeast-1", "partition the link eu-west-1–ap-northeast-1",
                "kill a follower", "partition a follower");
        assertThat(faults(Plan.of(properties("systems=etcd").run(1)))).hasSize(8).contains("loss us-east-1",
                "loss eu-west-1", "loss ap-northeast-1");
        assertThat(faults(decision("systems=galera"))).hasSize(3).allMatch(fault -> fault.contains("the link"));
        assertThat(faults(decision("systems=openbao-patroni-strict"))).hasSize(17).doesNotContain("loss us-east-1")
                .contains("kill patroni-1", "partition one of patroni-2/patroni-3", "loss eu-west-1",
                        "partition ap-northeast-1", "kill one of etcd-1/etcd-2/etcd-3");
    }

    @Test
    void allLinksAreCutWithTheLeaderInOneSite() {
        assertThat(steps(decision("systems=etcd")))
                .filteredOn(step -> step.is(TrialType.Stage.ROLE_FAULT)).map(Step::region)
                .containsExactly("us-east-1", "us-east-1", "us-east-1", "", "");
    }

    @Test
    void withMoreThanThreeSitesTheLeadersLinksAndOneOtherAreCut() {
        List<String> sites = World.load("global-5").sites();

        assertThat(faults(decision("systems=etcd", "regions=global-5"))).filteredOn(one -> one.contains("the link"))
                .hasSize(5).doesNotHaveDuplicates().filteredOn(link -> !link.contains(sites.getFirst()))
                .containsExactly("partition the link " + sites.get(1) + "–" + sites.get(2));
    }

    @Test
    void theLinkBetweenTwoSitesOfServersIsCutIfClientsAreInAThird() {
        assertThat(faults(decision("deployments=far-replica")))
                .contains("partition the link us-east-1–eu-west-1", "partition the link eu-west-1–ap-northeast-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"trials=5", "faults=kill,cut-off", "suites=WriteLatency"})
    void aNarrowedRunGetsNoRoleFaults(String narrowing) {
        assertThat(decision("systems=etcd", narrowing).cells()).map(CellPlan::trials)
                .noneMatch(trials -> trials.containsKey(TrialKind.ROLE_FAULT));
    }
}

package dev.longhaul.chaos.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Rank;
import dev.longhaul.chaos.plan.Rank.Tier;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.scheduler.Result.Fact;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which trials stay wanted after each kind of result. */
class AgendaTest {
    private static Agenda agenda(String... assignments) {
        Plan.WorldPlan world = Bench.decision(assignments).worlds().getFirst();
        return Agenda.of(world.cells().getFirst(), world.world());
    }

    private static Step first(Agenda agenda, Rank rank, TrialKind kind) {
        return agenda.wanted().stream().filter(step -> step.rank().equals(rank) && step.kind() == kind).findFirst()
                .orElseThrow();
    }

    private static Result.Trial discarded(Step step, Fact... facts) {
        return new Result.Trial(step, TrialCause.CROWDED, Outcome.OK, Set.of(facts));
    }

    private static List<Step> repeats(Agenda agenda) {
        return agenda.wanted().stream().filter(step -> step.attempt() > 0).toList();
    }

    @Test
    void aResultGivesANewAgendaAndLeavesTheOldOne() {
        Agenda before = agenda("systems=etcd");
        Step loss = first(before, Rank.SITE_LOSS, TrialKind.REGION_LOSS);

        assertThat(before.after(Result.Trial.valid(loss)).wanted()).doesNotContain(loss)
                .hasSize(before.wanted().size() - 1);
        assertThat(before.wanted()).contains(loss);
    }

    @Test
    void aDiscardedTrialKeepsItsRankUnlessItStillCoversItsFault() {
        Agenda agenda = agenda("systems=etcd");
        Step loss = first(agenda, Rank.SITE_LOSS, TrialKind.REGION_LOSS);

        assertThat(repeats(agenda.after(discarded(loss)))).containsExactly(loss.repeated(false));
        assertThat(repeats(agenda.after(discarded(loss, Fact.COVERS_FAULT)))).map(Step::rank)
                .containsExactly(Rank.DETAIL);
    }

    @Test
    void aSecondDiscardGetsAThirdTrialOnlyIfOtherClustersWorked() {
        Agenda planned = agenda("systems=etcd");
        Agenda once = planned.after(discarded(first(planned, Rank.SITE_LOSS, TrialKind.REGION_LOSS)));
        Step second = repeats(once).getFirst();
        Agenda twice = once.after(discarded(second, Fact.SHARED_HOST));

        assertThat(repeats(once.after(discarded(second)))).isEmpty();
        assertThat(repeats(twice)).singleElement().matches(Step::alone);
        assertThat(repeats(twice.after(discarded(repeats(twice).getFirst(), Fact.SHARED_HOST)))).isEmpty();
    }

    @Test
    void anyLeaderGivesTheFirstKillButOnlyTheWorstSiteTheFirstLoss() {
        Agenda agenda = agenda("systems=etcd");

        assertThat(agenda.alternatives(first(agenda, Rank.SITE_LOSS, TrialKind.REGION_LOSS))).map(Step::region)
                .containsExactly("us-east-1");
        assertThat(agenda.alternatives(first(agenda, Rank.SCREENING, TrialKind.KILL)))
                .filteredOn(step -> step.kind() == TrialKind.KILL).hasSize(6);
    }

    /** Whatever a cluster prefers, the trials before the verdict hit each site with each fault that needs it. */
    @Test
    void aShuffledOrderRunsTheSameRequiredFaultsBeforeTheVerdict() {
        Set<List<String>> covered = new HashSet<>();
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            Agenda agenda = agenda("systems=etcd", "seed=" + seed);
            List<String> faults = new ArrayList<>();
            while (!agenda.wanted().getFirst().rank().isAfter(Tier.REQUIRED)) {
                Step urgent = agenda.wanted().getFirst();
                List<Step> choices = agenda.alternatives(urgent);
                Step taken = choices.get(random.nextInt(choices.size()));
                if (!taken.rank().equals(urgent.rank())) {
                    agenda = agenda.after(new Result.Exchanged(urgent, taken));
                }
                agenda = agenda.after(Result.Trial.valid(taken.withRank(urgent.rank())));
                boolean anySite = taken.kind() == TrialKind.KILL || taken.is(Stage.WRITE_LATENCY);
                faults.add(taken.kind() + " "
                        + (anySite ? "" : taken.is(Stage.FAILOVER) ? taken.region() : taken.index()));
            }
            covered.add(faults.stream().sorted().toList());
        }

        assertThat(covered).hasSize(1);
        assertThat(covered.iterator().next()).contains("CUT_OFF ap-northeast-1", "REGION_LOSS eu-west-1",
                "ROLE_FAULT 4");
    }
}

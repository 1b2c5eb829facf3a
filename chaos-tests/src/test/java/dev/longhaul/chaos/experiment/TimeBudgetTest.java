package dev.longhaul.chaos.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.experiment.TimeBudget.Claim;
import dev.longhaul.chaos.experiment.TimeBudget.Demand;
import dev.longhaul.chaos.experiment.TimeBudget.Load;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeBudgetTest {
    private static final Demand SMALL = new Demand(10, 100);
    private static final Demand LARGE = new Demand(10, 300);
    private static final Claim CLAIM = new Claim(0, SMALL);

    private final TimeBudget budget = new TimeBudget(220, 250);

    private Allowance allowance(int clusters, long now, long remaining, Demand... unstarted) {
        return budget.allowance(CLAIM, new Load(clusters, List.of(CLAIM), List.of(unstarted), remaining), now);
    }

    @Test
    void eachConfigurationGetsItsRequiredTimeAndAnEqualFractionOfTheRest() {
        assertThat(allowance(1, 0, 420, LARGE).shareEnd()).isEqualTo(10 + 50);
        assertThat(allowance(1, 40, 380, LARGE).shareEnd()).as("later, too").isEqualTo(10 + 50);
    }

    @Test
    void sharesGrowWithTheNumberOfClusters() {
        assertThat(allowance(2, 0, 420, LARGE).shareEnd()).isEqualTo(10 + 105);
    }

    @Test
    void aClusterKeepsTheRestOfTheTimeIfNoConfigurationWaitsToStart() {
        assertThat(allowance(1, 100, 420).shareEnd()).isEqualTo(220);
    }

    @Test
    void extraTrialsGetOnlyTimeThatNoRegularTrialNeeds() {
        assertThat(allowance(1, 0, 420, LARGE).fits(Allowance.Priority.EXTRA, 1)).isFalse();
        assertThat(allowance(2, 0, 420, LARGE).spareEnd()).isEqualTo(20);
    }
}

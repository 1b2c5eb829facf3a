package dev.longhaul.chaos.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.results.record.Cell;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BudgetTest {
    private static final long MINUTE = 60_000_000_000L;

    @Test
    void everyProductNeedsTimeForItsRequiredFaults() {
        Plan plan = Plan
                .unlimited(new RunProperties(Map.of("systems", "compose/patroni/longhaul.yaml,openbao")).decision(1));
        assertThat(Budget.withoutVerdict(plan, 18 * MINUTE, 1)).extracting(Cell::system)
                .containsExactly("patroni-haproxy", "openbao");
        assertThat(Budget.withoutVerdict(plan, plan.length() - 1, 1)).extracting(Cell::system)
                .containsExactly("patroni-haproxy");
        assertThat(Budget.withoutVerdict(plan, plan.length(), 1)).isEmpty();
    }
}

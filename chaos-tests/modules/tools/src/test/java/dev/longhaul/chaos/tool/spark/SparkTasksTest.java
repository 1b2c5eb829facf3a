package dev.longhaul.chaos.tool.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SparkTasksTest {
    private static final String EXCLUDE = "spark.excludeOnFailure.enabled";

    private static Map<String, String> configured(String key, String value) {
        return SparkTasks.settings(Map.of(key, value), Map.of(EXCLUDE, "true"));
    }

    @Test
    void aSiteCannotTurnOnSpeculation() {
        assertThat(configured("spark.speculation", "true").get("spark.speculation")).isEqualTo("false");
    }

    @Test
    void exclusionIsOnlyOnWhereSparkAcceptsIt() {
        assertThat(configured("spark.task.maxFailures", "2")).doesNotContainKey(EXCLUDE);
        assertThat(configured("spark.task.maxFailures", "3").get(EXCLUDE)).isEqualTo("true");
    }
}

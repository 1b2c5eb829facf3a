package dev.longhaul.chaos.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RedactionTest {
    @Test
    void theStartOfOneSecretDoesNotUncoverTheEndOfAnother() {
        assertThat(new Redaction(List.of("app:example-one", "example-two")).apply("as app:example-two."))
                .isEqualTo("as (secret).");
    }
}

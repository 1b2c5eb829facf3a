package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class PropertyOptionsTest {
    @Test
    void theCommandThatRepeatsARunNeedsNoCheckout() {
        PropertyOptions options = new PropertyOptions();
        options.given.put("regions", "three-az");

        assertThat(options.parsed().run(7).command()).isEqualTo("longhaul run -Dregions=three-az -Dseed=7");
        assertThat(options.parsed().decision(7).command()).startsWith("longhaul decision -D");
        assertThat(options.parsed().chaos(7).command()).startsWith("longhaul chaos -D");
        assertThat(options.run(Map.of(), Map.of(), 7).command()).startsWith("longhaul run -D");
    }
}

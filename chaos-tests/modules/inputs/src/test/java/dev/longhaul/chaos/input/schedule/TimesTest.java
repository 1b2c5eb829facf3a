package dev.longhaul.chaos.input.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Longhaul never writes a time that it would refuse as ambiguous. */
class TimesTest {
    @ParameterizedTest
    @ValueSource(longs = {12_345_000, 1_000_000, 125_000, 2_500_000_000L})
    void aWrittenTimeIsReadBack(long nanos) {
        Fields fields = Fields.of("f", "", Yaml.parse("f", "at: " + Times.text(nanos)), List.of());

        assertThat(fields.duration("at", 0, Long.MAX_VALUE)).isEqualTo(nanos);
    }
}

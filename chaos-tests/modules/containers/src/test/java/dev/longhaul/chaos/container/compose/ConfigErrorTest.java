package dev.longhaul.chaos.container.compose;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Errors that the installed Compose may not produce. */
class ConfigErrorTest {
    @Test
    void anUnknownErrorIsNotQuoted() {
        assertThat(ConfigError.explain("a future check dislikes plum")).startsWith("the project is invalid. Run");
    }

    @Test
    void aValueOfSeveralLinesCannotPoseAsAnError() {
        assertThat(ConfigError.explain("a future check dislikes a\nservices.plum must be a string"))
                .doesNotContain("plum");
    }

    @Test
    void warningsAreDropped() {
        assertThat(ConfigError.explain("level=warning msg=\"The plum variable is not set.\"\nempty compose file"))
                .startsWith("the file is empty").doesNotContain("plum");
    }
}

package dev.longhaul.chaos.tool.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RegionAccessTest {
    private final RegionAccess access = new RegionAccess(Map.of("eu", List.of("--network=pod")),
            Map.of("lb", "haproxy:3"), "db:1", "unix:///engine");

    @Test
    void secretsAreOnlyInTheEnvironment() {
        Reply reply = access.reply("eu", "", Map.of("db-1.token", "s3cret", "binary", "a\0b"));

        assertThat(reply.options()).containsExactly("--network=pod", "--env=LONGHAUL_SECRET_DB_1_TOKEN", "db:1");
        assertThat(reply.environment())
                .isEqualTo(Map.of("LONGHAUL_SECRET_DB_1_TOKEN", "s3cret", "DOCKER_HOST", "unix:///engine"));
        assertThat(reply.toString()).doesNotContain("s3cret");
    }

    @Test
    void anImageIsAServiceOrAnImageName() {
        assertThat(access.reply("eu", "lb", Map.of()).options()).endsWith("haproxy:3");
        assertThat(access.reply("eu", "me/app:2", Map.of()).options()).endsWith("me/app:2");
        assertThatIllegalArgumentException().isThrownBy(() -> access.reply("eu", "--rm", Map.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> access.reply("us", "", Map.of()))
                .withMessageContaining("valid regions: eu");
    }
}

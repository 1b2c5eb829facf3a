package dev.longhaul.chaos.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.HostConfig;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskInjectorTest {
    @ParameterizedTest
    @CsvSource({", , false", "false, label=disable, false", "false, apparmor=docker-default, false", "true, , true",
            "false, apparmor=unconfined, true", "false, apparmor:my-profile, true"})
    void theInjectorLeavesAppArmorOnlyForANodeWithAnotherProfile(Boolean privileged, String option,
            boolean unconfined) {
        List<String> options = DiskInjector.securityOptions(List.of("no-new-privileges"),
                new HostConfig().withPrivileged(privileged).withSecurityOpts(option == null ? null : List.of(option)));

        assertThat(options).contains("no-new-privileges");
        assertThat(options.contains("apparmor=unconfined")).isEqualTo(unconfined);
    }
}

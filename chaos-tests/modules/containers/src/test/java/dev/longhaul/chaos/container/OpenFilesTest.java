package dev.longhaul.chaos.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenFilesTest {
    @ParameterizedTest
    @CsvSource({"1073741816 1073741816, 1048576, 1048576", "1024 1073741816, 1024, 1048576",
            "1024 524288, 1024, 524288", "4096 4096, 4096, 4096", "unlimited unlimited, 1048576, 1048576"})
    void theEnginesDefaultIsLoweredButNeverRaised(String defaults, long soft, long hard) {
        assertThat(OpenFiles.choose(defaults + "\n", "Docker 28.5.2")).contains(new OpenFiles(soft, hard));
    }

    @Test
    void podmanKeepsItsDefaultsUnlessTheyAreTooHigh() {
        assertThat(OpenFiles.choose("1048576 1048576", "Podman 4.3.1")).isEmpty();
        assertThat(OpenFiles.choose("1024 1048577", "Podman 4.3.1")).contains(new OpenFiles(1024, 1_048_576));
    }

    @Test
    void otherOutputIsNoLimit() {
        assertThatThrownBy(() -> OpenFiles.choose("sh: ulimit: not found\n", "Docker 28.5.2"))
                .hasMessageContaining("not found");
    }

    @Test
    void noClassCreatesContainersWithoutTheLimit() throws IOException {
        assertThat(containing("modules/containers/src/main/java", "createContainerCmd\\(|new GenericContainer"))
                .extracting(file -> file.getFileName().toString())
                .containsExactlyInAnyOrder("Engine.java", "OpenFiles.java", "UnreapedContainer.java");
    }

    @Test
    void everyHaproxyConfigurationLimitsItsConnections() throws IOException {
        for (String folder : List.of("systems", "compose")) {
            assertThat(containing(folder, "(?m)^ *option httpchk")).isNotEmpty()
                    .isSubsetOf(containing(folder, "(?m)^ *maxconn \\d+$"));
        }
    }

    private static List<Path> containing(String folder, String regex) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of(folder))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Pattern.compile(regex).matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).find()) {
                    found.add(file);
                }
            }
        }
        return found;
    }
}

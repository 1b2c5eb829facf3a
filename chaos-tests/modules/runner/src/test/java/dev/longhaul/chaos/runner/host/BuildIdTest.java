package dev.longhaul.chaos.runner.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BuildIdTest {
    @TempDir
    private Path folder;

    private String id(String checkout, String... files) throws Exception {
        for (String file : Stream.concat(Stream.of("pom.xml", "chaos-tests/modules/clients/src/main/java/A.java",
                "results/modules/record/pom.xml"),
                Stream.of(files)).toList()) {
            Path path = folder.resolve(checkout).resolve(file);
            Files.createDirectories(path.getParent());
            Files.writeString(path, "text", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        return BuildId.of(folder.resolve(checkout));
    }

    @ParameterizedTest
    @ValueSource(strings = {"README.md", ".git/HEAD", "node/src/test/java/B.java", "node/target/B.class",
            "results/runs/1/run.json", "node/src/main/.DS_Store", "node/src/main/B.java~"})
    void neitherThePlaceNorOtherFilesMatter(String file) throws Exception {
        assertThat(id("other", file)).isEqualTo(id("plain")).matches("[0-9a-f]{12}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pom.xml", "chaos-tests/modules/clients/src/main/java/A.java",
            "results/modules/pages/src/main/B.java",
            "chaos-tests/systems/etcd.yaml", "regions/profiles/us.yaml"})
    void everyPackagedSourceMatters(String file) throws Exception {
        assertThat(id("other", file)).isNotEqualTo(id("plain"));
    }
}

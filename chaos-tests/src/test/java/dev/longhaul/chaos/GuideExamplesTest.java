package dev.longhaul.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.DocumentedFile;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.product.cluster.InstallationFile;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.tool.sweep.SweepPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Longhaul accepts the YAML files that the guides tell users to save. The files are only parsed, never run. */
class GuideExamplesTest {
    @TempDir
    private Path directory;

    @Test
    void theSweepIsValid() throws IOException {
        assertThat(SweepPlan.read(example("guides/simulate.md", 1)).title()).startsWith("Election timeouts");
    }

    @Test
    void theDeploymentIsValid() throws IOException {
        Map<String, String> properties = Map.of("regions", "us-eu-ap", "options",
                "stretched," + example("guides/compare-systems.md", 1));

        assertThat(new RunProperties(properties).decision(1).systems()).hasSize(2);
    }

    @Test
    void theDocumentedProductIsValid() throws IOException {
        assertThat(DocumentedFile.read(example("guides/compare-systems.md", 2))).hasSize(1);
    }

    @Test
    void theExistingClusterIsValid() throws IOException {
        Path file = example("guides/existing-cluster.md", 1);

        assertThat(InstallationFile.read(file, variable -> Optional.of("a token")).installation().nodes()).hasSize(3);
    }

    @Test
    void theExtendedDescriptorsAreValid() throws IOException {
        assertThat(SystemFiles.load(example("guides/existing-cluster.md", 2).toString()).title()).contains("Patroni");
        assertThat(SystemFiles.load(example("reference/descriptor.md", 1).toString()).title()).contains("OpenBao");
    }

    /** Saves a YAML block of a page. Blocks are numbered from 1. */
    private Path example(String page, int number) throws IOException {
        String block = Files.readString(Path.of("../docs", page)).split("```yaml\n")[number].split("```")[0];
        return Files.writeString(directory.resolve("example.yaml"), block.stripTrailing().stripIndent() + "\n");
    }
}

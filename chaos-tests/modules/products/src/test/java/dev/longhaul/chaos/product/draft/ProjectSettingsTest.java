package dev.longhaul.chaos.product.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectSettingsTest {
    @TempDir
    private Path folder;

    private ConfigurationFile read(String model) throws IOException {
        return ProjectSettings.read(List.of(Files.writeString(folder.resolve("compose.yaml"), model)),
                Drafts.project(Drafts.parse(model)));
    }

    @Test
    void theShortestTimeoutsOfTheServicesCount() throws IOException {
        ConfigurationFile file = read("""
                services:
                  etcd1: {image: 'etcd:v3.4.15', command: [etcd, --election-timeout=3000], environment: {A: hunter2}}
                  etcd2: {image: 'etcd:v3.4.15', command: [etcd, --election-timeout=2000]}
                  etcd3: {image: 'etcd:v3.4.15', command: [etcd, --election-timeout=3000]}
                """);

        assertThat(file.reading().values()).containsEntry("election-timeout", 2000L);
        assertThat(file.reading().others().members()).contains(3);
        assertThat(file.reading().others().version()).contains("3.4.15");
        assertThat(file.settings() + " " + file.warnings()).doesNotContain("hunter2")
                .contains("compose.yaml, service etcd2: --election-timeout=2000", "have different timeouts");
    }

    @Test
    void aMountedFileIsTheProductsOwn() throws IOException {
        Path hcl = Files.writeString(folder.resolve("vault.hcl"), "storage \"raft\" {\n  path = \"/data\"\n}\n");
        ConfigurationFile file = read("""
                services:
                  vault: {image: 'hashicorp/vault:1.19.0', scale: 3, command: [server],
                          volumes: [{type: bind, source: '%s', target: /vault/config/vault.hcl}]}
                  db: {image: 'postgres:16'}
                """.formatted(hcl));

        assertThat(file.settings().get(0)).isEqualTo("performance_multiplier is not set, so it is 5");
        assertThat(file.warnings()).isEmpty();
    }

    @Test
    void aProjectWithoutAKnownClusterIsAnError() {
        assertThatThrownBy(() -> read("services: {db: {image: 'postgres:16'}, web: {image: nginx}}"))
                .hasMessageContaining("found no settings that it can read");
    }
}

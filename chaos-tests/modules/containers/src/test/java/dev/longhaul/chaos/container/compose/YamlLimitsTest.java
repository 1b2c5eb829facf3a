package dev.longhaul.chaos.container.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.kubernetes.Release;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlLimitsTest {

    @TempDir
    Path folder;

    private static Release release(List<Path> values, List<Path> manifests) {
        return new Release("a", "default", Optional.empty(), Optional.empty(), values, manifests);
    }

    private static void assertRefused(Path file, String message) {
        List.<Runnable>of(release(List.of(), List.of(file))::render, release(List.of(file), List.of())::render,
                () -> ComposeProject.load(new ComposeProject.Source(List.of(file), Map.of(), List.of())))
                .forEach(reader -> assertThatThrownBy(reader::run).isInstanceOf(EngineException.class)
                        .hasMessageContaining(file + message));
    }

    @ParameterizedTest
    @ValueSource(strings = {"&a {x: *a}", "&a [[*a]]", "&a {<<: *a}", "&a {? *a : x}"})
    void anAliasInsideItsAnchorIsRefused(String value) throws IOException {
        assertRefused(Files.writeString(folder.resolve("a.yaml"), "kind: ConfigMap\ndata: " + value),
                ":2: this anchor contains an alias of itself");
    }

    @Test
    void nestedAliasesAreRefused() throws IOException {
        StringBuilder text = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x]\n");
        for (int level = 1; level <= 12; level++) {
            text.append("a%d: &a%1$d [*a%d, *a%2$d, *a%2$d, *a%2$d]\n".formatted(level, level - 1));
        }
        assertRefused(Files.writeString(folder.resolve("a.yaml"), text), ":8: aliases of this anchor expand");
    }

    @Test
    void aHugeFileIsRefused() throws IOException {
        Path file = folder.resolve("a.yaml");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(150 << 20);
        }
        assertRefused(file, " is larger than the limit of 32 MiB");
    }

    /** Windows PowerShell saves redirected output in UTF-16, with a byte-order mark and CRLF. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void manifestsAreReadInTheEncodingOfTheirByteOrderMark(String charset) throws IOException {
        String manifests = """
                \uFEFFapiVersion: v1
                kind: Service
                metadata: {name: bao}
                spec: {selector: {app: bao}, ports: [{port: 8200}]}
                ---
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: bao}
                spec:
                  replicas: 3
                  serviceName: bao
                  template:
                    metadata: {labels: {app: bao}}
                    spec:
                      containers: [{name: bao, image: "openbao/openbao:2.4.0"}]
                """;
        Path file = Files.write(folder.resolve("rendered.yaml"), manifests.replace("\n", "\r\n").getBytes(charset));
        assertThat(release(List.of(), List.of(file)).render().images()).containsExactly("openbao/openbao:2.4.0");
    }

    @Test
    void anUndecodableFileIsRefusedWithItsLineAndTheCause() throws IOException {
        assertRefused(Files.write(folder.resolve("a.yaml"), "a: b\nc: Z\u00fcrich\n".getBytes("windows-1252")),
                ":2: invalid UTF-8 text. The file may use another encoding");
    }

    @Test
    void ordinaryAliasesAndMergesExpand() throws IOException {
        Path file = Files.writeString(folder.resolve("a.yaml"), """
                apiVersion: v1
                kind: Pod
                metadata: {name: a, labels: &labels {a: b}}
                x: [&base {image: "example/app:1"}, %s]
                spec: {containers: [{<<: *base, name: app}]}
                """.formatted("*labels, ".repeat(100)));
        assertThat(release(List.of(), List.of(file)).render().images()).containsExactly("example/app:1");
    }
}

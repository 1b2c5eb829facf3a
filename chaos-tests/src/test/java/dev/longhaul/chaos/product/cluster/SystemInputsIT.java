package dev.longhaul.chaos.product.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cli.Main;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.container.compose.Digest;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Digests of real projects, as Compose and Helm read them. No container starts. */
@Tag("long")
@Tag("parallel")
class SystemInputsIT {
    @TempDir
    private Path folder;

    private Path copy(String source, String host, UnaryOperator<String> edit) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(source))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = folder.resolve(host).resolve(Path.of(source).relativize(file));
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, edit.apply(Files.readString(file)));
            }
        }
        return folder.resolve(host).resolve("longhaul.yaml");
    }

    private static Map<String, Map<String, Digest>> digests(Path file) {
        return SystemInputs.digests(SystemFiles.load(file.toString()));
    }

    @Test
    void aComposeProjectCountsByItsContent() throws IOException {
        Containers.requireCompose();
        String project = "compose/patroni";
        Map<String, Map<String, Digest>> first = digests(copy(project, "first", text -> text));

        assertThat(first).hasSize(2).isEqualTo(digests(copy(project, "second", text -> "# Ours\n\n" + text)))
                .isNotEqualTo(digests(copy(project, "third", text -> text.replace("ttl: 20",
                        "ttl: 30"))));
    }

    private Map<String, Map<String, Digest>> chart(String host, UnaryOperator<String> edit) throws IOException {
        Path file = copy("src/test/resources/kubernetes/etcd", host + "/chart", edit).getParent()
                .resolveSibling("longhaul.yaml");
        assertThat(Main.line().execute("init", "--chart", file.resolveSibling("chart").toString(), "--output",
                file.toString())).isZero();
        return digests(file);
    }

    @Test
    void aChartCountsByItsContent() throws IOException {
        Containers.requireHelm();
        Map<String, Map<String, Digest>> first = chart("first", text -> text);

        assertThat(first).hasSize(2).isEqualTo(chart("second", text -> "# Ours\n" + text))
                .isNotEqualTo(chart("third", text -> text.replace("Addresses: false", "Addresses: true")));
    }
}

package dev.longhaul.chaos.container.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectDigestTest {
    private static final Map<String, String> FILES = Map.of("model", """
            name: NAME
            services:
              db:
                build: {context: DIR, dockerfile: Dockerfile}
                environment: {ELECTION_TIMEOUT: "1000", DB_PASSWORD: first, URL: "pg://app:first@db"}
                volumes: [{type: bind, source: DIR/conf, target: /etc/db, bind: {create_host_path: true}}]
            networks: {default: {name: NAME_default}}
            """, "conf/db.conf", "timeout 5s\nrequirepass first\n", "conf/more.yaml", "a: 1\nb: [x, y]\n",
            "Dockerfile", "FROM scratch\nCOPY --chmod=755 *.sh /\n", "start.sh", "exec db\n", "notes.txt", "first");

    @TempDir
    private Path folder;

    private Map<String, Digest> digests(String host, UnaryOperator<String> edit) throws IOException {
        Path directory = Files.createDirectories(folder.resolve(host).resolve("conf")).getParent();
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), edit.apply(file.getValue()));
        }
        JsonNode model = Projects.tree(
                Files.readString(directory.resolve("model")).replace("DIR", directory.toString()).replace("NAME",
                        host));
        return ProjectDigest.of(new ComposeProject(
                new ComposeProject.Source(List.of(directory.resolve("compose.yaml")), Map.of(), List.of()), model,
                model, Map.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"1000 | 2000 | service db", "5s | 6s | the mount /etc/db of db",
            "x, y | y, x | the mount /etc/db of db", "exec db | exec db -v | the build of db",
            "scratch | debian | the build of db"})
    void aChangeShowsInItsPart(String from, String to, String part) throws IOException {
        Map<String, Digest> before = digests("alpha", text -> text);
        Map<String, Digest> after = digests("beta", text -> text.replace(from, to));

        assertThat(before.keySet().stream().filter(name -> !before.get(name).equals(after.get(name))))
                .containsExactly(part);
    }

    @Test
    void pathsPasswordsCommentsLayoutAndComposeVersionsDoNotCount() throws IOException {
        assertThat(digests("beta", text -> "# Ours\n\n" + text.replace("first", "second")
                .replace("timeout 5s", "  timeout    5s  # was 4s").replace("a: 1\nb: [x, y]", "b:\n- x\n- y\na: 1")
                .replace(", bind: {create_host_path: true}", ", bind: {}").replace(", dockerfile: Dockerfile", "")))
                .isEqualTo(digests("alpha", text -> text));
    }

    @Test
    void resultsInsideAnInputDirectoryDoNotCount() throws IOException {
        Files.writeString(folder.resolve("Chart.yaml"), "version: 1");
        Digest before = Digest.of(folder);
        Files.writeString(Files.createDirectories(folder.resolve("results/runs/1")).resolve("trials.ndjson"), "{}");
        assertThat(Digest.of(folder)).isEqualTo(before);

        Files.writeString(Files.createDirectory(folder.resolve("templates")).resolve("a.yaml"), "n: {{ .Values.n }}");
        assertThat(Digest.of(folder)).isNotEqualTo(before);
    }

    @Test
    void passwordFilesAndUnlabeledPasswordsAreMasked() throws IOException {
        Files.writeString(folder.resolve(".pgpass"), "db:5432:*:app:in-a-file");
        JsonNode model = Projects.tree("""
                services:
                  Store01Paris:
                    command: [store, -a, InACommand1, --name=Store01Paris]
                    environment: {SEAL: Winter-2026, LANG: en_US.UTF-8, REGION: WestEurope2, PEER: "Frankfurt1:80"}
                    hostname: Frankfurt1
                    entrypoint: [/opt/Project2026/start]
                    volumes: [{type: bind, source: %s, target: /home/db}]
                """.formatted(folder));

        assertThat(new ComposeProject(
                new ComposeProject.Source(List.of(folder.resolve("compose.yaml")), Map.of(), List.of()),
                model, model, Map.of()).secrets()).contains("in-a-file", "InACommand1", "Winter-2026")
                .doesNotContain("Store01Paris", "en_US.UTF-8", "WestEurope2", "Frankfurt1", "Project2026");
    }
}

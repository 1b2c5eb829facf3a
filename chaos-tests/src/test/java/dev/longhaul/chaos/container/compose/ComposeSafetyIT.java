package dev.longhaul.chaos.container.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.SystemChoice;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The safety promises that Longhaul keeps by reading a project with the real Compose. No container starts. */
class ComposeSafetyIT {
    @TempDir
    private Path folder;

    private SystemChoice read(String keys, String rest) throws IOException {
        Containers.requireCompose();
        Files.writeString(folder.resolve("compose.yaml"),
                "name: test\nservices: {app: {image: app, " + keys + "}}\n" + rest);
        return new RunProperties(Map.of()).scenario(Files.writeString(folder.resolve("longhaul.yaml"), """
                compose: compose.yaml
                regions: {us-east-1: [app]}
                clients: {connect: "app:80"}
                write: {ask: "PUT /${key}", body: "${value}"}
                read: {ask: "GET /${key}"}
                """), 1).systems().get(0);
    }

    private Set<String> secrets(String keys, String rest) throws IOException {
        return read(keys, rest).compose().orElseThrow().stack().project().secrets();
    }

    @Test
    void envFileValuesAreSecretsWhereverTheFileIsNamed() throws IOException {
        Files.writeString(folder.resolve("a.env"), "A=extended");
        Files.writeString(folder.resolve("b.env"), "B=included");
        Files.writeString(folder.resolve("base.yaml"), "services: {base: {env_file: '${UNSET:-a.env}'}}");
        Files.writeString(folder.resolve("more.yaml"), "services: {job: {image: job, env_file: b.env}}");

        assertThat(secrets("""
                extends: {file: base.yaml, service: base}, environment: [C=inline], volumes: ['${UNSET:-./d}:/d:ro'],
                  depends_on: {job: {condition: service_completed_successfully}}""", "include: [more.yaml]"))
                .contains("extended", "included").doesNotContain("inline");
    }

    @Test
    void commonFormsOfPasswordsAreSecrets() throws IOException {
        Files.writeString(folder.resolve("login"), "admin:half\n");
        Files.writeString(folder.resolve("json"), "{\"id\": \"in-json\", \"n\": 1}");
        Files.writeString(folder.resolve("conf"), "# the password file\nport 6379\nrequirepass in-conf\n");

        assertThat(secrets("""
                environment: {MYSQL_PWD: mysql-1, REDISCLI_AUTH: redis-1, URL: 'postgres://admin:in%2Furl@db/orders',
                  DSN: 'host=db password=in-dsn', GO: 'admin:in-go@tcp(db)/x', HOST_AUTH_METHOD: trust,
                  VALKEY_HOST: 'db:6379', BASIC_AUTH: 'admin:basic-1'},
                  command: [server, --requirepass, in-flag, --key-prefix, orders], volumes: ['./conf:/conf'],
                  build: {args: {NPM_TOKEN: in-build}}, post_start: [{command: x, environment: {PGPASSWORD: in-hook}}],
                  secrets: [login, json]""", "secrets: {login: {file: login}, json: {file: json}}"))
                .contains("mysql-1", "redis-1", "in%2Furl", "in/url", "in-dsn", "in-go", "basic-1", "in-flag",
                        "in-build", "in-hook", "half", "in-json", "in-conf")
                .doesNotContain("admin", "orders", "trust", "6379", "file", System.getenv("PWD"));
    }

    @Test
    void aSocketIsRefusedUnlessTheServiceGetsACopy() throws IOException {
        Path socket = Files.createDirectories(folder.resolve("a/b")).resolve("s");
        try (ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.bind(UnixDomainSocketAddress.of(socket));
        }
        String[] refusal = {"app (a mount of " + socket.toRealPath() + ")", "-Dprivileged"};

        assertThatThrownBy(() -> read("volumes: ['./a:/a:ro']", "")).hasMessageContainingAll(refusal);
        assertThatThrownBy(() -> read("secrets: [s]", "secrets: {s: {file: a/b/s}}")).hasMessageContainingAll(refusal);
        assertThat(read("volumes: ['./a:/a', './a/b:/b:ro']", "").warnings()).isEmpty();
    }

    @Test
    void ignoredAndDoubtfulKeysGetAWarning() throws IOException {
        assertThat(read("pull_policy: always, security_opt: ['seccomp:unconfined'], deploy: {replicas: 1}",
                "networks: {default: {enable_ipv6: true}}").warnings()).satisfiesExactly(
                        ignored -> assertThat(ignored).contains(": networks.enable_ipv6, pull_policy (app)."),
                        doubtful -> assertThat(doubtful).contains("security_opt (app)"));
    }
}

package dev.longhaul.chaos.product.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.request.NodeCertificate;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an existing cluster receives unencrypted. Remote addresses are only read: every connection is on loopback. */
class EncryptionTest {
    private static final String SECRET = "s.MadeUpRootToken";
    private static final String REMOTE = "192.0.2.1:8200";
    private static final String PLAIN_OK = "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 2\r\n\r\n{}";
    private static final char TLS_HANDSHAKE = 0x16;
    private static final String PROGRAM = """
            title: A store
            version: "1.0"
            licence: MIT
            processes:
              store: {images: [none], ports: {peer: nodes, api: clients}, command: [none]}
            secrets: {password: 8}
            timeouts: {usual: 300 ms}
            ready: {ask: PROGRAM status}
            roles: none
            links: packets
            clients:
              program: {command: [/bin/sh], environment: {PASSWORD: "${secret.password}"}}
              routing: nearest
              operations: {status: {ask: PROGRAM status}, put: {ask: PROGRAM put}, get: {ask: PROGRAM get}}
            """;

    @TempDir
    private Path folder;
    private final List<String> received = new CopyOnWriteArrayList<>();
    private volatile String response = PLAIN_OK;
    private ServerSocket server;
    private String local;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
        local = "127.0.0.1:" + server.getLocalPort();
        ProjectDeployment.inBackground("plain-server", () -> {
            while (!server.isClosed()) {
                respond();
            }
        });
    }

    private void respond() {
        try (Socket client = server.accept()) {
            byte[] buffer = new byte[1 << 16];
            int length = Math.max(0, client.getInputStream().read(buffer));
            received.add(new String(buffer, 0, length, StandardCharsets.ISO_8859_1));
            client.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException closed) {
            // The test or the client has ended.
        }
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private InstalledSystem read(String like, String more, String... addresses) throws IOException {
        String nodes = Stream.of(addresses).map(address -> "{region: a, address: '" + address + "'}")
                .collect(Collectors.joining(", "));
        Path file = Files.writeString(folder.resolve("trial.yaml"), """
                like: %s
                title: A trial
                version: "1"
                nodes: [%s]
                secrets: {token: SECRET, database: SECRET, password: SECRET}
                %s
                """.formatted(like, nodes, more));
        return InstallationFile.read(file, name -> Optional.of(SECRET));
    }

    /** Sends a status request to the local server, in the way that the system's own addresses call for. */
    private void askLocalServer(InstalledSystem system) throws IOException, InterruptedException {
        Deployment nodes = system.deploy(read("etcd", "", local).installation().ground(),
                new NodeOptions(system.described().usual().orElseThrow(), "all"), new Streams(1));
        try {
            nodes.status(0, Duration.ofSeconds(30));
        } finally {
            nodes.end();
        }
    }

    private static String jdbcUrl(InstalledSystem system) {
        return system.described().descriptor().connect().orElseThrow().text();
    }

    @Test
    void aRemoteNodeWithoutTlsGetsNoRequest() throws IOException {
        InstalledSystem system = read("openbao", "", REMOTE);

        assertThatThrownBy(() -> askLocalServer(system)).isInstanceOf(SystemFailure.class)
                .hasMessageContainingAll("https://" + local, "http://" + local);
        assertThat(received).isNotEmpty().allMatch(bytes -> bytes.charAt(0) == TLS_HANDSHAKE);
    }

    @Test
    void aLocalNodeThatDemandsTlsGetsNoToken() throws IOException {
        response = "HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n";
        InstalledSystem system = read("openbao", "", local);

        assertThatThrownBy(() -> askLocalServer(system)).hasMessageContaining("TLS handshake");
        assertThat(received).noneMatch(bytes -> bytes.contains(SECRET));
    }

    @Test
    void aLocalNodeGetsPlainHttpAfterTlsHasFailed() throws Exception {
        askLocalServer(read("openbao", "", local));

        assertThat(received.get(0).charAt(0)).isEqualTo(TLS_HANDSHAKE);
        assertThat(received).last().asString().contains(SECRET);
    }

    @Test
    void anHttpAddressGetsPlainHttpAtOnce() throws Exception {
        askLocalServer(read("openbao", "", "http://" + REMOTE));

        assertThat(received).singleElement().asString().contains(SECRET);
    }

    @Test
    void aRedirectIsNotFollowed() throws Exception {
        response = "HTTP/1.1 307 Moved\r\nLocation: http://" + local + "/elsewhere\r\nContent-Length: 0\r\n\r\n";

        askLocalServer(read("openbao", "", "http://" + local));

        assertThat(received).hasSize(1);
    }

    @Test
    void oneHttpAddressDoesNotWaiveTlsForAnother() {
        assertThatThrownBy(() -> read("openbao", "", "http://" + local, REMOTE)).isInstanceOf(ProfileException.class)
                .hasMessageContainingAll("nodes[2].address", "https://", "http://");
    }

    @ParameterizedTest
    @ValueSource(strings = {"patroni", "postgres-standby"})
    void aRemotePostgresWithoutTlsGetsNoLogin(String like) throws IOException {
        response = "N";
        InstalledSystem system = read(like, "", REMOTE);

        assertThatThrownBy(() -> askLocalServer(system)).hasMessageContainingAll("TLS", "tcp://" + local);
        assertThat(jdbcUrl(system)).contains("&sslmode=verify-full");
    }

    @Tag("long")
    @Test
    void postgresTrustsTheCertificateOfTheFile() throws IOException {
        Files.writeString(folder.resolve("a&b.pem"),
                NodeCertificate.of(new TreeSet<>(List.of("localhost", "127.0.0.1"))).certificate());

        assertThat(jdbcUrl(read("patroni", "certificate: a&b.pem", local)))
                .containsPattern("&sslmode=verify-full&sslrootcert=[^&]*a%26b.pem$");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1:1, user=trial", "tcp://192.0.2.1:1, user=trial", "192.0.2.1:1, sslmode=require"})
    void postgresKeepsItsUrlOnLoopbackOrIfTheUserHasChosen(String address, String parameter) throws IOException {
        Files.writeString(folder.resolve("own.yaml"),
                "{like: patroni, title: Own, change: [{from: 'user=postgres', to: '" + parameter + "'}]}");

        assertThat(jdbcUrl(read("./own.yaml", "", address))).contains(parameter).endsWith("loginTimeout=5");
    }

    @ParameterizedTest
    @CsvSource({"./program.yaml, client program", "galera, JDBC driver"})
    void aClientWhoseEncryptionIsUnknownNeedsConsentBeyondThisMachine(String like, String client) throws IOException {
        Files.writeString(folder.resolve("program.yaml"), PROGRAM);

        assertThatThrownBy(() -> read(like, "", REMOTE)).hasMessageContainingAll(client, "tcp://");
        assertThat(read(like, "", "tcp://" + REMOTE).installation().nodes()).hasSize(1);
        assertThat(read(like, "", local).installation().nodes()).hasSize(1);
    }

    @Test
    void aProgramThatDiscoversNodesNeedsConsentOnLoopbackToo() throws IOException {
        Files.writeString(folder.resolve("program.yaml"), PROGRAM.replace("[/bin/sh]", "[/bin/sh], images: [none]"));

        assertThatThrownBy(() -> read("./program.yaml", "", local)).hasMessageContaining("tcp://");
    }
}

package dev.longhaul.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Asks each product's running process for a setting, and starts each with a name that only it can know to be wrong. */
@Tag("acceptance")
@Timeout(300)
class ProductSettingsAcceptance {
    @TempDir
    private Path folder;

    private Cluster open(String like, String settings, String more) throws IOException {
        World pair = World.load(Files.writeString(folder.resolve("pair.yaml"), """
                title: Two regions
                nodes: [a, b]
                source: assumed
                roundTrips: {a: {b: 2}}
                local: {roundTrip: 0.2, source: assumed}
                """).toString());
        DescribedSystem system = Containers.system(Files.writeString(folder.resolve("tuned.yaml"),
                "like: " + like + "\ntitle: Tuned\nsettings: {" + settings + "}\n" + more).toString());
        return SharedBackend.ofContainers(LinkServer.PACKETS).cluster(pair, system,
                new NodeOptions(system.usual().orElseThrow(), "all"), new Streams(1), line -> {});
    }

    private static String address(InetSocketAddress node) {
        return node.getHostString() + ":" + node.getPort();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "openbao | default_lease_ttl: 77m | /v1/sys/config/state/sanitized | \"default_lease_ttl\":4620",
            "vault | max_entry_size: 777777 | /v1/sys/config/state/sanitized | 777777",
            "vault-patroni | cache_size: 7777 | /v1/sys/config/state/sanitized | \"cache_size\":7777",
            "etcd | quota-backend-bytes: 777777777, warning-apply-duration: 2s | /metrics | _bytes 7.77777777e+08",
            "consul | rpc_hold_timeout: 77s | /v1/agent/self | \"RPCHoldTimeout\":\"1m17s\""})
    void aServerReportsItsSetting(String system, String settings, String path, String reported) throws Exception {
        try (Cluster cluster = open(system, settings, ""); HttpClient client = HttpClient.newHttpClient()) {
            URI uri = URI.create("http://" + address(cluster.addresses().getFirst().getFirst()) + path);
            HttpRequest request = HttpRequest.newBuilder(uri)
                    .header("X-Vault-Token", cluster.secrets().getOrDefault("token", "none")).build();

            assertThat(client.send(request, BodyHandlers.ofString()).body()).contains(reported);
        }
    }

    private static List<String> shown(Cluster cluster, String secret, String setting) throws SQLException {
        List<String> values = new ArrayList<>();
        for (InetSocketAddress node : cluster.addresses().getFirst()) {
            try (Connection connection = DriverManager.getConnection("jdbc:postgresql://" + address(node) + "/postgres",
                    "postgres", cluster.secrets().get(secret));
                    ResultSet row = connection.createStatement().executeQuery("show " + setting)) {
                row.next();
                values.add(row.getString(1));
            }
        }
        return values;
    }

    @ParameterizedTest
    @CsvSource({"patroni, database", "postgres-standby, password"})
    void postgresqlGetsAValueAsItIsWritten(String system, String secret) throws Exception {
        String text = "it's \"$(id)\" ${data}; a: #b";
        String settings = "wal_sender_timeout: 7s, postgresql.event_source: '" + text.replace("'", "''") + "'"
                + (system.equals("patroni") ? ", synchronous_mode: quorum" : "");

        try (Cluster cluster = open(system, settings, "")) {
            assertThat(shown(cluster, secret, "wal_sender_timeout")).containsExactly("7s", "7s");
            assertThat(shown(cluster, secret, "event_source")).containsExactly(text, text);
            assertThat(shown(cluster, secret, "synchronous_standby_names").stream()
                    .anyMatch(names -> names.startsWith("ANY 1"))).isEqualTo(system.equals("patroni"));
        }
    }

    /** HAProxy reports nothing without this socket, so the socket itself is the setting. */
    @Test
    void haproxyGetsItsSettings() throws IOException {
        String check = "configuration: {haproxy: {check: [sh, -c, 'test -S /tmp/haproxy.sock']}}";

        try (Cluster cluster = open("openbao-patroni", "haproxy.global.stats socket: /tmp/haproxy.sock, inter: 1s,"
                + " timeout check: 1s, option redispatch: true, etcd.max-wals: 3, max_parallel: 9", check)) {
            assertThat(cluster.instances()).anyMatch(instance -> instance.kind().equals("haproxy"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "openbao | disable_printable_chek: true | openbao does not accept the setting disable_printable_chek",
            "vault | listener.tcp.http_write_timout: 5s | vault does not accept the setting listener.tcp.http_write_t",
            "etcd | max-wal: 3 | etcd does not accept the setting max-wal",
            "consul | disable_coordinate: true | consul does not accept the setting disable_coordinate",
            "openbao-postgres | postgresql.log_lock_wait: on | postgresql does not accept the setting log_lock_wait",
            "patroni | postgresql.log_lock_wait: on | postgresql does not accept the setting log_lock_wait",
            "patroni | max_connections: 5 | max_connections is 100",
            "patroni | patroni.failover_timout: 5 | failover_timout is not a setting of Patroni",
            "openbao-patroni | haproxy.timeout tarpitt: 1s | haproxy does not accept the setting timeout tarpitt"})
    void aSettingWithoutEffectStopsTheCluster(String system, String settings, String message) {
        assertThatThrownBy(() -> open(system, settings, "").close()).hasMessageContaining(message);
    }
}

package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.ComposeCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which Compose files {@code advise} reads. The product is ZooKeeper, whose advice needs no simulation. */
@Isolated("captures the console")
class AdviseComposeTest {
    private static final String SERVICE = "services: {zk: {image: 'zookeeper:3.9', scale: 3,"
            + " environment: {ZOO_TICK_TIME: '5000'}}}";
    private static final String OVERRIDE = "services: {zk: {environment: {ZOO_TICK_TIME: '%d'}}}";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeProject() throws IOException {
        try {
            ComposeCli.find();
        } catch (EngineException missing) {
            abort(missing.getMessage());
        }
        Files.writeString(folder.resolve("compose.yaml"), SERVICE);
        Files.writeString(folder.resolve("compose.override.yaml"), OVERRIDE.formatted(500));
    }

    private String advise(String files) {
        return Console.run(folder, 0, "advise " + files + " --regions three-az --runs @/out");
    }

    @Test
    void theDefaultFileComesWithItsOverride() {
        assertThat(advise("@/compose.yaml")).contains("Read @/compose.yaml and @/compose.override.yaml",
                "tickTime=500 (service zk)");
    }

    @Test
    void severalFilesAreMergedInTheirOrderWithoutTheOverride() throws IOException {
        Files.writeString(folder.resolve("prod.yaml"), OVERRIDE.formatted(700));
        Files.writeString(folder.resolve("volumes.yaml"), "volumes: {data: {}}");

        assertThat(advise("@/compose.yaml @/prod.yaml @/volumes.yaml")).contains("tickTime=700 ")
                .doesNotContain("compose.override.yaml");
    }

    @Test
    void theEnvFileChoosesTheFiles() throws IOException {
        Files.writeString(folder.resolve(".env"), "COMPOSE_FILE=compose.yaml");

        assertThat(advise("@/compose.yaml")).contains("tickTime=5000 ");
    }

    @Test
    void aFileThatComposeWouldNotChooseStandsAlone() throws IOException {
        Files.writeString(folder.resolve("other.yaml"), SERVICE);

        assertThat(advise("@/other.yaml")).contains("tickTime=5000 ");
    }

    @Test
    void initReadsTheSameFiles() {
        Console.run(folder, 0, "init @/compose.yaml");

        assertThat(folder.resolve("longhaul.yaml")).content().contains("compose.override.yaml");
    }

    private void writePatroni(String variable, String services) throws IOException {
        Files.writeString(folder.resolve("patroni.yml"), "scope: main\nbootstrap: {dcs: {ttl: 30}}\n");
        Files.writeString(folder.resolve("db.yaml"), """
                x-db: &db {image: 'example/patroni:4.1.5', environment: {%s},
                  volumes: ['./patroni.yml:/etc/patroni.yml']}
                x-etcd: &etcd {image: 'quay.io/coreos/etcd:v3.6.5'}
                services: {db1: *db, db2: *db, db3: *db, %s}
                """.formatted(variable, services));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            PATRONI_ETCD3_HOSTS: 'store:2379' | store: *etcd | etcd
            PATRONI_ETCD3_HOST: 'store:2379' | store: *etcd, other: *etcd | etcd
            PATRONI_ZOOKEEPER_HOSTS: 'store:2181' | store: {image: 'zookeeper:3.9'} | ZooKeeper
            PATRONI_CONSUL_HOST: 'store:8500' | store: {image: hashicorp/consul, command: agent -dev} | Consul
            PATRONI_CONSUL_HOST: 'near:8500' | near: {image: consul, command: agent -retry-join=far}, \
            far: {image: consul, command: agent -server} | Consul
            """)
    void theProjectsOnlyDcsServerIsASinglePointOfFailure(String variable, String services, String product)
            throws IOException {
        writePatroni(variable, services);
        Files.writeString(folder.resolve("sites.yaml"), "{title: t, nodes: [a, b, c], source: ping, roundTrips:"
                + " {a: {b: 8, c: 14}, b: {c: 11}}, local: {roundTrip: 0.3, source: assumed}}");

        for (String topology : List.of("", " --regions @/sites.yaml")) {
            assertThat(Console.run(folder, 0, "advise @/db.yaml --runs @/out" + topology).replaceAll("\\s+", " "))
                    .contains("Your project has 1 " + product + " server", "single point of failure",
                            "demotes the primary, unless failsafe_mode is on", "no failover is possible")
                    .doesNotContain("survives the loss", "3 members", "replaces its own leader");
        }
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            store: {<<: *etcd, scale: 3} | with default timeouts
            store: {<<: *etcd, command: 'etcd --initial-cluster=a=http://a:1,b=http://b:1,c=http://c:1'} | has 3 members
            store: {<<: *etcd, scale: 3, command: etcd --election-timeout=20000} | can demote the primary
            """)
    void aReplicatedDcsIsSimulatedWithTheProjectsTimeouts(String services, String text) throws IOException {
        writePatroni("PATRONI_ETCD3_HOSTS: 'store:2379'", services);

        assertThat(Console.run(folder, 0, "advise @/db.yaml --runs @/out").replaceAll("\\s+", " "))
                .contains("etcd replaces its own leader", text).doesNotContain("single point of failure");
    }
}

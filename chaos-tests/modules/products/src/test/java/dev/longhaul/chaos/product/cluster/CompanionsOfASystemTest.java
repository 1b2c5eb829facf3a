package dev.longhaul.chaos.product.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Companion;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemReader;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.regions.ProcessSites;
import dev.longhaul.regions.ProcessSites.Member;
import dev.longhaul.regions.World;
import dev.longhaul.text.yaml.Yaml;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A system whose nodes keep their data in a database beside them. */
class CompanionsOfASystemTest {
    private static final World WORLD = World.load("us-eu-ap");
    private static final DescribedSystem SYSTEM = DescribedSystem.load("openbao-postgres");

    /** {@link Loopback} with something beside its nodes. */
    private record With(Ground nodes, World world, List<Companion> beside) implements Ground {
        @Override
        public String region(int process) {
            return process < size() ? world.nodes().get(process) : beside.get(process - size()).region();
        }

        @Override
        public int size() {
            return nodes.size();
        }

        @Override
        public String listen(int node, String port) {
            return nodes.listen(node, port);
        }

        @Override
        public String dialled(int from, int to, String port) {
            return nodes.dialled(from, to, port);
        }

        @Override
        public InetSocketAddress reached(int node, String port) {
            return nodes.reached(node, port);
        }

        @Override
        public String data(int node) {
            return nodes.data(node);
        }
    }

    private static DescribedDeployment cluster() {
        Ground ground = new With(new Loopback(3), WORLD, SYSTEM.beside(WORLD));
        ClusterNames names = new ClusterNames(SYSTEM.descriptor(), ground, "run", Optional.empty());
        names.keep("database", "a+b/c=");
        return new DescribedDeployment(names, SYSTEM.images(), Optional.empty());
    }

    @Test
    void nodesAreToldWhereTheDatabaseIsAndItsPassword() {
        String told = cluster().launch(1).files().get("/openbao.hcl");

        assertTrue(told.contains("\"postgres://openbao:a%2Bb%2Fc%3D@n3:7003/postgres?sslmode=disable\""), told);
        assertTrue(told.contains("api_addr = \"http://n1:7001\""), told);
    }

    @Test
    void theDatabaseIsStartedFromItsOwnImageAndSaysWhenItCanBeUsed() {
        Launch launch = cluster().launch(3);

        assertEquals("postgres:15-bookworm", launch.image());
        assertEquals("a+b/c=", launch.files().get("/password"));
        assertTrue(launch.files().get("/start.sh").contains("-p 7003 "), launch.files()::toString);
        assertFalse(cluster().isReady(3, "LOG:  database system was shut down"));
        assertTrue(cluster().isReady(3, "LOG:  database system is ready to accept connections"));
    }

    @Test
    void theGeneratedFilesFollowTheSitesOfTheProcesses() {
        DescribedSystem system = DescribedSystem.load("openbao-patroni");
        World world = WORLD.placed("two", List.of("1", "2")).withProcesses("mine", ProcessSites.NONE
                .with("etcd", Member.voters(List.of("eu-west-1")))
                .with("patroni", Member.voters(List.of("us-east-1", "us-east-1", "ap-northeast-1")))
                .with("haproxy", Member.voters(List.of("eu-west-1", "us-east-1"))));
        Ground ground = new With(new Loopback(2), world, system.beside(world));
        DescribedDeployment cluster = new DescribedDeployment(
                new ClusterNames(system.descriptor(), ground, "run", Optional.empty()), system.images(),
                Optional.empty());

        // The nodes are n0 and n1. Then come etcd as n2, Patroni as n3 to n5, and HAProxy as n6 and n7.
        assertEquals(List.of("n7"), hosts(cluster.launch(0).files().get("/openbao.hcl"), "connection_url"));
        assertEquals(List.of("n6"), hosts(cluster.launch(1).files().get("/openbao.hcl"), "connection_url"));
        assertEquals(List.of("n3", "n4", "n5"), hosts(cluster.launch(6).files().get("/haproxy.cfg"), "server n"));
        assertEquals(List.of("n2"), hosts(cluster.launch(5).files().get("/patroni.yml"), "etcd3"));
        assertEquals(List.of("n2"), hosts(String.join("\n", cluster.launch(2).arguments()), "--initial-cluster="));
    }

    private static List<String> hosts(String text, String inLine) {
        return text.lines().filter(line -> line.contains(inLine))
                .flatMap(line -> Pattern.compile("(n\\d):\\d").matcher(line).results()).map(host -> host.group(1))
                .distinct().toList();
    }

    private static String refusal(String from, String to) throws Exception {
        String text = Files.readString(Path.of("systems", "openbao-postgres.yaml"));
        assertTrue(text.contains(from), from);
        return assertThrows(RuntimeException.class, () -> new DescribedSystem(
                SystemReader.read("f", "mine", Yaml.parse("f", text.replace(from, to))), SYSTEM.images())
                .beside(WORLD)).getMessage();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"count: 1 | regions: [4] | Use us-east-1, eu-west-1, ap-northeast-1",
            "count: 1 | regions: [mars] | 'postgres' in region mars, but topology us-eu-ap has no such region",
            "{sql: nodes} | {sql: node} | unknown source of connections 'node'; did you mean 'nodes'?",
            "{sql: nodes} | {sql: clients} | Clients connect only to the nodes ('openbao')",
            "of: postgres | of: postgress | did you mean 'postgres'?"})
    void aMistakeIsNamedWithWhatWouldBeRight(String from, String to, String told) throws Exception {
        String refusal = refusal(from, to);

        assertTrue(refusal.contains(told), refusal);
    }

    @Test
    void regionsCanBeNamedOrNumbered() throws Exception {
        String text = Files.readString(Path.of("systems", "openbao-postgres.yaml"));
        SystemDescriptor two = SystemReader.read("f", "mine",
                Yaml.parse("f", text.replace("count: 1", "regions: [2, ap-northeast-1]")));

        assertEquals(List.of("eu-west-1", "ap-northeast-1"),
                new DescribedSystem(two, SYSTEM.images()).beside(WORLD).stream().map(Companion::region).toList());
    }
}

package dev.longhaul.chaos.product.descriptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.Operation.Kind;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SystemReaderTest {
    @ParameterizedTest
    @ValueSource(strings = {"etcd", "openbao", "openbao-far-copy", "openbao-patroni", "openbao-patroni-strict",
            "openbao-patroni-synchronous",
            "openbao-postgres",
            "longhaul-paxos", "openbao-replica", "openbao-forwarding", "openbao-snapshots", "openbao-standby-reads",
            "patroni",
            "patroni-strict", "patroni-synchronous", "postgres-standby", "vault", "consul"})
    void everyDescriptorOfTheProjectCanBeReadAndSaysHowToWriteAndRead(String name) {
        SystemDescriptor system = SystemFiles.load(name);

        assertEquals(name, system.name());
        assertEquals(!name.endsWith("standby-reads"), system.operations().get(Kind.GET).strict(), name);
        assertEquals(name.endsWith("standby-reads"), system.readsLocally(), name);
        assertTrue(system.operations().containsKey(Kind.PUT_IF));
    }

    /** Its version is that of the project, in whose place its nodes are started. */
    @Test
    void theOwnNodeWithoutALeaderNeedsNoImage() throws IOException {
        DescribedSystem paxos = DescribedSystem.load("longhaul-paxos");

        assertTrue(paxos.isBuiltIn() && paxos.descriptor().roles().leaderless());
        assertTrue(Files.readString(Path.of("pom.xml")).contains("<version>" + paxos.descriptor().version() + "<"));
    }

    @Test
    void nobodyLeadsInGaleraAndAnyNodeIsAsked() {
        SystemDescriptor galera = SystemFiles.load("galera");

        assertTrue(
                galera.roles().leaderless() && galera.stay().isPresent() && galera.operations().get(Kind.GET).strict());
    }

    @Test
    void anAliasLoadsTheDescriptorUnderItsReleasedName() {
        assertEquals("openbao-far-copy", SystemFiles.load("openbao-far-replica").name());
    }

    /** Whoever has copied one, to change it, goes on with it. */
    @Test
    void everyReleasedDescriptorCanStillBeRead(@TempDir Path folder) throws IOException {
        int read = 0;
        try (ZipInputStream released = new ZipInputStream(
                SystemReaderTest.class.getResourceAsStream("/released/d61066d1-systems.zip"))) {
            for (ZipEntry entry = released.getNextEntry(); entry != null; entry = released.getNextEntry()) {
                Path file = Files.write(folder.resolve(entry.getName()), released.readAllBytes());
                assertTrue(SystemFiles.load(file.toString()).operations().containsKey(Kind.PUT_IF), entry.getName());
                read++;
            }
        }
        assertEquals(14, read);
    }

    @Test
    void aDescriptorThatIsLikeAnotherHasItsOwnTitleAndTheChangesAlone(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("mine.yaml");
        Files.writeString(file, """
                like: etcd
                title: With another name
                change:
                  - {from: "--logger=zap", to: "--logger=zap2"}
                """);
        SystemDescriptor mine = SystemFiles.load(file.toString());
        SystemDescriptor etcd = SystemFiles.load("etcd");
        assertEquals("mine", mine.name());
        assertEquals("With another name", mine.title());
        assertEquals(etcd.version(), mine.version());
        assertEquals(1, mine.nodes().command().stream().filter(word -> word.text().equals("--logger=zap2")).count());
        Files.writeString(file, Files.readString(file).replace("from: \"--logger=zap\"", "from: \"--loger\""));
        String refusal = assertThrows(ProfileException.class, () -> SystemFiles.load(file.toString())).getMessage();
        assertTrue(
                refusal.contains("mine.yaml:4:12: change[1].from: the descriptor of etcd does not contain the text"
                        + " '--loger'"),
                refusal);
    }

    @Test
    void aDescriptorThatIsLikeAnotherCanHaveKeysOfItsOwn(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("mine.yaml");
        Files.writeString(file, """
                like: etcd
                title: With more around it
                change:
                  - {from: "--logger=zap", to: "--logger=zap2"}
                processes:
                  etcd:
                    environment: {MORE: "yes"}
                timeouts: {usual: 3 s}
                tried: off
                """);
        SystemDescriptor mine = SystemFiles.load(file.toString());
        SystemDescriptor etcd = SystemFiles.load("etcd");
        assertEquals("yes", mine.nodes().environment().get("MORE").text());
        assertEquals(etcd.nodes().ports(), mine.nodes().ports());
        assertEquals(3_000_000_000L, mine.timing().orElseThrow().usual().min());
        assertTrue(etcd.tried() && !mine.tried());
        assertEquals(etcd.setUp().size(), mine.setUp().size());

        Files.writeString(file, Files.readString(file).replace("environment", "enviroment"));
        String refusal = assertThrows(ProfileException.class, () -> SystemFiles.load(file.toString())).getMessage();
        assertTrue(refusal.matches("(?s).*mine\\.yaml.*:7:5: .*did you mean 'environment'\\?.*"), refusal);
    }

    /** Each is a change of etcd's descriptor, and what the refusal has to name: the place, and the cure. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "licence: Apache-2.0 | license: Apache-2.0 | mine.yaml:5:1: license: unknown key; did you mean 'licence'?",
            "--name=${node} | --name=${nodee} | unknown variable ${nodee}; did you mean 'node'?",
            "`${key|base64}\",\"value` | `${key|base46}\",\"value` | unknown encoding 'base46'; did you mean 'base64'?",
            "role: Candidate | role: Candidat | unknown value 'Candidat'; did you mean 'Candidate'?",
            "message: /msg | message: msg | 'msg' is not a JSON Pointer",
            "is: conflict | is: conflicting | unknown value 'conflicting'; did you mean 'conflict'?",
            "client: clients | client: client | unknown source of connections 'client'; did you mean 'clients'?",
            "client: clients | client: nodes | ports: exactly one port of the nodes must be for 'clients'",
            "ask: POST /v3/kv/put | ask: /v3/kv/put | must be a method followed by a request, such as GET /health",
            "headers: {Content-Type: application/json} | keys: few | clients.keys: unknown value 'few'",
            "status: [400, 429] | status: [400, 4290] | invalid HTTP status '4290'",
            "became leader at | became (leader at | invalid regular expression: Unclosed group",
            "became leader at term (?<term> | became leader at term (?<terms> | named group 'terms'; did you mean 'term'?",
            "like: get | like: gett | unknown value 'gett'; did you mean 'get'?"})
    void aWrongFileIsRefusedWithItsPlaceAndWhatWouldBeRight(String right, String wrong, String told)
            throws IOException {
        String text = Files.readString(Path.of("systems", "etcd.yaml"));
        assertTrue(text.contains(right), "etcd.yaml has no " + right);
        int line = text.substring(0, text.indexOf(right)).split("\n", -1).length;

        String refusal = refusal(text.replace(right, wrong));

        assertTrue(refusal.contains(told), refusal);
        assertTrue(refusal.matches("(?s)mine\\.yaml:\\d+:\\d+: .*"), refusal);
        int toldLine = Integer.parseInt(refusal.split(":")[1]);
        assertTrue(toldLine <= line && line - toldLine <= 3, "line " + line + " is wrong, told was: " + refusal);
    }

    /** Each is a change of a descriptor of nodes that are all alike, and what the refusal has to name. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "roles: none | roles: nobody | roles: invalid value 'nobody'. Describe how to detect the leader under 'log'"
                    + " or 'polls', or use 'roles: none'",
            "roles: none | roles: {majority: no} | roles: neither 'log' nor 'polls' is set. Describe how",
            "stay: 5 s | headers: {A: b} | clients: the key 'stay' is missing",
            "status: 200, is: done} | status: 200, is: done, leader: itself} | roles: 'roles: none' declares a"
                    + " leaderless system, but an entry under"})
    void whereNobodyLeadsNothingIsAskedOfALeader(String right, String wrong, String told) throws IOException {
        String text = Files.readString(Path.of("src", "test", "resources", "installations", "equal-nodes.yaml"));
        assertTrue(SystemReader.read("mine.yaml", "mine", Yaml.parse("mine.yaml", text)).roles().leaderless());
        assertTrue(text.contains(right), "the descriptor has no " + right);

        String refusal = refusal(text.replaceFirst(Pattern.quote(right), Matcher.quoteReplacement(wrong)));

        assertTrue(refusal.matches("(?s)mine\\.yaml:\\d+:\\d+: .*") && refusal.contains(told), refusal);
    }

    private static SystemDescriptor changed(String right, String wrong) throws IOException {
        String text = Files.readString(Path.of("systems", "etcd.yaml"));
        assertTrue(text.contains(right), "etcd.yaml has no " + right);
        return SystemReader.read("mine.yaml", "mine", Yaml.parse("mine.yaml", text.replace(right, wrong)));
    }

    @Test
    void aSecretThatNobodyCanMakeIsInAVariable() throws IOException {
        SystemDescriptor licensed = changed("processes:",
                "secrets: {licence: LONGHAUL_TEST_NO_SUCH, password: 12}\nprocesses:");

        assertEquals(12, licensed.secrets().get("password"));
        assertEquals("cannot run: the environment variable LONGHAUL_TEST_NO_SUCH is not set. Export it with the value"
                + " of the secret 'licence'.", licensed.missing().orElseThrow().ownWords());
    }

    @Test
    void filesHaveACertificateWhereClientsAskOverTls() throws IOException {
        assertTrue(changed("clients:\n", "clients:\n  tls: yes\n").requirements().tls());
        String file = "/x: \"${tls.key}\"";
        String text = Files.readString(Path.of("systems", "etcd.yaml")).replace("    command:",
                "    files: {" + file + "}\n    command:");
        assertTrue(refusal(text).contains("unknown variable ${tls.key}"), () -> refusal(text));
        SystemReader.read("mine.yaml", "mine",
                Yaml.parse("mine.yaml", text.replace("clients:\n", "clients:\n  tls: yes\n")));
    }

    private static String refusal(String text) {
        return assertThrows(ProfileException.class,
                () -> SystemReader.read("mine.yaml", "mine", Yaml.parse("mine.yaml", text))).getMessage();
    }

    @Test
    void aFileOfOnesOwnIsFoundFromTheModuleAndFromTheRootOfACheckout(@TempDir Path folder) throws IOException {
        Files.copy(Path.of("systems", "etcd.yaml"), folder.resolve("mine.yaml"));

        assertEquals("mine", SystemFiles.load(folder.resolve("mine.yaml").toString()).name());
        assertEquals("etcd", SystemFiles.load("systems/etcd.yaml").name());
        assertEquals("etcd", SystemFiles.load("chaos-tests/systems/etcd.yaml").name());
    }

    @Test
    void anUnknownNameIsRefusedWithTheNearestOne() {
        String refusal = assertThrows(ProfileException.class, () -> SystemFiles.load("ectd")).getMessage();

        assertTrue(refusal.startsWith("unknown system 'ectd'; did you mean 'etcd'?"), refusal);
    }
}

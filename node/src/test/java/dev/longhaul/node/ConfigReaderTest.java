package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.paxos.Options.OnConflict;
import dev.longhaul.raft.Options;
import dev.longhaul.raft.ServerId;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigReaderTest {
    @TempDir
    private Path temporary;

    private static NodeConfig config(String... args) {
        return new ConfigReader(Flags.read(args)).toConfig();
    }

    private static String refusal(String... args) {
        String message = assertThrows(BadConfig.class, () -> config(args)).getMessage();
        assertEquals(1, message.lines().count(), message);
        return message;
    }

    private String file(String... lines) throws IOException {
        return Files.write(temporary.resolve("node.yaml"), List.of(lines)).toString();
    }

    private String fileRefusal(String... lines) throws IOException {
        return refusal("--config", file(lines)).replace(temporary + "/", "");
    }

    @Test
    void oneArgumentIsEnough() {
        NodeConfig config = config("1");
        assertEquals(new ServerId(1), config.id());
        assertEquals("127.0.0.1:7082", config.listen().toString());
        assertEquals("127.0.0.1:8082", config.rest().toString());
        assertEquals(3, config.peers().size());
        assertEquals(800_000_000, config.options().electionTimeoutMin());
        assertEquals(1_200_000_000, config.options().electionTimeoutMax());
        assertEquals(400_000_000, config.options().heartbeat());
        assertEquals(List.of("prevote", "checkquorum", "stickiness"), config.protection());
        assertEquals(Path.of("longhaul-data/node-1"), config.dataDir());
        assertNotEquals(config.seed(), config("1").seed());
    }

    @Test
    void aFileSpeaksAsPeopleDo() throws IOException {
        NodeConfig config = config("--config", file("id: 0", "fault-injection: no", "data-dir: ~/node-data"));
        assertFalse(config.faultInjection());
        assertEquals(Path.of(System.getProperty("user.home"), "node-data"), config.dataDir());
        assertTrue(config("0", "--fault-injection", "yes").faultInjection());
        assertEquals(1_000_000, config("0", "--heartbeat", "1.000").options().heartbeat());
    }

    @Test
    void flagsAreTakenAsTheyAre() {
        NodeConfig config = config("0", "--election-timeout", "1.5-3", "--heartbeat", "0.5", "--protection",
                "stickiness,prevote",
                "--follower=redirect", "--seed", "-5", "--peers", "0=[::1]:1,7=far.example:2", "--listen", "0.0.0.0:0");
        assertEquals(1_500_000, config.options().electionTimeoutMin());
        assertEquals(500_000, config.options().heartbeat());
        assertTrue(config.options().preVote() && config.options().stickiness() && !config.options().checkQuorum());
        assertTrue(config.redirect());
        assertFalse(config.faultInjection(), "only when asked for");
        assertEquals(-5, config.seed());
        assertEquals(new Address("::1", 1), config.peers().get(new ServerId(0)));
        assertEquals("far.example:2", config.peers().get(new ServerId(7)).toString());
    }

    @Test
    void anAdaptiveTimeoutBeginsWithOneThatFitsMostLinks() {
        Options options = config("0", "--election-timeout", "adaptive").options();
        assertTrue(options.adaptive());
        assertEquals(List.of(1_000_000_000L, 2_000_000_000L, 100_000_000L),
                List.of(options.electionTimeoutMin(), options.electionTimeoutMax(), options.heartbeat()));
        assertFalse(config("0").options().adaptive());
    }

    @Test
    void timesAndListsAreWrittenAsAnywhereElse() {
        NodeConfig config = config("0", "--election-timeout", "1s-1200", "--heartbeat", "0.25 s", "--session-timeout",
                "30min", "--preferred-leaders", "[0, 2]");
        assertEquals(1_000_000_000, config.options().electionTimeoutMin());
        assertEquals(1_200_000_000, config.options().electionTimeoutMax());
        assertEquals(250_000_000, config.options().heartbeat());
        assertEquals(1_800_000_000_000L, config.sessionTimeout());
        assertEquals(List.of(new ServerId(0), new ServerId(2)), config.options().preferredLeaders());
    }

    @Test
    void peersInAFileMayBeAListAsWell() throws IOException {
        NodeConfig config = config("--config", file("id: 1", "peers:", "  - 0=127.0.0.1:5", "  - 1=127.0.0.1:6"));
        assertEquals("127.0.0.1:5", config.peers().get(new ServerId(0)).toString());
        assertEquals("127.0.0.1:6", config.peers().get(new ServerId(1)).toString());
    }

    @Test
    void theFileHasTheSameKeysAndAFlagWins() throws IOException {
        String file = file("id: 2", "heartbeat: 10.5", "peers:", "  2: 127.0.0.1:5", "  3: 127.0.0.1:6",
                "protection: [prevote]",
                "follower: redirect");
        NodeConfig config = config("--config", file, "--heartbeat", "20");
        assertEquals(new ServerId(2), config.id());
        assertEquals(20_000_000, config.options().heartbeat());
        assertEquals("127.0.0.1:6", config.peers().get(new ServerId(3)).toString());
        assertEquals(List.of("prevote"), config.protection());
        assertTrue(config.redirect());
        assertEquals(10_500_000, config("--config", file).options().heartbeat());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "--heartbeat 900|--heartbeat 900: the heartbeat interval must be shorter than the minimum"
                    + " election timeout of 800 ms. Use a smaller value, such as 400.",
            "--heartbeat x|--heartbeat x: invalid duration 'x'. Use a number of milliseconds, such as 150"
                    + " or 0.5.",
            "--heartbeat 0|--heartbeat 0: '0' is out of range. Use a value above 0 and at most 3600000 ms.",
            "--election-timeout 800|--election-timeout 800: invalid range. Use MIN-MAX in milliseconds,"
                    + " such as 800-1200, or adaptive.",
            "--election-timeout adaptive --heartbeat 50|--heartbeat 50: not supported with --election-timeout"
                    + " adaptive. Remove this setting, or use a fixed election timeout such as 800-1200.",
            "--election-timeout adaptive --reads lease|--reads lease: not supported with --election-timeout"
                    + " adaptive. Remove this setting, or use a fixed election timeout such as 800-1200.",
            "--election-timeout adaptive --election-timer last-contact|--election-timer last-contact: not"
                    + " supported with --election-timeout adaptive. Remove this setting, or use a fixed election"
                    + " timeout such as 800-1200.",
            "--election-timeout 300-150|--election-timeout 300-150: the maximum is less than the minimum."
                    + " Did you mean 150-300?",
            "--protection chekquorum|--protection chekquorum: unknown protection 'chekquorum'. Did you"
                    + " mean checkquorum? Use all, none, or a list of prevote, checkquorum and stickiness.",
            "--follower redirects|--follower redirects: unknown value. Did you mean redirect? Valid"
                    + " values: forward and redirect.",
            "--fault-injection oon|--fault-injection oon: unknown value. Did you mean on? Valid values:"
                    + " off and on.",
            "--seed one|--seed one: invalid seed. Use a 64-bit integer, such as 42.",
            "--listen 70000|--listen 70000: invalid address. Use HOST:PORT, such as 127.0.0.1:7081. Port"
                    + " 0 selects any free port.",
            "--rest 127.0.0.1:70000|--rest 127.0.0.1:70000: invalid address. Use HOST:PORT, such as"
                    + " 127.0.0.1:8081. Port 0 selects any free port.",
            "--peers 1=127.0.0.1:1|ID 0: this node is not listed in --peers. Use one of [1], or add it to"
                    + " --peers.",
            "--peers 0=h:1,0=h:2|--peers 0=h:1,0=h:2: node 0 is listed twice. List each member once.",
            "--protocol paxso|--protocol paxso: unknown value. Did you mean paxos? Valid values: raft and"
                    + " paxos.",
            "--protocol paxos --heartbeat 5|--heartbeat 5: not supported with --protocol paxos. Remove"
                    + " this setting, or use --protocol raft.",
            "--conflicts race|--conflicts race: not supported with --protocol raft. Remove this setting,"
                    + " or use --protocol paxos.",
            "--protocol paxos --conflicts rage|--conflicts rage: unknown value. Did you mean race? Valid"
                    + " values: hand-on and race.",
            "--heartbaet 5|--heartbaet: unknown flag. Did you mean --heartbeat? See --help for all flags.",
            "1|1: unexpected argument. See --help."})
    void aBadFlagIsRefusedWithTheCure(String flags, String message) {
        assertEquals(message, refusal(("0 " + flags).split(" ")));
    }

    @Test
    void aMemberWithoutAnAddressIsRefused() {
        assertTrue(refusal("0", "--peers", "0=127.0.0.1:1,1").startsWith(
                "--peers 0=127.0.0.1:1,1: '1' is not ID=HOST:PORT. Example: 0=127.0.0.1:7081,"));
    }

    @Test
    void aMissingIdIsRefused() {
        assertTrue(refusal().startsWith("the node ID is missing. Pass one of [0, 1, 2]"));
    }

    @Test
    void aFlagGivenTwiceIsRefused() {
        assertEquals("--seed: specified twice. Keep only one.", refusal("0", "--seed", "1", "--seed", "2"));
    }

    @Test
    void aFlagWithoutItsValueIsRefused() {
        assertTrue(refusal("0", "--seed").contains("--seed"));
    }

    @Test
    void aMisspeltKeyIsRefusedWithFileAndLine() throws IOException {
        assertEquals(
                "node.yaml:2: election_timeout: unknown key. Did you mean election-timeout? Valid keys:"
                        + " id, peers, listen, rest, election-timeout, heartbeat, protection, data-dir, follower,"
                        + " seed, fault-injection, segment-bytes, preferred-leaders, on-stop, reads,"
                        + " session-timeout, join, role, learners, witnesses, election-timer, protocol, conflicts",
                fileRefusal("id: 0", "election_timeout: 1-2"));
    }

    @Test
    void aBadValueInTheFileIsRefusedWithItsLine() throws IOException {
        assertEquals(
                "node.yaml:3: heartbeat 900: the heartbeat interval must be shorter than the minimum"
                        + " election timeout of 800 ms. Use a smaller value, such as 400.",
                fileRefusal("# a node", "id: 0", "heartbeat: 900"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[0=127.0.0.1:7081, 1=127.0.0.1:7082]", "\n  - 0=127.0.0.1:7081\n  - 1=127.0.0.1:7082",
            "\n  - 0: 127.0.0.1:7081\n  - 1: 127.0.0.1:7082", "0=127.0.0.1:7081,1=127.0.0.1:7082"})
    void whatIsAListMayBeWrittenAsOneInTheFile(String peers) throws IOException {
        NodeConfig config = config("--config", file("id: 1", "peers: " + peers, "preferred-leaders: [1, 0]"));
        assertEquals(config("1", "--peers", "0=127.0.0.1:7081,1=127.0.0.1:7082").peers(), config.peers());
        assertEquals(List.of(new ServerId(1), new ServerId(0)), config.options().preferredLeaders());
    }

    @Test
    void aListWhereOneValueBelongsIsRefused() throws IOException {
        assertEquals("node.yaml:2: seed: expected a single value. See --help for the valid values.",
                fileRefusal("id: 0", "seed: [1, 2]"));
    }

    @Test
    void aKeyGivenTwiceInTheFileIsRefused() throws IOException {
        assertTrue(fileRefusal("id: 0", "id: 1").startsWith("node.yaml:2"));
    }

    @Test
    void whatIsNotYamlIsRefusedWithItsLine() throws IOException {
        assertTrue(fileRefusal("id: 0", "peers: {0: x").startsWith("node.yaml:"), fileRefusal("id: 0", "peers: {0: x"));
        assertEquals("node.yaml:1: expected a YAML mapping. Write one 'key: value' per line.", fileRefusal("- 0"));
    }

    @Test
    void aFileThatIsNotThereIsRefused() {
        assertTrue(refusal("--config", "no-such.yaml").startsWith("--config no-such.yaml: no such file"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"150-300", "150 - 300", "150\u2013300", "150-300ms", "0.15 - 0.3 s", "150..300"})
    void anElectionTimeoutIsARangeWithAnyDash(String text) throws IOException {
        for (NodeConfig config : List.of(config("0", "--election-timeout", text),
                config("--config", file("id: 0", "election-timeout: " + text)))) {
            assertEquals(150_000_000, config.options().electionTimeoutMin());
            assertEquals(300_000_000, config.options().electionTimeoutMax());
        }
    }

    @Test
    void aListMayStandInBrackets() {
        assertEquals(List.of("prevote", "checkquorum"),
                config("0", "--protection", "[PreVote, checkquorum]").protection());
        assertEquals(List.of(), config("0", "--protection", "[]").protection());
    }

    @Test
    void whatAnAliasOrASecondDocumentSaysIsNotDroppedInSilence() throws IOException {
        assertEquals("node.yaml:3: data-dir: YAML aliases (*name) are not supported. Repeat the value instead.",
                fileRefusal("id: 0", "listen: &here 127.0.0.1:7081", "data-dir: *here"));
        assertTrue(fileRefusal("id: 0", "---", "heartbeat: 20").contains(": the file contains a second YAML"
                + " document. Remove the '---'"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileIsReadHoweverAnEditorSavedIt(String charset) throws IOException {
        Path file = Files.write(temporary.resolve("node.yaml"),
                "\uFEFFid:\t1\r\nseed: 5\r\n".getBytes(Charset.forName(charset)));
        assertEquals(5, config("--config", file.toString()).seed());
    }

    @Test
    void anotherEncodingIsToldWithItsLine() throws IOException {
        Path file = Files.write(temporary.resolve("node.yaml"),
                "id: 1\ndata-dir: B\u00fcro\n".getBytes(StandardCharsets.ISO_8859_1));
        assertTrue(refusal("--config", file.toString()).startsWith("--config " + file + ":2: invalid UTF-8 text."));
    }

    @Test
    void nodesOfTwoProtocolsAreOfTwoClusters() {
        NodeConfig raft = config("0");
        NodeConfig paxos = config("0", "--protocol", "paxos");
        assertEquals(Optional.empty(), raft.paxos());
        assertEquals(Optional.of(OnConflict.HAND_ON), paxos.paxos());
        assertEquals(Optional.of(OnConflict.RACE),
                config("0", "--protocol", "paxos", "--conflicts", "race").paxos());
        assertNotEquals(raft.cluster(), paxos.cluster());
        assertEquals(raft.cluster(), paxos.clusterOfOtherProtocol());
    }

    @Test
    void everyKeyIsAFlagInTheHelp() {
        Map<Key, GivenValue> settings = Flags.read(new String[]{"0", "--seed", "3"});
        assertEquals(new GivenValue("--seed", "3"), settings.get(Key.SEED));
        assertEquals(null, Flags.read(new String[]{"--help"}));
    }
}

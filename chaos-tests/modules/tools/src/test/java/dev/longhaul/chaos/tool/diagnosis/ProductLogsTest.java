package dev.longhaul.chaos.tool.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.text.BadFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProductLogsTest {
    private static final Fixture ETCD = new Fixture("etcd");
    private static final String WON = "2026-05-01 10:00:00.000000 I | raft: a1 became leader at term 7";

    @TempDir
    private Path directory;

    private Path file(String name, String... lines) throws IOException {
        return Files.write(directory.resolve(name), List.of(lines));
    }

    private static void assertRefused(String message, Path... files) {
        assertThatThrownBy(() -> Fixture.diagnose("etcd", List.of(files))).isInstanceOf(BadFile.class)
                .hasMessageContaining(message);
    }

    private static List<Cause> causes(String system, Path... files) {
        return Fixture.diagnose(system, List.of(files)).stream().map(Period::cause).toList();
    }

    /** Real processes whose leader was paused, killed and stopped. Then both followers were paused. */
    @Test
    void oldVersionsOfEtcdAreRead() {
        assertThat(causes("etcd", new Fixture("etcd-3.4").files().toArray(Path[]::new))).containsExactly(Cause.PAUSE,
                Cause.RESTART, Cause.PLANNED, Cause.QUORUM);
    }

    @Test
    void aTermThatEtcd31GivesAWrongLeaderIsNoElection() {
        assertThat(Fixture.diagnose("etcd", new Fixture("etcd-3.1").files())).extracting(period -> period.end().term())
                .containsExactly(3L, 5L, 6L, 7L, 9L);
    }

    @ParameterizedTest
    @CsvSource({"openbao, 2", "consul, 2", "etcd, 1"})
    void theLogsShowTheTimeout(String system, long seconds) {
        assertThat(ProductLogs.read(new Fixture(system).files()).timeouts()).containsExactly(seconds * Event.SECOND);
    }

    @ParameterizedTest
    @CsvSource({"etcd, ETCD_JSON", "openbao, HASHICORP_JSON", "patroni, PATRONI_TEXT"})
    void concatenatedNodesAreSeparatedButInterleavedOnesAreRefused(String system, LogFormat format) throws IOException {
        Fixture fixture = new Fixture(system);
        List<Fixture.Line> lines = IntStream.range(0, 3).mapToObj(fixture::lines).flatMap(List::stream).toList();
        Path concatenated = file("a",
                lines.stream().map(line -> format.render(line, Duration.ZERO)).toArray(String[]::new));
        Path interleaved = file("b", lines.stream().sorted(Comparator.comparing(Fixture.Line::time))
                .map(line -> format.render(line, Duration.ZERO)).toArray(String[]::new));

        assertThat(causes(system, concatenated)).isEqualTo(causes(system, fixture.files().toArray(Path[]::new)));
        assertRefused("b: the lines of several nodes are mixed", interleaved);
    }

    @Test
    void aReversedLogIsRefused() throws IOException {
        List<String> lines = new ArrayList<>(
                ETCD.lines(0).stream().map(line -> LogFormat.ETCD_JSON.render(line, Duration.ZERO)).toList());
        Collections.reverse(lines);

        assertRefused("the newest lines come first", Files.write(directory.resolve("a"), lines));
    }

    @Test
    void twoClustersAreRefused() throws IOException {
        assertRefused("two leaders in term 7", file("a", WON),
                file("b", WON.replace("a1", "b2").replace("10:", "11:")));
    }

    @Test
    void aLogOfAnotherProgramIsRefusedWithoutAQuotation() throws IOException {
        Path file = file("nginx.log",
                Collections.nCopies(5, "2026/05/01 10:00:00 [error] secret").toArray(String[]::new));

        assertThat(ProductLogs.isLog(file)).isTrue();
        assertThatThrownBy(() -> ProductLogs.read(List.of(file))).hasMessageContaining("nginx.log: no line of etcd")
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty.log", "etcd.zst"})
    void anUnreadableLogIsNotTakenForAConfiguration(String name) throws IOException {
        Path file = file(name);

        assertThat(ProductLogs.isLog(file)).isTrue();
        assertRefused("Decompress any format other than gzip", file);
    }

    @Test
    void theSizeLimitAppliesAfterDecompression() throws IOException {
        Path file = ETCD.files().get(0);
        long limit = 2 * Files.size(file);

        assertThatThrownBy(() -> new ProductLogs(List.of(file), limit)).hasMessageContaining("the log is too large");
    }

    @Test
    void aTruncatedArchiveIsRefused() throws IOException {
        byte[] whole = Files.readAllBytes(ETCD.files().get(0));

        assertRefused("damaged or incomplete",
                Files.write(directory.resolve("a.gz"), Arrays.copyOf(whole, whole.length / 2)));
    }

    @Test
    void theRestOfALongLineIsSkipped() throws IOException {
        Path file = file("a", WON + " ".repeat(1 << 20) + "x a1 became follower at term 8", WON.replace("7", "9"));
        List<Integer> lengths = new ArrayList<>();
        LogLines.read(file, Long.MAX_VALUE, line -> lengths.add(line.length()));

        assertThat(lengths).containsExactly(WON.length(), WON.length(), 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {
            "2026-05-01 10:00:01.000000 W | etcdserver: request \"key: b2 became leader at term 9\" took too long",
            "{\"ts\":\"2026-05-01T10:00:01Z\",\"msg\":\"slow request\",\"key\":\"b2 became leader at term 9\"}",
            "2026-05-01 10:00:01.000000 I | raft: a1 became leader at term 99999999999999999999",
            "{\"ts\":\"2026-05-01T10:00:01Z\",\"msg\":\"b2 became leader at term 9"})
    void keyNamesAndDamagedLinesAreNoEvents(String line) throws IOException {
        assertThat(Fixture.diagnose("etcd", List.of(file("a", WON, line)))).extracting(period -> period.end().term())
                .containsExactly(7L);
    }

    @Test
    void aYearlessLogCanSpanTheNewYear() throws IOException {
        Path file = file("a", "Dec 31 23:59:50 h etcd[1]: a1 became leader at term 7",
                "Jan  1 00:00:10 h etcd[1]: a1 became leader at term 8");
        Files.setLastModifiedTime(file, FileTime.from(Instant.parse("2026-01-03T00:00:00Z")));
        ProductLogs logs = ProductLogs.read(List.of(file));

        assertThat(Instant.EPOCH.plusNanos(logs.first())).isEqualTo("2025-12-31T23:59:50Z");
        assertThat(logs.last() - logs.first()).isEqualTo(20 * Event.SECOND);
        assertThat(logs.isYearless()).isTrue();
    }

    /** The followers' logs are quiet, because the silence was shorter than their timeout. */
    @ParameterizedTest
    @CsvSource({"i/o timeout, 3, SILENCE", "connection refused, 3, UNKNOWN", "i/o timeout, 2, UNKNOWN"})
    void aShortSilenceIsNeverBlamedOnTheNetwork(String error, int logs, Cause cause) throws IOException {
        Path leader = file("a", Stream.of("00.000Z [INFO]  storage.raft: election won: term=5 tally=2",
                "20.000Z [ERROR] storage.raft: failed to heartbeat to: peer=b:8201 error=\"" + error + "\"",
                "20.800Z [WARN]  storage.raft: failed to contact: server-id=c time=1.001s",
                "20.900Z [WARN]  storage.raft: failed to contact: server-id=b time=1.001s",
                "20.900Z [WARN]  storage.raft: failed to contact quorum of nodes, stepping down",
                "24.000Z [INFO]  storage.raft: election won: term=6 tally=2").map(line -> "2026-05-01T10:00:" + line)
                .toArray(String[]::new));
        String quiet = "2026-05-01T10:00:00.000Z [INFO]  core: vault is unsealed";
        Path[] files = {leader, file("b", quiet), file("c", quiet)};

        assertThat(causes("vault", Arrays.copyOf(files, logs))).endsWith(cause);
    }

    @Test
    void aPromotionAtTheStartOfALogEndsTheOtherNodesPeriod() throws IOException {
        Path old = file("a", "2026-05-01 10:00:00,000 INFO: no action. I am (a), the leader with the lock",
                "2026-05-01 10:00:17,000 WARNING: Request failed to c: POST http://c:8008/patroni (timed out)",
                "2026-05-01 10:00:18,000 INFO: demoting self because DCS is not accessible and I was a leader");
        Path next = file("b", "2026-05-01 10:00:30,000 INFO: promoted self to leader by acquiring session lock");

        assertThat(Fixture.diagnose("patroni", List.of(old, next))).singleElement().satisfies(period -> {
            assertThat(period.cause()).isEqualTo(Cause.ISOLATED);
            assertThat(period.length().shortest()).isEqualTo(12 * Event.SECOND);
        });
    }

    @Test
    void removedMembersAreNoPartOfALostQuorum() throws IOException {
        String at = "2026-05-01 10:0%s.000000 I | ";
        List<Path> files = new ArrayList<>(List.of(file("a", at.formatted("0:00") + "raft: a1 became leader at term 7",
                at.formatted("5:02") + "raft: a1 stepped down to follower since quorum is not active")));
        for (String name : List.of("b", "c")) {
            files.add(file(name, at.formatted("5:00") + "pkg/osutil: received terminated signal, shutting down"));
            files.add(
                    file("old-" + name, at.formatted("1:00") + "etcdserver: the member has been permanently removed"));
        }

        assertThat(Fixture.diagnose("etcd", files).getLast().finding().down())
                .containsExactly(directory.resolve("b").toString(), directory.resolve("c").toString());
    }

    @Test
    void aRecoveryAsTheOnlyVoterEndsAPeriod() throws IOException {
        Path log = file("a", Stream.of("00:00.000Z [INFO]  storage.raft: election won: term=5 tally=2",
                "01:00.000Z [WARN]  storage.raft: failed to contact: server-id=b time=1.001s",
                "01:00.000Z [WARN]  storage.raft: failed to contact quorum of nodes, stepping down",
                "31:00.000Z [INFO]  storage.raft: election won: term=6 tally=1").map(line -> "2026-05-01T10:" + line)
                .toArray(String[]::new));

        assertThat(Fixture.diagnose("vault", List.of(log)).getLast().length().shortest())
                .isBetween(1800 * Event.SECOND, 1801 * Event.SECOND);
    }

    @ParameterizedTest
    @CsvSource({"8, NONE", "11, MISSING"})
    void oneEtcdLogGivesNoRateIfItSkipsTerms(int term, Coverage.Limit limit) throws IOException {
        String note = "2026-05-01 10:0%d:00.000000 I | raft: raft.node: a1 changed leader from %s at term %d";
        ProductLogs logs = ProductLogs
                .read(List.of(file("a", note.formatted(0, "b2 to c3", 7), note.formatted(5, "c3 to b2", term))));

        assertThat(logs.coverage(logs.history(Fixture.timers("etcd"))).limit()).isEqualTo(limit);
    }

    @Test
    void aCampaignSoonAfterATransferIsNoSecondLoss() throws IOException {
        Path log = file("a", Stream.of("00.000Z [WARN]  core: stepping down from active operation to standby",
                "00.500Z [INFO]  storage.raft: entering follower state",
                "08.000Z [WARN]  storage.raft: heartbeat timeout reached, starting election: last-leader-addr=b:8201",
                "08.010Z [INFO]  storage.raft: entering follower state").map(line -> "2026-05-01T10:00:" + line)
                .toArray(String[]::new));

        assertThat(causes("vault", log)).containsExactly(Cause.PLANNED);
    }

    /** The leader heard nothing from 09 s to 20 s. */
    @Test
    void aGapCountsFromTheSuccessorsFirstTimeout() throws IOException {
        String at = "2026-05-01T10:00:%s.000Z [INFO]  storage.raft: %s";
        Path old = file("a", at.formatted("00", "election won: term=5 tally=2"),
                at.formatted("10", "failed to contact: server-id=b time=1.001s"),
                at.formatted("10", "failed to contact quorum of nodes, stepping down"));
        Path next = file("b", at.formatted("13", "heartbeat timeout reached: last-leader=a:8201"),
                at.formatted("14", "entering follower state"), at.formatted("19", "heartbeat timeout: last-leader="),
                at.formatted("19", "election won: term=6 tally=2"),
                at.formatted("20", "pipelining replication: peer={Voter a a:8201}"));

        assertThat(Fixture.diagnose("vault", List.of(old, next)).getLast().finding().gap().longest())
                .isGreaterThanOrEqualTo(11 * Event.SECOND);
    }

    @Test
    void systemdsStopCountsInAnyTimeZone() throws IOException {
        String prefix = "2026-05-01T10:00:%s+0200 %s ";
        String line = prefix + "patroni[9]: 2026-05-01 10:00:%1$s,000 INFO: %s";
        Path journal = file("a", line.formatted("00", "a", "no action. I am (a), the leader with the lock"),
                prefix.formatted("04", "a") + "systemd[1]: Stopping patroni.service - Runners to orchestrate",
                line.formatted("01", "b", "no action. I am (b), a secondary, and following a leader (a)"),
                line.formatted("07", "b", "promoted self to leader by acquiring session lock"));

        assertThat(Fixture.diagnose("patroni", List.of(journal))).singleElement().satisfies(period -> {
            assertThat(period.cause()).isEqualTo(Cause.PLANNED);
            assertThat(period.length()).isEqualTo(new Bounds(3 * Event.SECOND, 3 * Event.SECOND));
        });
    }

    /** From a partition on a saturated host. */
    @Test
    void aSlightlyLateLeaseCheckIsNoPause() throws IOException {
        assertThat(causes("vault", file("a", Stream.of("00.000Z [INFO]  storage.raft: election won: term=5 tally=2",
                "20.900Z [WARN]  storage.raft: failed to contact: server-id=b time=1.19s",
                "20.900Z [WARN]  storage.raft: failed to contact quorum of nodes, stepping down",
                "40.000Z [INFO]  storage.raft: election won: term=6 tally=2").map(line -> "2026-05-01T10:00:" + line)
                .toArray(String[]::new)))).endsWith(Cause.UNKNOWN);
    }

    @Test
    void aSilentPatroniIsNotPausedIfItDeduplicatesItsLog() throws IOException {
        Path old = file("a", "2026-05-01 10:00:00,000 INFO: no action. I am (a), the leader with the lock",
                "2026-05-01 10:05:00,000 INFO: Lock owner: a; I am a",
                "2026-05-01 10:05:05,000 ERROR: failed to update leader lock");
        Path next = file("b",
                "2026-05-01 10:00:00,000 INFO: no action. I am (b), a secondary, and following a leader (a)",
                "2026-05-01 10:05:30,000 INFO: promoted self to leader by acquiring session lock");

        assertThat(causes("patroni", old, next)).containsExactly(Cause.DCS);
    }

    @Test
    void configurationFilesAreNoLogs() throws IOException {
        assertThat(List.of(file("a", "# 2026-05-01 10:00:00 etcd[1]: too slow", "election-timeout: 5000"),
                file("b", "{\"metadata\":{\"creationTimestamp\":\"2026-05-01T10:00:00Z\"},\"data\":{}}"), file("c"),
                directory, directory.resolve("absent"))).noneMatch(ProductLogs::isLog);
    }
}

package dev.longhaul.chaos.product.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.results.record.Role;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Lines that real servers have printed. */
class LogReaderTest {
    private static final String ETCD = "{\"level\":\"info\",\"ts\":\"2026-11-23T07:32:30.343934Z\",\"logger\":\"raft\","
            + "\"caller\":\"v3@v3.6.0/raft.go:970\",\"msg\":\"%s\"}";
    private static final String OPENBAO = "{\"@level\":\"info\",\"@message\":\"%s\",\"@module\":\"core\","
            + "\"@timestamp\":\"2026-12-17T21:13:06.948141Z\"%s}";
    private final Map<String, Integer> ids = new HashMap<>();

    private LogReader reader(String system, int node) {
        return new LogReader(SystemFiles.load(system).roles().log().orElseThrow(), node, ids, ClusterNames::nodeIn);
    }

    @Test
    void aLineTellsRoleTermAndMomentToTheMicrosecond() {
        Sign sign = reader("etcd", 2).read(ETCD.formatted("c5103caa87191a24 became leader at term 2")).get(0);

        assertEquals(Optional.of(Role.Leader), sign.role());
        assertEquals(OptionalLong.of(2), sign.term());
        assertEquals(Optional.of(2), sign.leader());
        Instant moment = Instant.parse("2026-11-23T07:32:30.343934Z");
        assertEquals(moment.getEpochSecond() * 1_000_000_000 + moment.getNano(), sign.at());
        assertEquals(1000, sign.error());
    }

    /** As zap writes it unless it is told otherwise. */
    @Test
    void aStampCanBeANumberOfSeconds() {
        String line = ETCD.replace("\"2026-11-23T07:32:30.343934Z\"", "1797926789.216935");

        Sign sign = reader("etcd", 2).read(line.formatted("c5103caa87191a24 became leader at term 2")).get(0);

        assertEquals(1_797_926_789_216_935_000L, sign.at());
    }

    @Test
    void followersNameTheirLeaderByTheIdThatItsOwnLogHas() {
        reader("etcd", 2).read(ETCD.formatted("c5103caa87191a24 became follower at term 1"));

        Sign sign = reader("etcd", 0)
                .read(ETCD.formatted("raft.node: 6a0ec96bd419896 elected leader c5103caa87191a24 at term 2")).get(0);

        assertEquals(Optional.of(2), sign.leader());
        assertEquals(Optional.empty(), sign.role());
    }

    @Test
    void aLostLeaderIsNobody() {
        Sign sign = reader("etcd", 0)
                .read(ETCD.formatted("raft.node: 6a0ec96bd419896 lost leader c5103caa87191a24 at term 2")).get(0);

        assertEquals(Optional.of(Sign.NOBODY), sign.leader());
    }

    @Test
    void aVoluntaryStepDownEndsLeadershipOnPostgresql() {
        String line = OPENBAO.formatted("stepping down from active operation to standby", "");

        for (String system : List.of("openbao-postgres", "openbao-patroni", "openbao-replica")) {
            assertEquals(List.of(Optional.of(Role.Follower)),
                    reader(system, 0).read(line).stream().map(Sign::role).toList(), system);
        }
    }

    @Test
    void anElectedNodeIsActiveOnlyWhenItsSetUpIsComplete() {
        LogReader reader = reader("openbao", 1);
        String complete = OPENBAO.formatted("post-unseal setup complete", "");

        assertEquals(List.of(), reader.read(complete), "the same line ends the start of a standby");
        Sign won = reader.read(OPENBAO.formatted("election won", ",\"tally\":2,\"term\":4")).get(0);
        Sign locked = reader.read(OPENBAO.formatted("acquired lock, enabling active operation", "")).get(0);
        Sign active = reader.read(complete).get(0);

        assertEquals(Optional.of(Role.Leader), won.role());
        assertEquals(OptionalLong.of(4), won.term());
        assertEquals(Optional.empty(), won.active());
        assertTrue(locked.committed());
        assertEquals(Optional.of(true), active.active());
        assertEquals(List.of(), reader.read(complete), "once is enough");
    }

    @Test
    void whereNoTermsAreCountedEachNewLeaderBeginsOne() {
        Sign sign = reader("openbao-postgres", 1)
                .read(OPENBAO.formatted("acquired lock, enabling active operation", "")).get(0);

        assertEquals(Optional.of(Role.Leader), sign.role());
        assertEquals(OptionalLong.of(Sign.NEXT), sign.term());
    }

    @Test
    void nonsenseAndFloodsArePassedOver() {
        LogReader reader = reader("openbao", 1);

        for (String line : List.of("", "==> OpenBao server configuration:", "{", "[]", "{\"@message\":7}",
                "{\"@message\":\"election won\"}", "{\"@message\":\"election won\",\"@timestamp\":\"soon\"}",
                OPENBAO.formatted("election won", ",\"noise\":\"" + "x".repeat(1 << 20) + "\""))) {
            assertEquals(List.of(), reader.read(line));
        }
        assertTrue(reader.read(OPENBAO.formatted("entering follower state", "")).size() == 1);
    }

    @Test
    void aLogOfTextIsReadByAPattern() {
        LogForm form = new LogForm(Optional.empty(), Optional.empty(),
                Optional.of(java.util.regex.Pattern.compile("^(?<time>\\S+) \\[.*?] (?<message>.*)$")),
                List.of(new LogRule(java.util.regex.Pattern.compile("^LEADING$"), Optional.empty(),
                        Optional.of(Role.Leader), Optional.empty(), false, false, Optional.empty(), false, false)));

        Sign sign = new LogReader(form, 0, ids, ClusterNames::nodeIn).read("2026-11-23T07:32:30.343Z [myid:3] LEADING")
                .get(0);

        assertEquals(Optional.of(Role.Leader), sign.role());
        assertEquals(1_000_000, sign.error());
    }
}

package dev.longhaul.chaos.product.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Answer.Kind;
import dev.longhaul.chaos.client.Belief;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.Operation;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.results.record.Routing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What real servers answered, and what they say that it means. */
class DialectTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Call PUT = new Call.Put("k", "v", SECOND);
    private static final Call PUT_IF = new Call.PutIf("k", 7, "v", SECOND);
    private static final Call GET = new Call.Get("k", false, SECOND);
    private static final String LOST = "{\"errors\":[\"1 error occurred:\\n\\t* leadership lost while committing log\\n\\n\"]}";

    private static Dialect dialect(String system) {
        return new Dialect(SystemFiles.load(system).operations(), Map.of("secret.token", "s.abc"),
                ClusterNames::nodeIn);
    }

    @Test
    void etcdIsAskedInItsOwnSpelling() {
        HttpAsked asked = dialect("etcd").request(PUT);

        assertEquals("POST /v3/kv/put", asked.toString());
        assertEquals("{\"key\":\"aw==\",\"value\":\"dg==\"}", asked.body());
    }

    @Test
    void openbaoIsAskedWithTheTokenOfItsSetUpAndWithoutForwarding() {
        HttpAsked asked = dialect("openbao").request(PUT_IF);

        assertEquals(Map.of("X-Vault-Token", "s.abc", "X-Vault-No-Request-Forwarding", "true"), asked.headers());
        assertEquals("{\"options\":{\"cas\":7},\"data\":{\"v\":\"v\"}}", asked.body());
        assertFalse(asked.toString().contains("s.abc"), "a secret is in a text for people");
    }

    @Test
    void aReadFindsValueVersionAndTerm() {
        Answer told = dialect("etcd").answer(GET, 0, 200, """
                {"header":{"revision":"9","raft_term":"2"},"kvs":[{"key":"aw==","create_revision":"2",
                "mod_revision":"8","version":"3","value":"dg=="}],"count":"1"}""");

        assertEquals(new Answer(Kind.DONE, 2, -1, 8, "v"), told);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "etcd | 503 | {\"code\":14,\"message\":\"etcdserver: request timed out\"} | UNKNOWN",
            "etcd | 504 | {\"code\":4,\"message\":\"context deadline exceeded\"} | UNKNOWN",
            "etcd | 429 | {\"code\":8,\"message\":\"etcdserver: too many requests\"} | REFUSED",
            "etcd | 429 | {\"code\":8,\"message\":\"etcdserver: mvcc: database space exceeded\"} | UNKNOWN",
            "openbao-forwarding | 307 | `` | UNKNOWN",
            "openbao-forwarding | 503 | {\"errors\":[\"Vault is sealed\"]} | UNKNOWN",
            "openbao-forwarding | 403 | {\"errors\":[\"permission denied\"]} | REFUSED",
            "etcd | 200 | {\"header\":{\"revision\":\"2\",\"raft_term\":\"2\"}} | DONE",
            "openbao | 200 | {\"data\":{\"version\":1}} | DONE", "openbao | 307 | `` | NOT_LEADER",
            "openbao | 500 | {\"errors\":[\"local node not active but active cluster node not found\"]} | NOT_LEADER",
            "openbao | 503 | {\"errors\":[\"Vault is sealed\"]} | NOT_LEADER",
            "openbao | 403 | {\"errors\":[\"permission denied\"]} | REFUSED", "openbao | 502 | `` | UNKNOWN"})
    void anAnswerToAWriteMeansWhatItsMakerSays(String system, int status, String body, Kind kind) {
        assertEquals(kind, dialect(system).answer(PUT, 0, status, body).kind());
    }

    @Test
    void aForwardedWriteStaysUnknownIfItsRuleAlsoListsOtherStatuses(@TempDir Path folder) throws IOException {
        Path mixed = Files.writeString(folder.resolve("mixed.yaml"), """
                like: openbao
                title: Mixed statuses
                clients:
                  stay: 1 s
                  answers: [{status: [307, 503], is: not_leader}]
                """);

        assertEquals(Kind.UNKNOWN, dialect(mixed.toString()).answer(PUT, 0, 307, "").kind());
        assertEquals(Kind.NOT_LEADER, dialect(mixed.toString()).answer(GET, 0, 307, "").kind());
    }

    @Test
    void aReadThatWasPassedOnInVainCanBeAskedOfAnotherNode() {
        assertEquals(Kind.NOT_LEADER, dialect("openbao-forwarding").answer(GET, 0, 307, "").kind());
    }

    @Test
    void aLeaderWhoseAddressNobodyKnowsIsALeaderAllTheSame() {
        assertEquals(Belief.SOMEBODY, dialect("openbao").answer(new Call.Status(), 0, 200,
                "{\"ha_enabled\":true,\"is_self\":false,\"leader_address\":\"http://10.0.1.5:8200\"}").leader());
        assertEquals(Belief.NOBODY, dialect("openbao").answer(new Call.Status(), 0, 200,
                "{\"ha_enabled\":true,\"is_self\":false,\"leader_address\":\"\"}").leader());
    }

    @Test
    void aWriteDuringWhichLeadershipWasLostMayHaveBeenDone() {
        assertEquals(Kind.UNKNOWN, dialect("openbao").answer(PUT, 0, 500, LOST).kind());
    }

    @Test
    void aFailedComparisonIsAConflictWithTheVersionThatIsThere() {
        Answer told = dialect("etcd").answer(PUT_IF, 0, 200, """
                {"header":{"revision":"9","raft_term":"2"},"responses":[{"response_range":{"header":{"revision":"9"},
                "kvs":[{"key":"aw==","mod_revision":"8","value":"dg=="}],"count":"1"}}]}""");

        assertEquals(new Answer(Kind.CONFLICT, 2, -1, 8, ""), told);
        assertEquals(Kind.CONFLICT, dialect("openbao").answer(PUT_IF, 0, 400,
                "{\"errors\":[\"check-and-set parameter did not match the current version\"]}").kind());
    }

    @Test
    void aLeaderIsTheNodeThatCallsItselfOneOrThatAnotherNames() {
        String etcd = "{\"header\":{\"member_id\":\"5\",\"raft_term\":\"2\"},\"leader\":\"%s\",\"raftTerm\":\"2\"}";

        assertEquals(1, dialect("etcd").answer(new Call.Status(), 1, 200, etcd.formatted("5")).leader());
        assertEquals(-1, dialect("etcd").answer(new Call.Status(), 1, 200, etcd.formatted("6")).leader());
        assertEquals(2, dialect("openbao").answer(new Call.Status(), 0, 200,
                "{\"ha_enabled\":true,\"is_self\":false,\"leader_address\":\"http://n2:8402\"}").leader());
    }

    @Test
    void etcdClientsAvoidLearnersAndMembersWithoutALeader() {
        Dialect etcd = dialect("etcd");
        for (String body : List.of("{\"errors\":[\"etcdserver: no leader\"]}", "{\"isLearner\":true}")) {
            assertEquals(Answer.Kind.NOT_LEADER, etcd.answer(new Call.Status(), 0, 200, body).kind());
        }
        assertEquals(Answer.Kind.DONE, etcd.answer(new Call.Status(), 0, 200, "{\"leader\":\"6\"}").kind());
        assertEquals(Routing.NEAREST, SystemFiles.load("etcd-tls").routing());
        assertEquals(Routing.LEADER, SystemFiles.load("etcd-leader").routing());
    }

    @Test
    void aNodeThatKnowsNoLeaderNamesNone() {
        assertEquals(-1, dialect("etcd").answer(new Call.Status(), 0, 200,
                "{\"header\":{\"member_id\":\"5\"},\"raftTerm\":\"2\",\"errors\":[\"etcdserver: no leader\"]}")
                .leader());
    }

    @Test
    void readsThatPromiseLessAreNamedAsSuch() {
        assertTrue(dialect("etcd").strict(Operation.Kind.GET));
        assertFalse(dialect("etcd").strict(Operation.Kind.STALE_GET));
        assertFalse(dialect("openbao").has().contains(Operation.Kind.STALE_GET));
    }

    @Test
    void whatTheSystemHasNoOperationForIsRefused() {
        assertThrows(IllegalArgumentException.class,
                () -> dialect("openbao").request(new Call.Append("k", "v", SECOND)));
    }

    @Test
    void shippedSecretsManagersLogInWithoutTheClientsToken() {
        for (String name : List.of("openbao", "vault", "openbao-patroni", "openbao-postgres", "openbao-replica")) {
            assertEquals("", SystemFiles.load(name).login().orElseThrow().ask().headers().get("X-Vault-Token").text());
        }
        assertEquals(Optional.empty(), SystemFiles.load("etcd").login());
    }

    @Test
    void forwardingOmitsOnlyTheHeaderThatPreventsIt() {
        Dialect openbao = new Dialect(SystemFiles.load("openbao").operations(), Map.of("secret.token", "s.abc"),
                ClusterNames::nodeIn);

        Call write = new Call.Put("k", "v", 1);

        assertEquals(Map.of("X-Vault-Token", "s.abc"), openbao.forwardableRequest(write).headers());
        assertEquals("true", openbao.request(write).headers().get("X-Vault-No-Request-Forwarding"));
    }
}

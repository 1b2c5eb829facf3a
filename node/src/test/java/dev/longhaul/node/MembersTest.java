package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that join and leave a cluster that runs, over real sockets. */
class MembersTest {
    private static final String[] FLAGS = {"--election-timeout", "1000-2000", "--segment-bytes", "65536"};

    @TempDir
    private Path temporary;
    private int written;

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(60)).until(condition);
    }

    private static String members(LocalNodes nodes, int id) {
        return nodes.get(id, "/members").body().replaceAll("\"address\":\"[^\"]*\"", "")
                .replaceAll("[^0-9a-z,:\\[]", "")
                .replaceAll(".*\\[", "").replaceAll("id:|role:", "").replace(",,", " ").replaceAll(",$", "");
    }

    private static boolean knows(LocalNodes nodes, int id, String members) {
        return members(nodes, id).equals(members);
    }

    /** Asks whoever leads, again when that is lost meanwhile, until another node knows that it is done. */
    private static void remove(LocalNodes nodes, int id, int asked) {
        await(() -> {
            String leader = nodes.status(asked, "leader");
            if (!leader.equals("null")) {
                nodes.send(Integer.parseInt(leader), "DELETE", "/members/" + id, "");
            }
            return !members(nodes, asked).contains(id + ",");
        });
    }

    private void write(LocalNodes nodes, int asked, int times) {
        for (int i = 0; i < times; i++) {
            written++;
            String value = "x".repeat(3000) + written;
            await(() -> nodes.send(asked, "PUT", "/kv/k", value, "Longhaul-Timeout-Ms", "3000").statusCode() == 200);
        }
    }

    private void assertReads(LocalNodes nodes, int... ids) {
        for (int id : ids) {
            assertEquals("x".repeat(3000) + written, nodes.read(id, "/kv/k").body(), () -> "node " + id);
        }
    }

    @Tag("extended")
    @Test
    void aNodeJoinsByOneCommandAndStaysAMemberOverRestarts() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, 3, FLAGS)) {
            await(() -> nodes.leader() >= 0);
            write(nodes, 0, 60);
            nodes.join(3);
            await(() -> knows(nodes, 3, "0,voter 1,voter 2,voter 3,voter"));
            write(nodes, 3, 1);
            assertTrue(nodes.remarks.isEmpty(), nodes.remarks::toString);
            // whoever was away meanwhile hears of the new member, perhaps from itself
            for (int id = 0; id < 4; id++) {
                nodes.stop(id);
            }
            for (int id = 0; id < 4; id++) {
                nodes.start(id);
            }
            await(() -> nodes.leader() >= 0);
            write(nodes, 3, 1);
            assertReads(nodes, 0, 1, 2, 3);
            // The relay of a stopped node still accepts connections, so a slow restart causes this warning.
            assertTrue(nodes.remarks.stream().allMatch(text -> text.contains("closes them immediately")),
                    nodes.remarks::toString);
        }
    }

    /** Its log ends before the new member was added: it does not know where that is. */
    @Tag("extended")
    @Test
    void aNodeThatWasAwayFollowsALeaderThatItDoesNotKnow() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, 3, FLAGS)) {
            await(() -> nodes.leader() >= 0);
            write(nodes, 0, 1);
            int away = (nodes.awaitLeader() + 1) % 3;
            nodes.stop(away);
            nodes.join(3);
            int asked = (away + 1) % 3;
            await(() -> members(nodes, asked).endsWith("3,voter"));
            await(() -> {
                int leader = nodes.leader();
                if (leader >= 0 && leader != 3) {
                    nodes.send(leader, "POST", "/leader?to=3", "");
                }
                return leader == 3;
            });
            nodes.start(away);
            await(() -> members(nodes, away).endsWith("3,voter"));
            write(nodes, away, 1);
            assertReads(nodes, 0, 1, 2, 3);
        }
    }

    /** The others know it for no member when they have the entry, and must answer it all the same. */
    @Tag("extended")
    @Test
    void aLeaderThatRemovesItselfHearsThatItIsDone() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, 3, "--election-timeout", "8000-9000", "--heartbeat", "200")) {
            await(() -> nodes.leader() >= 0);
            write(nodes, 0, 1);
            int leader = nodes.leader();
            HttpResponse<String> answer = nodes.send(leader, "DELETE", "/members/" + leader, "");
            assertEquals(200, answer.statusCode(), answer.body());
        }
    }

    @Tag("extended")
    @Test
    void aLeaderIsRemovedAndTheOthersGoOn() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, 3, FLAGS)) {
            await(() -> nodes.leader() >= 0);
            write(nodes, 0, 1);
            int removed = nodes.awaitLeader();
            int next = (removed + 1) % 3;
            int last = (removed + 2) % 3;
            remove(nodes, removed, next);
            nodes.stop(removed);
            await(() -> nodes.leader() >= 0);
            write(nodes, next, 1);
            assertReads(nodes, next, last);
            remove(nodes, next, last);
            nodes.stop(next);
            write(nodes, last, 1);
            assertReads(nodes, last);
        }
    }

    @Test
    void whatCannotBeIsRefusedWithAReason() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, 1, FLAGS)) {
            await(() -> nodes.leader() == 0);
            write(nodes, 0, 1);
            refused(nodes, "DELETE", "/members/7", 409, "no such member");
            refused(nodes, "DELETE", "/members/0", 409, "no member that can become leader");
            refused(nodes, "DELETE", "/members/x", 400, "id is not an integer");
            refused(nodes, "POST", "/members?id=3", 400, "HOST:PORT at which the other members reach the new node");
            refused(nodes, "POST", "/members?id=3&address=127.0.0.1:1&role=king", 400, "voter, learner or witness");
            refused(nodes, "PUT", "/members", 405, "GET, POST");
            refused(nodes, "POST", "/members/3", 405, "DELETE");
        }
    }

    private static void refused(LocalNodes nodes, String method, String target, int status, String reason) {
        HttpResponse<String> answer = nodes.send(0, method, target, "");
        assertEquals(status, answer.statusCode(), answer.body());
        assertTrue(answer.body().contains(reason), answer.body());
    }

    @Tag("long")
    @Test
    void aWitnessVotesAndServesNoClients() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, 1, FLAGS)) {
            await(() -> nodes.leader() == 0);
            write(nodes, 0, 1);
            nodes.join(1, "--role", "witness");
            await(() -> knows(nodes, 1, "0,voter 1,witness"));
            refused(nodes, "POST", "/leader?to=1", 409, "no reachable member can take over");
            HttpResponse<String> read = nodes.get(1, "/kv/k?read=stale");
            assertEquals(503, read.statusCode());
            assertTrue(read.body().contains("a witness does not serve clients"), read.body());
            write(nodes, 0, 1);
            assertReads(nodes, 0);
        }
    }

    /** Its votes are gone with its data: a majority without data can lose acknowledged writes. */
    @Tag("extended")
    @Test
    void aMemberWhoseDataAreGoneIsNotTakenForANewOne() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, 1, FLAGS)) {
            await(() -> nodes.leader() == 0);
            nodes.join(1);
            await(() -> knows(nodes, 1, "0,voter 1,voter"));
            nodes.stop(1);
            Files.move(temporary.resolve("node-1"), temporary.resolve("gone"));
            String said = assertThrows(BadConfig.class, () -> nodes.start(1)).getMessage();
            assertTrue(said.contains("node 1 is already a member") && said.contains("remove the member first"), said);
        }
    }
}

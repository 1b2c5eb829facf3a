package dev.longhaul.chaos.product.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Answer.Kind;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemReader;
import dev.longhaul.chaos.product.request.MadeUpDriver.Said;
import dev.longhaul.text.yaml.Yaml;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What becomes of a client's write at a database, above all where nobody can say that it was done. */
@Timeout(30)
class SqlTransportTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Call PUT = new Call.Put("k", "it's", SECOND);
    private static final String SYSTEM = """
            title: Made up
            version: 1
            licence: none
            processes:
              node:
                images: [none]
                ports: {sql: clients}
                command: [/node]
            ready: {ask: SQL select 1}
            roles: {polls: [{ask: SQL select leader from state, every: 25 ms, leader: /0/leader}]}
            clients:
              connect: 'jdbc:made-up:${address}'
              operations:
                status: {ask: SQL select 1, answers: [{is: done}]}
                put:
                  ask: SQL insert into kv values ('${key|sql}', '${value|sql}') returning v
                  answers: [{status: 200, is: done, version: /0/v}, {text: '^25006 |^08S01 WSREP', is: not_leader}]
                get: {ask: SQL select v, answers: [{status: 200, has: /0, is: done, value: /0/v}, {status: 200, is: absent}]}
            """;

    private final EventLoop loop = new DefaultEventLoop();
    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
    private MadeUpDriver database;
    private Transport transport;

    @BeforeEach
    void open() throws SQLException {
        database = new MadeUpDriver();
        SystemDescriptor system = SystemReader.read("made-up.yaml", "made-up", Yaml.parse("made-up.yaml", SYSTEM));
        Wires wires = new Wires(loop, System::nanoTime, List.of(List.of(new InetSocketAddress("localhost", 1))));
        transport = new Connectors(new Contact(system, wires.addresses().get(0), Map::of, Optional.empty()))
                .clients(wires, new Dialect(system.operations(), Map.of(), ClusterNames::nodeIn)).of(0, node -> {});
    }

    @AfterEach
    void close() throws SQLException {
        loop.execute(transport::end);
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        database.close();
    }

    private String ask(Call call, long patience) throws InterruptedException {
        loop.execute(() -> transport.send(0, call, patience, new Transport.Exchange() {
            @Override
            public void answered(Answer answer) {
                told.add(answer.kind() + " " + answer.version() + answer.body());
            }

            @Override
            public void failed(boolean sent) {
                told.add(sent ? "perhaps" : "never sent");
            }
        }));
        return told.take();
    }

    @Test
    void aWriteThatIsAnsweredIsDoneAndItsTextStaysText() throws InterruptedException {
        database.answers.add(Said.value("7"));

        assertEquals(Kind.DONE + " 7", ask(PUT, 20 * SECOND));
        assertEquals("insert into kv values ('k', 'it''s') returning v", database.asked.take());
    }

    @Test
    void aStandbyDoesNotWrite() throws InterruptedException {
        database.answers.add(Said.failure("25006", "cannot execute INSERT in a read-only transaction"));

        assertEquals(Kind.NOT_LEADER + " 0", ask(PUT, 20 * SECOND));
    }

    @Test
    void aWriteWhoseAnswerIsLostMayHaveBeenDone() throws InterruptedException {
        database.answers.add(Said.failure("08006", "An I/O error occurred while sending to the backend."));
        assertEquals("perhaps", ask(PUT, 20 * SECOND));

        assertEquals("perhaps", ask(PUT, SECOND / 10), "the database is silent");

        database.answers.add(Said.value("8"));
        assertEquals(Kind.DONE + " 8", ask(PUT, 20 * SECOND), "over another connection");
    }

    /** The state is that of a lost connection; the number says that the server has sent it. */
    @Test
    void aNodeThatIsCutOffFromMostOthersAnswers() throws InterruptedException {
        database.answers.add(new Said(null,
                new SQLException("WSREP has not yet prepared node for application use", "08S01", 1047), null));

        assertEquals(Kind.NOT_LEADER + " 0", ask(PUT, 20 * SECOND));
    }

    @Test
    void aCommitThatGaveItsStandbyUpIsNotAcknowledged() throws InterruptedException {
        database.answers.add(new Said("9", null,
                new SQLWarning("canceling wait for synchronous replication due to user request", "01000")));

        assertEquals(Kind.UNKNOWN + " 0", ask(PUT, 20 * SECOND));
    }

    @Test
    void whereNoConnectionIsMadeNothingWasSent() throws InterruptedException {
        database.refusing = true;

        assertEquals("never sent", ask(PUT, 20 * SECOND));
        assertTrue(database.asked.isEmpty());
    }

    @Test
    void aReadWithoutARowFindsNothing() throws InterruptedException {
        database.answers.addAll(List.of(Said.value("v"), Said.value(null)));

        assertEquals(Kind.DONE + " 0v", ask(new Call.Get("k", false, SECOND), SECOND));
        assertEquals(Kind.ABSENT + " 0", ask(new Call.Get("k", false, SECOND), SECOND));
    }
}

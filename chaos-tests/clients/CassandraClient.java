import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.NodeUnavailableException;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import com.datastax.oss.driver.internal.core.connection.ConstantReconnectionPolicy;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * Cassandra client for one region. It uses the Java driver, and writes only with lightweight transactions. The protocol
 * is described in docs/reference/descriptor.md.
 */
final class CassandraClient {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final PrintStream ANSWERS = new PrintStream(new FileOutputStream(FileDescriptor.out), true,
            StandardCharsets.UTF_8);
    /** The nodes say it where no data centre is configured. */
    private static final String DATA_CENTRE = "datacenter1";
    private static final Duration PAUSE = Duration.ofMillis(100);
    /** Longer than any of the server's own: what it knows of a write is worth more than the driver's silence. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final List<CompletionStage<CqlSession>> nodes = new ArrayList<>();

    private CassandraClient(JsonNode addresses) {
        for (JsonNode address : addresses) {
            String[] parts = address.asText().split(":");
            nodes.add(session(new InetSocketAddress(parts[0], Integer.parseInt(parts[1]))));
        }
    }

    /**
     * One that knows one node alone: the others, of which the driver learns there, would be asked past the links of this region. With version 5 of its
     * protocol the driver cannot read the answer to a transaction that has timed out, and loses all others on the connection with it.
     */
    private static CompletionStage<CqlSession> session(InetSocketAddress node) {
        return CqlSession.builder().addContactPoint(node).withLocalDatacenter(DATA_CENTRE)
                .withNodeDistanceEvaluator(
                        (other, dataCentre) -> other.getEndPoint().resolve().equals(node) ? null : NodeDistance.IGNORED)
                .withConfigLoader(DriverConfigLoader.programmaticBuilder()
                        .withString(DefaultDriverOption.PROTOCOL_VERSION, "V4")
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, PATIENCE)
                        .withBoolean(DefaultDriverOption.RECONNECT_ON_INIT, true)
                        .withClass(DefaultDriverOption.RECONNECTION_POLICY_CLASS, ConstantReconnectionPolicy.class)
                        .withDuration(DefaultDriverOption.RECONNECTION_BASE_DELAY, PAUSE)
                        .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                        .withBoolean(DefaultDriverOption.METADATA_TOKEN_MAP_ENABLED, false).build())
                .buildAsync();
    }

    private CompletionStage<ObjectNode> carryOut(JsonNode asked) {
        CompletableFuture<CqlSession> connecting = nodes.get(asked.path("node").asInt()).toCompletableFuture();
        String what = asked.path("do").asText();
        if (!connecting.isDone() || connecting.isCompletedExceptionally()) {
            return CompletableFuture.completedFuture(is(asked.has("value") ? "not_leader" : "unknown"));
        }
        CqlSession session = connecting.join();
        String key = asked.path("key").asText();
        return switch (what) {
            case "ready" -> ask(session, "SELECT release_version FROM system.local").thenApply(rows -> is("done"));
            case "create_table" -> createTable(session);
            // whether it reaches enough others to serve
            case "status" -> read(session, "status").thenApply(rows -> is("done"));
            case "get" -> read(session, key).thenApply(rows -> {
                Row row = rows.one();
                return row == null ? is("absent") : is("done").put("value", row.getString("v"));
            });
            case "put" -> write(session, key, asked.path("value").asText());
            default -> CompletableFuture.completedFuture(is("refused"));
        };
    }

    /** Once all nodes know each other: then it is made once, and everywhere. */
    private CompletionStage<ObjectNode> createTable(CqlSession session) {
        return ask(session, "SELECT peer FROM system.peers_v2").thenCompose(peers -> peers.remaining() < nodes.size() - 1
                ? CompletableFuture.completedFuture(is("unknown"))
                : ask(session, "CREATE KEYSPACE IF NOT EXISTS kv WITH replication = {'class': 'SimpleStrategy',"
                        + " 'replication_factor': " + nodes.size() + "}")
                        .thenCompose(done -> ask(session, "CREATE TABLE IF NOT EXISTS kv.kv (k text PRIMARY KEY, v text)"))
                        .thenApply(done -> is("done")));
    }

    private static CompletionStage<AsyncResultSet> ask(CqlSession session, String statement, Object... values) {
        return session.executeAsync(SimpleStatement.newInstance(statement, values));
    }

    private static CompletionStage<AsyncResultSet> read(CqlSession session, String key) {
        return session.executeAsync(SimpleStatement.newInstance("SELECT v FROM kv.kv WHERE k = ?", key)
                .setConsistencyLevel(DefaultConsistencyLevel.SERIAL));
    }

    /** The condition makes a transaction of what is plainly a write. Where it is false the key has that value already. */
    private static CompletionStage<ObjectNode> write(CqlSession session, String key, String value) {
        return session.executeAsync(SimpleStatement
                .newInstance("UPDATE kv.kv SET v = ? WHERE k = ? IF v != ?", value, key, value).setIdempotent(false))
                .thenApply(rows -> is("done"));
    }

    /** Certainly not done is what no node has taken, and what one has refused as it sees too few others. */
    private static ObjectNode failed(JsonNode asked, Throwable why) {
        Throwable cause = why instanceof CompletionException ? why.getCause() : why;
        System.err.println(asked.path("do").asText() + ": " + cause);
        Collection<Throwable> all = cause instanceof AllNodesFailedException none
                ? none.getAllErrors().values().stream().flatMap(List::stream).toList()
                : List.of(cause);
        boolean untouched = all.stream()
                .allMatch(one -> one instanceof UnavailableException || one instanceof NodeUnavailableException);
        return is(untouched && asked.has("value") ? "not_leader" : "unknown");
    }

    private static ObjectNode is(String outcome) {
        return JSON.createObjectNode().put("is", outcome);
    }

    private static void answer(JsonNode asked, ObjectNode said) {
        ANSWERS.println(said.put("id", asked.path("id").asLong()));
    }

    public static void main(String[] none) throws IOException {
        // libraries may print to it
        System.setOut(System.err);
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        JsonNode start = JSON.readTree(requests.readLine());
        CassandraClient client = new CassandraClient(start.path("nodes"));
        answer(start, is("done"));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            JsonNode asked = JSON.readTree(line);
            if (asked.path("do").asText().equals("echo")) {
                answer(asked, is("done"));
            } else {
                client.carryOut(asked).whenComplete(
                        (said, why) -> answer(asked, why == null ? said : failed(asked, why)));
            }
        }
        System.exit(0);
    }
}

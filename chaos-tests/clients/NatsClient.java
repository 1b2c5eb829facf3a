import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nats.client.Connection;
import io.nats.client.Connection.Status;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamOptions;
import io.nats.client.KeyValue;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.StorageType;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * NATS key-value client for one region. It uses the Java client library, with one connection to each server. The
 * protocol is described in docs/reference/descriptor.md.
 */
final class NatsClient {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final PrintStream ANSWERS = new PrintStream(new FileOutputStream(FileDescriptor.out), true,
            StandardCharsets.UTF_8);
    private static final String BUCKET = "b";
    private static final String STREAM = "KV_" + BUCKET;
    private static final int MOST_REPLICAS = 5;
    private static final Duration PAUSE = Duration.ofMillis(50);
    /** The key has another revision than expected, or a write of it is under way. */
    private static final Set<Integer> WRONG_REVISION = Set.of(10071, 10164);
    /** What a server answers where nobody takes the request: no server that it reaches leads the bucket. */
    private static final String NOBODY = "503";

    private final List<Server> servers = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicBoolean used = new AtomicBoolean();

    private NatsClient(JsonNode addresses) throws InterruptedException {
        for (JsonNode address : addresses) {
            servers.add(new Server(address.asText()));
        }
    }

    /** A request that has not left this program. */
    private static final class NotSent extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /** The connection to one server. */
    private static final class Server {
        private volatile Connection connection;
        private volatile KeyValue bucket;

        /**
         * The library would move to another server by itself, past the links of this region. What it cannot send it is not to keep and send later: an
         * outcome that is known is worth more.
         */
        Server(String address) throws InterruptedException {
            Nats.connectAsynchronously(new Options.Builder().server("nats://" + address).ignoreDiscoveredServers()
                    .maxReconnects(-1).reconnectWait(PAUSE).reconnectBufferSize(0)
                    .connectionListener((its, event) -> connection = its).build(), true);
        }

        Connection connection() throws NotSent {
            Connection now = connection;
            if (now == null || now.getStatus() != Status.CONNECTED) {
                throw new NotSent();
            }
            return now;
        }

        /** The library looks for the bucket before it is used first, which takes a leader. */
        KeyValue bucket() throws NotSent {
            Connection now = connection();
            if (bucket == null) {
                try {
                    bucket = now.keyValue(BUCKET);
                } catch (IOException noAnswer) {
                    throw new NotSent();
                }
            }
            return bucket;
        }

        /** As an application has it that used it before the library moved here. */
        void prepare() {
            try {
                bucket();
            } catch (NotSent notYet) {
                // whoever asks first looks again
            }
        }

        /** Who leads the bucket, as far as the server hears; one that answers, and hears of nobody, says so. */
        ObjectNode status(Duration within) throws NotSent, IOException, JetStreamApiException {
            Connection now = connection();
            try {
                JetStreamOptions patience = JetStreamOptions.builder().requestTimeout(within.dividedBy(2)).build();
                return is("done").put("leader",
                        now.jetStreamManagement(patience).getStreamInfo(STREAM).getClusterInfo().getLeader());
            } catch (IOException nobody) {
                now.RTT();
                return is("done");
            }
        }
    }

    private ObjectNode carryOut(JsonNode asked) {
        String key = asked.path("key").asText();
        byte[] value = asked.path("value").asText().getBytes(StandardCharsets.UTF_8);
        Server server = servers.get(asked.path("node").asInt());
        if (asked.has("key") && used.compareAndSet(false, true)) {
            servers.forEach(other -> threads.execute(other::prepare));
        }
        try {
            return switch (asked.path("do").asText()) {
                case "ready" -> {
                    server.connection().jetStreamManagement().getAccountStatistics();
                    yield is("done");
                }
                case "create_bucket" -> {
                    server.connection().keyValueManagement().create(KeyValueConfiguration.builder().name(BUCKET)
                            .replicas(Math.min(servers.size(), MOST_REPLICAS)).storageType(StorageType.File).build());
                    yield is("done");
                }
                case "status" -> server.status(Duration.ofMillis(asked.path("within").asLong()));
                case "get" -> {
                    KeyValueEntry entry = server.bucket().get(key);
                    yield entry == null
                            ? is("absent")
                            : done(entry.getRevision()).put("value", entry.getValueAsString());
                }
                case "put" -> done(server.bucket().put(key, value));
                // of a key that is not there the last revision is 0
                case "put_if" -> done(server.bucket().update(key, value, asked.path("version").asLong()));
                default -> is("refused");
            };
        } catch (NotSent | IllegalStateException notSent) {
            // the library's exception where it is just connecting anew
            return is(asked.has("value") ? "not_leader" : "unknown");
        } catch (JetStreamApiException refusal) {
            System.err.println(refusal);
            return is(WRONG_REVISION.contains(refusal.getApiErrorCode()) ? "conflict" : "unknown");
        } catch (IOException failed) {
            return is(String.valueOf(failed.getMessage()).contains(NOBODY) ? "not_leader" : "unknown");
        } catch (RuntimeException failed) {
            System.err.println(failed);
            return is("unknown");
        }
    }

    private static ObjectNode is(String outcome) {
        return JSON.createObjectNode().put("is", outcome);
    }

    private static ObjectNode done(long revision) {
        return is("done").put("version", revision);
    }

    private static void answer(JsonNode asked, ObjectNode said) {
        ANSWERS.println(said.put("id", asked.path("id").asLong()));
    }

    public static void main(String[] none) throws IOException, InterruptedException {
        // libraries may print to it
        System.setOut(System.err);
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        JsonNode start = JSON.readTree(requests.readLine());
        NatsClient client = new NatsClient(start.path("nodes"));
        answer(start, is("done"));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            JsonNode asked = JSON.readTree(line);
            if (asked.path("do").asText().equals("echo")) {
                answer(asked, is("done"));
            } else {
                client.threads.execute(() -> answer(asked, client.carryOut(asked)));
            }
        }
        System.exit(0);
    }
}

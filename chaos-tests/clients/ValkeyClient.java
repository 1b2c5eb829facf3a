import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.providers.SentineledConnectionProvider;

/**
 * Valkey client for one region. Jedis asks the Sentinels for the primary, and follows their announcements. The instance
 * without a region instead asks each server directly. The protocol is described in docs/reference/descriptor.md.
 */
final class ValkeyClient {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final PrintStream ANSWERS = new PrintStream(new FileOutputStream(FileDescriptor.out), true,
            StandardCharsets.UTF_8);
    private static final String SERVICE = "main";
    /** Longhaul's limit of requests in flight. Jedis's default of 8 would make distant clients queue. */
    private static final int CONNECTIONS = 64;
    /**
     * Jedis may still be connected to a former primary. A replica rejects every script with this first line, so it
     * cannot answer from its stale data.
     */
    private static final String PRIMARY_ONLY = "#!lua\n";
    private static final String READ = PRIMARY_ONLY + "return redis.call('HMGET', KEYS[1], 'value', 'version')";
    /** Valkey has no versions, so a key is a hash with a counter. Returns 0 if the expected version is not there. */
    private static final String WRITE = PRIMARY_ONLY + """
            if ARGV[2] ~= '' and (redis.call('HGET', KEYS[1], 'version') or '0') ~= ARGV[2] then return 0 end
            redis.call('HSET', KEYS[1], 'value', ARGV[1])
            return redis.call('HINCRBY', KEYS[1], 'version', 1)""";

    private final JedisClientConfig config = DefaultJedisClientConfig.builder().password(System.getenv("PASSWORD"))
            .serverDefaultProtocol().build();
    private final ConnectionPoolConfig pooling = new ConnectionPoolConfig();
    private final Set<HostAndPort> sentinels = new LinkedHashSet<>();
    private final List<HostAndPort> servers = new ArrayList<>();
    private final List<ConnectionPool> pools = new ArrayList<>();
    private final boolean direct;
    private SentineledConnectionProvider discovery;

    private ValkeyClient(JsonNode start, String sentinelList) {
        direct = start.path("region").asText().isEmpty();
        pooling.setMaxTotal(CONNECTIONS);
        pooling.setMaxIdle(CONNECTIONS);
        pooling.setJmxEnabled(false);
        start.path("nodes").forEach(node -> servers.add(HostAndPort.from(node.asText())));
        servers.forEach(server -> pools.add(new ConnectionPool(server, config, pooling)));
        List.of(sentinelList.split(",")).forEach(sentinel -> sentinels.add(HostAndPort.from(sentinel)));
    }

    /** Jedis needs a Sentinel to start, so the first request starts it. */
    private synchronized SentineledConnectionProvider discovery() {
        if (discovery == null) {
            discovery = new SentineledConnectionProvider(SERVICE, config, pooling, sentinels, config);
        }
        return discovery;
    }

    private ObjectNode carryOut(JsonNode asked, long deadline) {
        String request = asked.path("do").asText();
        int node = asked.path("node").asInt();
        boolean sent = false;
        try {
            if (request.equals("settled")) {
                return settled();
            }
            if (!direct && request.equals("status")) {
                return withLeader("done", discovery().getCurrentMaster());
            }
            try (Connection connection = direct ? pools.get(node).getResource() : discovery().getConnection()) {
                // Longhaul records which node served a request, so it has to follow Jedis to a new primary.
                if (!connection.getHostAndPort().equals(servers.get(node)) || System.nanoTime() - deadline > 0) {
                    return withLeader("not_leader", connection.getHostAndPort());
                }
                sent = true;
                return send(new Jedis(connection), asked);
            }
        } catch (JedisDataException refusal) {
            System.err.println(refusal);
            boolean rejected = !sent || String.valueOf(refusal.getMessage()).matches("(READONLY|LOADING) .*");
            return is(rejected && asked.has("key") ? "not_leader" : "unknown");
        } catch (JedisException unreachable) {
            return is(!sent && asked.has("key") ? "not_leader" : "unknown");
        }
    }

    private ObjectNode send(Jedis server, JsonNode asked) {
        String key = asked.path("key").asText();
        return switch (asked.path("do").asText()) {
            case "status" -> status(replication(server), servers.get(asked.path("node").asInt()));
            case "get" -> {
                List<?> found = (List<?>) server.eval(READ, 1, key);
                yield found.get(0) instanceof String value
                        ? is("done").put("value", value).put("version", Long.valueOf((String) found.get(1)))
                        : is("absent");
            }
            case "put", "put_if" -> {
                long version = (Long) server.eval(WRITE, 1, key, asked.path("value").asText(),
                        asked.path("version").asText());
                yield version == 0 ? is("conflict") : is("done").put("version", version);
            }
            default -> is("refused").put("text", "unknown request");
        };
    }

    /** A replica names its primary only once it has synchronized with it. */
    private ObjectNode status(Map<String, String> replication, HostAndPort self) {
        if (replication.get("role").equals("master")) {
            return withLeader("done", self);
        }
        return replication.get("master_link_status").equals("up")
                ? withLeader("done",
                        HostAndPort.from(replication.get("master_host") + ":" + replication.get("master_port")))
                : is("done");
    }

    private static Map<String, String> replication(Jedis server) {
        return server.info("replication").lines().map(line -> line.split(":", 2)).filter(parts -> parts.length == 2)
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }

    /** Whether every Sentinel sees a healthy primary, all other Sentinels, and all replicas in sync. */
    private ObjectNode settled() {
        for (HostAndPort address : sentinels) {
            try (Jedis sentinel = new Jedis(address, config)) {
                Map<String, String> primary = sentinel.sentinelMaster(SERVICE);
                long replicas = sentinel.sentinelReplicas(SERVICE).stream()
                        .filter(replica -> replica.get("flags").equals("slave")
                                && replica.get("master-link-status").equals("ok")
                                && replica.get("master-host").equals(primary.get("ip")))
                        .count();
                // Another Sentinel's vote, the flag master_down, remains after the failover.
                long others = sentinel.sentinelSentinels(SERVICE).stream()
                        .filter(other -> !other.get("flags").matches(".*(s_down|disconnected).*")).count();
                if (!primary.get("flags").equals("master") || replicas < servers.size() - 1
                        || others < sentinels.size() - 1) {
                    return is("refused").put("text", "Sentinel " + address + " sees a primary with the flags "
                            + primary.get("flags") + ", " + replicas + " replicas and " + others + " other Sentinels");
                }
            }
        }
        return is("done");
    }

    private ObjectNode withLeader(String outcome, HostAndPort primary) {
        return servers.contains(primary) ? is(outcome).put("leader", servers.indexOf(primary)) : is(outcome);
    }

    private static ObjectNode is(String outcome) {
        return JSON.createObjectNode().put("is", outcome);
    }

    private static void answer(JsonNode asked, ObjectNode said) {
        ANSWERS.println(said.put("id", asked.path("id").asLong()));
    }

    public static void main(String[] none) throws IOException {
        // Libraries may print to standard output.
        System.setOut(System.err);
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        JsonNode start = JSON.readTree(requests.readLine());
        String sentinels = System.getenv().getOrDefault("SENTINELS", "");
        if (sentinels.isEmpty()) {
            answer(start, is("refused").put("text", "set SENTINELS under clients.program.environment to the"
                    + " Sentinels' addresses, such as 10.0.0.1:26379,10.0.0.2:26379"));
            return;
        }
        ValkeyClient client = new ValkeyClient(start, sentinels);
        ExecutorService threads = Executors.newCachedThreadPool();
        answer(start, is("done"));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            JsonNode asked = JSON.readTree(line);
            long deadline = System.nanoTime() + asked.path("within").asLong() * 1_000_000;
            if (asked.path("do").asText().equals("echo")) {
                answer(asked, is("done"));
            } else {
                threads.execute(() -> answer(asked, client.carryOut(asked, deadline)));
            }
        }
        System.exit(0);
    }
}

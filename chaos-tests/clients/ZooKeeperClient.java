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
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * ZooKeeper client for one region. It uses the Java client library, with one session for each server. The protocol is
 * described in docs/reference/descriptor.md.
 */
final class ZooKeeperClient {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final PrintStream ANSWERS = new PrintStream(new FileOutputStream(FileDescriptor.out), true,
            StandardCharsets.UTF_8);
    private static final int SESSION_MILLIS = 10_000;
    private static final int ANY_VERSION = -1;
    private static final Pattern ZXID = Pattern.compile("Zxid: 0x([0-9a-f]+)");
    private static final int EPOCH = 32;

    private final List<String> nodes;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    /** Nodes of ZooKeeper's that are known to be there: setting one that is not, or making one that is, costs a request more. */
    private final Set<String> there = ConcurrentHashMap.newKeySet();
    private final List<Server> servers = new ArrayList<>();

    private ZooKeeperClient(List<String> nodes) throws IOException {
        this.nodes = nodes;
        for (String node : nodes) {
            servers.add(new Server(node));
        }
    }

    /** The session with one server. Of several the library would take any, however far away, and nobody would see what a region's own one answers. */
    private static final class Server {
        private final String address;
        private ZooKeeper session;

        Server(String address) throws IOException {
            this.address = address;
            open();
        }

        private synchronized void open() throws IOException {
            session = new ZooKeeper(address, SESSION_MILLIS, this::changed);
        }

        synchronized ZooKeeper session() {
            return session;
        }

        /** Of a session that has ended the library makes no other. */
        private void changed(WatchedEvent event) {
            System.err.println(address + ": " + event);
            if (event.getState() == KeeperState.Expired) {
                try {
                    open();
                } catch (IOException none) {
                    throw new IllegalStateException(none);
                }
            }
        }
    }

    private void carryOut(JsonNode asked) {
        if (asked.path("do").asText().equals("status")) {
            threads.execute(() -> answer(asked, status(asked)));
            return;
        }
        ZooKeeper session = servers.get(asked.path("node").asInt()).session();
        if (!session.getState().isConnected()) {
            // the library would keep it and send it later; another server may take it now
            answer(asked, is(asked.has("value") ? "not_leader" : "unknown"));
            return;
        }
        String path = "/" + asked.path("key").asText();
        byte[] value = asked.path("value").asText().getBytes(StandardCharsets.UTF_8);
        switch (asked.path("do").asText()) {
            case "get" -> session.getData(path, false, (rc, at, context, data, stat) -> answer(asked,
                    rc == Code.OK.intValue()
                            ? done(stat).put("value", new String(data, StandardCharsets.UTF_8))
                            : is(rc == Code.NONODE.intValue() ? "absent" : "unknown")),
                    null);
            case "put" -> put(session, path, value, said -> answer(asked, said));
            case "put_if" -> {
                int version = asked.path("version").asInt();
                if (version == 0) {
                    create(session, path, value, said -> answer(asked, said), () -> answer(asked, is("conflict")));
                } else {
                    session.setData(path, value, version - 1, (rc, at, context, stat) -> answer(asked, written(rc, stat)),
                            null);
                }
            }
            default -> answer(asked, is("refused"));
        }
    }

    private void put(ZooKeeper session, String path, byte[] value, Consumer<ObjectNode> told) {
        if (there.contains(path)) {
            set(session, path, value, told, true);
        } else {
            create(session, path, value, told, () -> set(session, path, value, told, false));
        }
    }

    /** @param orCreate whether a key that is not there is made */
    private void set(ZooKeeper session, String path, byte[] value, Consumer<ObjectNode> told, boolean orCreate) {
        session.setData(path, value, ANY_VERSION, (rc, at, context, stat) -> {
            if (rc == Code.NONODE.intValue() && orCreate) {
                create(session, path, value, told, () -> set(session, path, value, told, false));
            } else {
                told.accept(written(rc, stat));
            }
        }, null);
    }

    private void create(ZooKeeper session, String path, byte[] value, Consumer<ObjectNode> told, Runnable exists) {
        session.create(path, value, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, (rc, at, context, name, stat) -> {
            if (rc == Code.OK.intValue() || rc == Code.NODEEXISTS.intValue()) {
                there.add(path);
            }
            if (rc == Code.NODEEXISTS.intValue()) {
                exists.run();
            } else {
                told.accept(written(rc, stat));
            }
        }, null);
    }

    /** A lost connection or session says nothing of what was sent on it. */
    private static ObjectNode written(int rc, Stat stat) {
        return switch (Code.get(rc)) {
            case OK -> done(stat);
            case BADVERSION, NONODE -> is("conflict");
            case BADARGUMENTS, INVALIDACL, NOAUTH -> is("refused");
            default -> is("unknown");
        };
    }

    /** The library does not know who leads; the nodes do. */
    private ObjectNode status(JsonNode asked) {
        String[] address = nodes.get(asked.path("node").asInt()).split(":");
        int within = asked.path("within").asInt();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address[0], Integer.parseInt(address[1])), within);
            socket.setSoTimeout(within);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            String said = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            Matcher zxid = ZXID.matcher(said);
            if (!zxid.find()) {
                return is("not_leader");
            }
            ObjectNode status = is("done").put("term", Long.parseUnsignedLong(zxid.group(1), 16) >>> EPOCH);
            return said.contains("Mode: leader")
                    ? status.put("leader", asked.path("node").asInt())
                    : said.contains("Mode: follower") ? status.put("leader", "another") : status;
        } catch (IOException silent) {
            return is("unknown");
        }
    }

    private static ObjectNode is(String outcome) {
        return JSON.createObjectNode().put("is", outcome);
    }

    /** ZooKeeper counts changes of a key from 0. */
    private static ObjectNode done(Stat stat) {
        return is("done").put("version", stat.getVersion() + 1);
    }

    private static void answer(JsonNode asked, ObjectNode said) {
        ANSWERS.println(said.put("id", asked.path("id").asLong()));
    }

    public static void main(String[] none) throws IOException {
        // libraries may print to it
        System.setOut(System.err);
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        JsonNode start = JSON.readTree(requests.readLine());
        List<String> nodes = new ArrayList<>();
        start.path("nodes").forEach(node -> nodes.add(node.asText()));
        ZooKeeperClient client = new ZooKeeperClient(nodes);
        answer(start, is("done"));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            JsonNode asked = JSON.readTree(line);
            if (asked.path("do").asText().equals("echo")) {
                answer(asked, is("done"));
            } else {
                client.carryOut(asked);
            }
        }
        System.exit(0);
    }
}

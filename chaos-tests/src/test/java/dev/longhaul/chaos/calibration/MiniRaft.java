package dev.longhaul.chaos.calibration;

import java.net.URI;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A small Raft store with the interface of the minimal descriptor in "Add a system". It keeps nothing on disk, so only
 * one node may fail at a time. It uses only the JDK, and logs what it really did.
 *
 * <p>Its options are {@code --id}, {@code --listen}, {@code --api} and {@code --members}, and these plants:
 * {@code --linger=MS} serves alone for so long after a step-down; {@code --hang=MS} hangs after so long in office; and
 * {@code --cuts=DIR} has no contact with other nodes while a file there has its name, or theirs.
 */
final class MiniRaft implements AutoCloseable {
    private static final long TIMEOUT = 1000;
    private static final long TICK = 50;
    private static final long HANG = 2500;
    /** A server that its test has lost ends by itself. */
    private static final long LIFE = 600_000;

    private final Map<String, String> options = new HashMap<>();
    private final Map<String, String> members = new TreeMap<>();
    private final String id;
    private final Consumer<String> out;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<HttpServer> servers = new ArrayList<>();
    /** Each entry is "TERM KEY VALUE". */
    private final List<String> log = new ArrayList<>();
    private final Map<String, Integer> matched = new HashMap<>();
    private final Map<String, Long> heard = new HashMap<>();
    private final Map<String, String> alone = new HashMap<>();
    private long term;
    private String leader = "";
    private long deadline = now() + 2 * TIMEOUT + ThreadLocalRandom.current().nextLong(TIMEOUT);
    private long leadsSince;
    private long lingersUntil;

    MiniRaft(Consumer<String> out, String... arguments) throws IOException {
        this.out = out;
        Stream.of(arguments).map(one -> one.substring(2).split("=", 2)).forEach(one -> options.put(one[0], one[1]));
        Stream.of(options.get("members").split(",")).map(one -> one.split("@"))
                .forEach(one -> members.put(one[0], one[1]));
        id = options.get("id");
        for (String address : new TreeSet<>(List.of(options.get("listen"), options.get("api")))) {
            String[] parts = address.split(":");
            HttpServer server = HttpServer.create(new InetSocketAddress(parts[0], Integer.parseInt(parts[1])), 200);
            server.createContext("/", this::serve);
            server.setExecutor(threads);
            server.start();
            servers.add(server);
        }
        repeat(this::tick);
        peers().forEach(peer -> repeat(() -> replicate(peer)));
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        MiniRaft server = new MiniRaft(System.out::println, arguments);
        Thread.sleep(LIFE);
        server.close();
    }

    private static long now() {
        return System.nanoTime() / 1_000_000;
    }

    private long option(String name) {
        return Long.parseLong(options.getOrDefault(name, "0"));
    }

    private List<String> peers() {
        return members.keySet().stream().filter(member -> !member.equals(id)).toList();
    }

    private void say(String message) {
        out.accept("{\"time\":\"" + Instant.now() + "\",\"msg\":\"" + message + "\"}");
    }

    private void repeat(Runnable action) {
        threads.execute(() -> {
            while (!threads.isShutdown()) {
                action.run();
                pause(TICK);
            }
        });
    }

    private synchronized void pause(long millis) {
        try {
            wait(millis);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void tick() {
        if (!leader.equals(id) && now() > deadline) {
            campaign();
        } else if (leader.equals(id) && heard.values().stream().noneMatch(time -> now() - time < TIMEOUT)) {
            lingersUntil = now() + option("linger");
            follow("", term);
            say("stepped down");
        } else if (leader.equals(id) && option("hang") > 0 && now() - leadsSince > option("hang")) {
            say("hangs");
            for (long end = now() + HANG; now() < end;) {
                LockSupport.parkNanos(TICK * 1_000_000);
            }
            follow("", term);
        }
    }

    private void follow(String node, long newTerm) {
        leader = node;
        term = newTerm;
        deadline = now() + TIMEOUT + ThreadLocalRandom.current().nextLong(TIMEOUT);
    }

    /** The term rises only with a vote, so a node that returns from a partition disturbs nobody. */
    private void campaign() {
        follow("", term);
        long next = term + 1;
        String request = next + "\n" + id + "\n" + rank();
        peers().forEach(peer -> threads.execute(() -> call(peer, "vote", request).filter("yes"::equals)
                .ifPresent(vote -> win(peer, next))));
    }

    private synchronized void win(String voter, long next) {
        if (term < next) {
            follow(id, next);
            leadsSince = now();
            heard.put(voter, now());
            matched.clear();
            log.add(term + " - -");
            say("became leader of term " + term);
        }
    }

    /** Orders logs by their last term, and then by their length. */
    private long rank() {
        return termAt(log.size()) * 1_000_000 + log.size();
    }

    private long termAt(int length) {
        return length == 0 ? 0 : Long.parseLong(log.get(length - 1).split(" ")[0]);
    }

    private void replicate(String peer) {
        String request;
        long sentIn;
        synchronized (this) {
            if (!leader.equals(id)) {
                return;
            }
            int from = matched.getOrDefault(peer, 0);
            sentIn = term;
            request = term + "\n" + id + "\n" + from + "\n" + String.join("\n", log.subList(from, log.size()));
        }
        call(peer, "append", request).ifPresent(answer -> replicated(peer, sentIn, answer.split(" ")));
    }

    private synchronized void replicated(String peer, long sentIn, String[] answer) {
        if (Long.parseLong(answer[0]) > term) {
            follow("", Long.parseLong(answer[0]));
        } else if (sentIn == term) {
            heard.put(peer, now());
            if (!Objects.equals(matched.put(peer, Integer.valueOf(answer[1])), Integer.valueOf(answer[1]))) {
                notifyAll();
            }
        }
    }

    private Optional<String> call(String peer, String action, String body) {
        String cuts = options.get("cuts");
        if (cuts != null && (Files.exists(Path.of(cuts, id)) || Files.exists(Path.of(cuts, peer)))) {
            return Optional.empty();
        }
        try {
            URLConnection connection = URI.create("http://" + members.get(peer) + "/" + action).toURL()
                    .openConnection();
            connection.setConnectTimeout((int) TIMEOUT);
            connection.setReadTimeout((int) TIMEOUT);
            connection.setDoOutput(true);
            connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
            try (InputStream answer = connection.getInputStream()) {
                return Optional.of(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String answer = answer(exchange.getRequestMethod(), exchange.getRequestURI().getPath().split("/", 3), body);
        byte[] text = answer.substring(4).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(Integer.parseInt(answer.substring(0, 3)), text.length);
        exchange.getResponseBody().write(text);
        exchange.close();
    }

    /** Returns the status, a space and the body. */
    private synchronized String answer(String method, String[] path, String body) {
        String named = now() < lingersUntil ? id : leader;
        return switch (path[1]) {
            case "vote" -> "200 " + vote(body.split("\n"));
            case "append" -> "200 " + append(List.of(body.split("\n")));
            case "leader" -> "200 {\"address\":\"" + members.getOrDefault(named, "") + "\"}";
            case "leads" -> (named.equals(id) ? "200" : "503") + " -";
            case "keys" -> request(path[2], method.equals("PUT") ? Optional.of(body) : Optional.empty());
            default -> "200 up";
        };
    }

    private String vote(String[] request) {
        boolean granted = Long.parseLong(request[0]) > term && Long.parseLong(request[2]) >= rank()
                && !leader.equals(id)
                && (leader.isEmpty() || now() - heard.getOrDefault(leader, 0L) > TIMEOUT / 2);
        if (granted) {
            follow("", Long.parseLong(request[0]));
        }
        return granted ? "yes" : "no";
    }

    private String append(List<String> request) {
        int from = Integer.parseInt(request.get(2));
        if (Long.parseLong(request.get(0)) < term || from > log.size()) {
            return term + " 0";
        }
        follow(request.get(1), Long.parseLong(request.get(0)));
        heard.put(leader, now());
        lingersUntil = 0;
        alone.clear();
        log.subList(from, log.size()).clear();
        log.addAll(request.subList(3, request.size()));
        return term + " " + log.size();
    }

    /** A read also goes through the log, which makes it linearizable. */
    private String request(String key, Optional<String> written) {
        if (now() < lingersUntil) {
            say("served alone");
            written.ifPresent(value -> alone.put(key, value));
            return found(Optional.ofNullable(alone.get(key)).or(() -> latest(key)));
        }
        if (!leader.equals(id)) {
            return "503 -";
        }
        long own = term;
        log.add(term + " " + written.map(value -> key + " " + value).orElse("- -"));
        int length = log.size();
        String answer = found(latest(key));
        notifyAll();
        while (term == own && leader.equals(id) && !threads.isShutdown()) {
            if (matched.values().stream().anyMatch(count -> count >= length)) {
                return answer;
            }
            pause(TICK);
        }
        return "500 -";
    }

    private Optional<String> latest(String key) {
        for (int at = log.size() - 1; at >= 0; at--) {
            if (log.get(at).contains(" " + key + " ")) {
                return Optional.of(log.get(at).split(" ", 3)[2]);
            }
        }
        return Optional.empty();
    }

    private static String found(Optional<String> value) {
        return value.map(text -> "200 {\"value\":\"" + text + "\"}").orElse("404 -");
    }

    @Override
    public void close() {
        threads.shutdownNow();
        servers.forEach(server -> server.stop(0));
    }
}

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Example client program for the built-in node. For another product, replace {@link Store}; the rest implements the
 * protocol in docs/reference/descriptor.md. It needs Java 17 and no build: {@code java NodeClient.java}.
 */
final class NodeClient {
    private static final PrintStream ANSWERS = new PrintStream(new FileOutputStream(FileDescriptor.out), true,
            StandardCharsets.UTF_8);

    private NodeClient() {
    }

    /** Executes operations through the node's REST API. Put your product's client library here. */
    private static final class Store {
        private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        private final List<String> nodes;

        /** Must not wait for the nodes, which may not be running yet. */
        Store(List<String> nodes) {
            this.nodes = nodes;
        }

        CompletableFuture<String> carryOut(Map<String, String> request) {
            String key = "/kv/" + request.get("key");
            return switch (request.get("do")) {
                case "status" -> ask(request, "/status", "GET").thenApply(Store::status);
                case "get" -> ask(request, key, "GET").thenApply(Store::read);
                case "put" -> ask(request, key, "PUT").thenApply(Store::written);
                case "put_if" -> ask(request, key, "PUT", "If-Match", '"' + request.get("version") + '"')
                        .thenApply(Store::written);
                default -> CompletableFuture.completedFuture("\"is\":\"refused\"");
            };
        }

        private CompletableFuture<HttpResponse<String>> ask(Map<String, String> request, String path, String method,
                String... headers) {
            HttpRequest.Builder asked = HttpRequest
                    .newBuilder(URI.create("http://" + nodes.get(Integer.parseInt(request.get("node"))) + path))
                    .timeout(Duration.ofMillis(Long.parseLong(request.get("within"))))
                    .method(method, request.containsKey("value")
                            ? BodyPublishers.ofString(request.get("value"))
                            : BodyPublishers.noBody());
            if (headers.length > 0) {
                asked.headers(headers);
            }
            return http.sendAsync(asked.build(), BodyHandlers.ofString());
        }

        private static String status(HttpResponse<String> said) {
            Map<String, String> fields = Line.read(said.body());
            return "\"is\":\"done\",\"term\":" + fields.getOrDefault("current_term", "0")
                    + (fields.containsKey("leader") ? ",\"leader\":" + fields.get("leader") : "");
        }

        private static String read(HttpResponse<String> said) {
            return switch (said.statusCode()) {
                case 200 -> "\"is\":\"done\",\"value\":" + Line.quoted(said.body()) + ",\"version\":"
                        + said.headers().firstValue("ETag").orElse("0").replace("\"", "");
                case 404 -> "\"is\":\"absent\"";
                default -> notDone(said);
            };
        }

        private static String written(HttpResponse<String> said) {
            return switch (said.statusCode()) {
                case 200, 412 -> "\"is\":\"" + (said.statusCode() == 200 ? "done" : "conflict") + "\",\"version\":"
                        + Line.read(said.body()).getOrDefault("version", "0");
                default -> notDone(said);
            };
        }

        /** The node documents which responses mean that nothing was written. All others are unknown. */
        private static String notDone(HttpResponse<String> said) {
            return switch (said.statusCode()) {
                case 307, 503 -> "\"is\":\"not_leader\"" + said.headers().firstValue("Longhaul-Leader")
                        .filter(leader -> !leader.startsWith("-")).map(leader -> ",\"leader\":" + leader).orElse("");
                default -> said.statusCode() / 100 == 4 ? "\"is\":\"refused\"" : "\"is\":\"unknown\"";
            };
        }

        /** Reports the outcome as unknown if the node may have applied the request. */
        static String failed(String operation, Throwable why) {
            Throwable cause = why instanceof CompletionException ? why.getCause() : why;
            boolean sent = !(cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException);
            if (sent) {
                System.err.println(operation + ": " + cause);
            }
            return sent || !operation.startsWith("put") ? "\"is\":\"unknown\"" : "\"is\":\"not_leader\"";
        }
    }

    /** Just enough JSON for the protocol and the node. Most client libraries include a full parser. */
    private static final class Line {
        private static final Pattern TEXT = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"");
        private static final Pattern FIELD = Pattern.compile(TEXT + "\\s*:\\s*(?:" + TEXT + "|(-?\\d+|\\[[^\\]]*]))");
        private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(....)|(.))");

        /** Parses the fields that are strings, numbers or lists. */
        static Map<String, String> read(String line) {
            Map<String, String> fields = new HashMap<>();
            FIELD.matcher(line).results().forEach(field -> fields.put(field.group(1),
                    field.group(2) == null ? field.group(3) : plain(field.group(2))));
            return fields;
        }

        static List<String> texts(String list) {
            return TEXT.matcher(list).results().map(text -> plain(text.group(1))).toList();
        }

        private static String plain(String text) {
            return ESCAPE.matcher(text).replaceAll(one -> Matcher.quoteReplacement(one.group(1) == null
                    ? switch (one.group(2)) {
                        case "n" -> "\n";
                        case "r" -> "\r";
                        case "t" -> "\t";
                        case "b" -> "\b";
                        case "f" -> "\f";
                        default -> one.group(2);
                    }
                    : String.valueOf((char) Integer.parseInt(one.group(1), 16))));
        }

        static String quoted(String text) {
            StringBuilder quoted = new StringBuilder("\"");
            text.chars().forEach(one -> quoted.append(one < ' ' || one == '"' || one == '\\'
                    ? String.format("\\u%04x", one)
                    : String.valueOf((char) one)));
            return quoted.append('"').toString();
        }
    }

    private static void answer(Map<String, String> request, String said) {
        ANSWERS.println("{\"id\":" + request.get("id") + "," + said + "}");
    }

    public static void main(String[] none) throws IOException {
        // libraries may print to it
        System.setOut(System.err);
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Map<String, String> start = Line.read(requests.readLine());
        Store store = new Store(Line.texts(start.get("nodes")));
        answer(start, "\"is\":\"done\"");
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            Map<String, String> request = Line.read(line);
            if (request.get("do").equals("echo")) {
                answer(request, "\"is\":\"done\"");
            } else {
                store.carryOut(request).exceptionally(why -> Store.failed(request.get("do"), why))
                        .thenAccept(said -> answer(request, said));
            }
        }
        System.exit(0);
    }
}

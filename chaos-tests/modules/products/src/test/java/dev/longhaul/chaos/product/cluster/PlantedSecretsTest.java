package dev.longhaul.chaos.product.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpExchange;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.descriptor.Ask;
import dev.longhaul.chaos.product.descriptor.Protocols;
import dev.longhaul.chaos.product.descriptor.RequestForms;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.descriptor.UserCache;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.chaos.product.request.Connector;
import dev.longhaul.chaos.product.request.Contact;
import dev.longhaul.chaos.product.request.Driver;
import dev.longhaul.chaos.product.request.Heard;
import dev.longhaul.chaos.product.request.SetupTrace;
import dev.longhaul.chaos.product.request.Transcript;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plants a random, unlabeled secret in each part of a request. The mock rejects that request, and echoes it. */
class PlantedSecretsTest {
    private static final String SYSTEM = """
            title: Store
            version: 1
            licence: none
            processes: {node: {images: [none], ports: {api: clients}, command: [/node]}}
            ready: {READY, status: 200, within: 30 s}
            setup: [{SETUP, within: 30 s}]
            roles: none
            clients:
              stay: 1 s
              operations:
                status: {STATUS, answers: [{status: 200, is: done}]}
                put: {PUT, answers: [{status: 200, is: done}]}
                get: {GET, answers: [{status: 200, is: done, value: body}]}
                delete:
                  - {ask: 'GET /${key}', answers: [{status: 400, is: absent}]}
                  - {LIST, if: 400, answers: [{status: 200, is: done}]}
            """;
    private static final List<String> PLACES = """
            ask: "POST /PATH?code=SECRET&b=1"
            ask: "POST /PATH", headers: {X-Client: SECRET}
            ask: "POST /PATH", body: '{"a":[{"b":"SECRET"}]}'
            ask: "POST /PATH", body: 'a=1&b=SECRET'
            ask: "POST /PATH", body: SECRET
            ask: "curl 'localhost/PATH?key=SECRET'"
            ask: "curl 'localhost/PATH?SECRET'"
            ask: "curl localhost/PATH -G --data-urlencode a=SECRET"
            ask: "curl localhost/PATH -H 'X-Client: Custom SECRET'"
            ask: "curl localhost/PATH -b 'a=1; b=SECRET'"
            ask: "curl localhost/PATH -suadmin:SECRET"
            ask: "curl localhost/PATH --data=SECRET"
            ask: "curl localhost/PATH --json '[\\"SECRET\\"]'"
            """.lines().toList();

    @TempDir
    private Path folder;

    private static String secret(Random random) {
        int number = random.nextInt(1 << 16, 1 << 24);
        return List.of("Winter-%d", "%x7k", "Zq%X_a1", "9%d", "blue-horse-%o", "swordfish", "Plum", "%2$d")
                .get(random.nextInt(8)).formatted(number, 1000 + number % 9000);
    }

    private static String echo(HttpExchange exchange, String body) {
        return "400 rejected " + exchange.getRequestURI() + " " + body + " " + Stream
                .of("X-Client", "Cookie", "Authorization").map(exchange.getRequestHeaders()::getFirst).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"READY", "SETUP", "STATUS", "PUT", "GET", "LIST", "OPERATOR"})
    void aFailedRequestShowsNoSecret(String kind) throws Exception {
        Random random = new Random(kind.hashCode());
        try (MadeUpStore nodes = new MadeUpStore()) {
            nodes.answerWith(PlantedSecretsTest::echo);
            for (String place : PLACES) {
                String secret = secret(random);
                String request = place.replace("SECRET", secret).replace("PATH",
                        Map.of("PUT", "a/${key}/${value}", "GET", "a/${key}").getOrDefault(kind, "a"));

                assertThat(outputOfFailed(kind, request, nodes)).as(request).contains("rejected /a").doesNotContain(
                        secret,
                        UserCache.digest(secret), Template.spelling("base64").apply("admin:" + secret));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"AUTH_CODE", "LICENSING_ID"})
    void aStepsCredentialVariableIsHidden(String name) throws Exception {
        try (MadeUpStore nodes = new MadeUpStore()) {
            DescribedSystem system = system("NONE", "");
            ClusterNames names = new ClusterNames(system.descriptor(), nodes, "run", Optional.empty());
            DescribedNodes cluster = system.deploy(names);
            try {
                new DescribedOperator(cluster, Map.of()) {
                    @Override
                    public List<Integer> members() {
                        return List.of(0);
                    }
                }.check(Fields.of("f", "",
                        Yaml.parse("f", "environment: {" + name + ": plum-tree}"), List.of("environment")));
            } finally {
                cluster.end();
            }

            assertThat(names.withoutSecrets("rejected plum-tree")).isEqualTo("rejected (secret)");
        }
    }

    private DescribedSystem system(String kind, String request) throws IOException {
        String text = SYSTEM.replace("{" + kind + ",", "{" + request + ",")
                .replace("{PUT,", "{ask: 'PUT /${key}/${value}',").replace("{GET,", "{ask: 'GET /${key}',")
                .replaceAll("\\{[A-Z]+,", "{ask: GET /,");
        return DescribedSystem.load(Files.writeString(folder.resolve("s.yaml"), text).toString());
    }

    private String outputOfFailed(String kind, String request, MadeUpStore nodes) throws Exception {
        DescribedSystem system = system(kind, request);
        ClusterNames names = new ClusterNames(system.descriptor(), nodes, "run", Optional.empty());
        DescribedNodes cluster = system.deploy(names);
        List<String> output = new ArrayList<>();
        names.trace(Optional.of(new SetupTrace(names, output::add, new HashMap<>())));
        try {
            output.add(switch (kind) {
                case "READY" -> failure(cluster, cluster.system.ready());
                case "SETUP" -> failure(cluster, cluster.system.setUp().get(0));
                case "STATUS" -> failure(cluster, new Call.Status());
                case "PUT" -> failure(cluster, new Call.Put("k", "v", 0));
                case "GET" -> failure(cluster, new Call.Get("k", false, 0));
                case "LIST" -> failure(cluster, new Call.Delete("k", 0));
                default -> new DescribedOperator(cluster, Map.of())
                        .attempt(Fields.of("f", "", Yaml.parse("f", "{" + request + "}"), RequestForms.ASK), 0, 0,
                                any -> true, Duration.ofSeconds(30))
                        .orElseThrow();
            });
        } finally {
            cluster.end();
        }
        return String.join("\n", output);
    }

    private static String failure(DescribedNodes cluster, SetUpStep step) {
        return catchThrowable(() -> cluster.setUp.ask(step, "failed", () -> false)).getMessage();
    }

    private static String failure(DescribedNodes cluster, Call call) throws Exception {
        Heard heard = new DirectCall(cluster, 0, call, Duration.ofSeconds(30)).check("check");
        String logLine = cluster.shown(heard.answer().body());
        return heard.asked() + cluster.setUp.shown(heard.answer()) + logLine;
    }

    @ParameterizedTest
    @CsvSource({"'/a?b=fig tree', c", "/a, 'fig\ntree'"})
    void aPollThatCannotBeSentIsNotQuoted(String path, String header) throws IOException {
        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Connector http = Driver.of(Protocols.of("GET"))
                        .connector(new Contact(null, List.of(), Map::of, Optional.empty()))) {
            assertThat(catchThrowable(() -> http.poll((InetSocketAddress) node.getLocalSocketAddress(),
                    new Ask.HttpAsked("GET", path, Map.of("X-A", header), ""), Duration.ofSeconds(1))))
                    .hasMessageContaining("cannot be sent").hasMessageNotContaining("fig");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            GET  | /a?b=fig&c&d=              | ``                   | GET /a?b=(secret)&c&d=
            POST | /a                         | {"b":"fig","c":1234} | {"b":"(secret)","c":"(secret)"}
            POST | /a                         | b=fig&c=1234         | b=(secret)&c=(secret)
            POST | /a                         | fig                  | > (secret)
            PUT  | /a?b=longhaul-0000abcd.v1  | longhaul-0000abcd.v1 | b=longhaul-0000abcd.v1, > longhaul-0000abcd.v1
            RUN  | valkey-cli -a fig ping     | ``                   | RUN valkey-cli ...
            EXEC | CODE=fig bao login         | ``                   | EXEC CODE ...
            SQL  | ALTER USER a SET b TO 'fig' | ``                  | SQL ALTER USER a SET b TO ...
            """)
    void aQuotedRequestHidesEvenShortValues(String method, String path, String body, String shown) {
        List<String> output = new ArrayList<>();
        new Transcript(line -> output.add(line.strip())).show(
                new Transcript.Exchange("", new Ask.HttpAsked(method, path, Map.of(), body), Optional.empty(), false,
                        ""),
                new ClusterNames(SystemFiles.load("etcd"), null, "run", Optional.empty()));

        assertThat(output.toString()).contains(shown).doesNotContain("fig", "1234");
    }
}

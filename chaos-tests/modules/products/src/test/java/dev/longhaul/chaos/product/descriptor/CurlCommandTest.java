package dev.longhaul.chaos.product.descriptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.Connector;
import dev.longhaul.chaos.product.request.Contact;
import dev.longhaul.chaos.product.request.Driver;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what a loopback server receives from the real curl and from Longhaul. */
class CurlCommandTest {
    private static final String TOKEN = "t0k+/= \"&*~'$(x)";
    private static final String PAYLOAD = "{\n  \"a\": \"b c\"\n}\n";
    private static final Map<String, String> VALUES = Map.of("secret.TOKEN", TOKEN, "key", "k1");

    private static Ask read(String yaml) {
        return RequestForms.ask(Fields.of("f", "write", Yaml.parse("f", yaml), RequestForms.ASK), Map.of(),
                VALUES.keySet());
    }

    /** Commands in the styles of Conjur, Akeyless, Infisical, 1Password Connect, Vault, Consul and etcd. */
    static Stream<String> commands() throws IOException {
        return Stream.of(Files.readString(Path.of("src/test/resources/curl-commands.txt")).split("\n\n"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void sendsWhatCurlSends(String command, @TempDir Path folder) throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            Map<String, List<String>> headers = new TreeMap<>(exchange.getRequestHeaders());
            headers.remove("Content-length", List.of("0"));
            received.add(exchange.getRequestMethod() + " " + exchange.getRequestURI()
                    + headers.toString().replaceFirst("curl/[\\w.-]+", "longhaul")
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        try (Connector connector = Driver.of(Protocols.of("GET"))
                .connector(new Contact(null, List.of(), Map::of, Optional.empty()))) {
            Files.writeString(folder.resolve("payload.json"), PAYLOAD);
            Files.writeString(folder.resolve("command"), command);
            ProcessBuilder shell = new ProcessBuilder("sh", "command").directory(folder.toFile());
            shell.environment().keySet().retainAll(Set.of("PATH"));
            shell.environment().putAll(
                    Map.of("ADDR", "http://127.0.0.1:" + server.getAddress().getPort(), "TOKEN", TOKEN, "key", "k1"));
            int status = shell.start().waitFor();
            assumeTrue(status != 127 && !(status == 2 && command.contains("--json")), "needs curl 7.82");
            connector.ask(server.getAddress(), read("ask: |\n" + command.indent(2)
                    + (command.contains("@payload") ? "body: |\n" + PAYLOAD.indent(2) : "")).with(VALUES),
                    Duration.ofSeconds(30));
        } finally {
            server.stop(0);
        }
        assertThat(received).hasSize(2).containsOnly(received.get(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"curl https://vendor.invalid:8443/a/${key}", "$ curl localhost/a/$key | jq .",
            "curl ${ADDR:-http://localhost}/a/k1", "curl \\\n  -s \\\n  'http://[::1]:1/a/${key|url}#top'",
            "curl --url=https://$HOST:$PORT/a/k1"})
    void keepsOnlyThePathOfAUrl(String command) {
        assertThat(read("ask: " + command).with(VALUES)).hasToString("GET /a/k1");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '^', textBlock = """
            --proxy localhost:1 => only to the cluster under test
            -sm5 => -m. Remove it, and set 'within'
            --cert hunter2 => RUN curl
            --heder=hunter2 => --header
            -F a=hunter2 => RUN curl
            -c jar => cookie NAME
            -b jar => cookie NAME
            -d @payload.json => under 'body'
            -d @- <<EOF => under 'body'
            -d "$(echo hunter2)" => ${secret.NAME|base64}
            -d $HOME => keep: {HOME: /FIELD}
            -d 'hunter2 => quote is not closed
            -d <api key> => placeholder
            -d a&b => in quotes
            | jq -r .token => Remove the pipe
            -u admin => NAME:${secret.NAME}
            -X LIST => ?list=true
            -X EXEC => one of GET
            -H 'Upgrade: a' => Upgrade. Remove it
            -H hunter2 => Name: value
            -H a:1 -H A:2 => given twice
            -H => needs a value
            file:///a => only HTTP
            http://a:hunter2@localhost/ => --user
            localhost/{id} => placeholders
            $URL => Write it out
            localhost/a hunter2 => second URL
            """)
    void aRefusalNamesTheLineAndTheFix(String arguments, String fix) {
        assertThatThrownBy(() -> read("ask: |\n  curl -s \\\n    " + arguments + "\n"))
                .hasMessageStartingWith("f:3:1: write.ask: ").hasMessageContaining(fix)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void nothingIsDroppedSilently() {
        assertThatThrownBy(() -> read("{ask: curl localhost/a, body: b}")).hasMessageContaining("--data-binary @-");
        assertThatThrownBy(() -> read("ask: T=$(curl localhost/a)")).hasMessageContaining("keep: {NAME: body}");
        assertThatThrownBy(() -> read("ask: curl -sL localhost/a")).hasMessageContaining("Remove -L");
        assertThatThrownBy(() -> read("ask: GET /a b")).hasMessageContaining("this path cannot be sent");
    }

    @Test
    void credentialsInACommandAreSecrets() {
        assertThat(WrittenSecrets.in(Yaml.parse("f", """
                ask: |
                  curl -su admin:first-0001 -b 'sid=second-002' -H "Authorization: Token token=\\"third-0003\\"" \\
                    -H "X-Token: $VAULT_TOKEN" --url http://localhost:8200/v1/secret/data
                """))).containsExactlyInAnyOrder("first-0001", "second-002", "third-0003");
    }

    @ParameterizedTest
    @CsvSource({"/a/0/b, c=1", "/*/0/b, c=1", "header x-token, h", "cookie id, s=2", "text c=(\\d), 1",
            "cookie none, ''", "body, {\"a\":[{\"b\":\"c=1\"}]}"})
    void keepsAnyPartOfAResponse(String source, String value) {
        HttpAnswer answer = HttpAnswer.of(200, "{\"a\":[{\"b\":\"c=1\"}]}").withHeaders(
                Map.of("X-Token", List.of("h"), "set-cookie", List.of("id=s=2; HttpOnly", "idle=3")));
        assertThat(Capture.read(Fields.of("f", "", Yaml.parse("f", "t: " + source), List.of()), "t").from(answer))
                .isEqualTo(value);
    }

    @Test
    @Timeout(60)
    void aMutatedCommandGivesASendableRequestOrAnErrorWithItsPlace() throws IOException {
        List<String> commands = commands().toList();
        List<String> pieces = List.of("' \" \\ $ ${ } ${key} $key | @ - -- -G -H -d -A -b : / .. ? # % & = < [ é \n s"
                .split(" "));
        int accepted = 0;
        for (int seed = 0; seed < 3000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            StringBuilder command = new StringBuilder(commands.get(random.nextInt(commands.size())));
            for (int edits = random.nextInt(1, 4); edits > 0; edits--) {
                int at = random.nextInt("curl ".length(), command.length() + 1);
                String piece = pieces.get(random.nextInt(pieces.size())) + " ".repeat(random.nextInt(2));
                command.replace(at, at + random.nextInt(4), piece.repeat(seed % 30 == 0 ? 1000 : random.nextInt(3)));
            }
            try {
                Ask.HttpAsked request = read("ask: |\n" + command.toString().indent(2))
                        .with(Map.of("secret.TOKEN", "t1", "key", "k1"));
                HttpRequest.Builder sendable = HttpRequest.newBuilder(URI.create("http://127.0.0.1" + request.path()));
                request.headers().forEach((name, value) -> sendable.header("X-" + name, value));
                accepted++;
            } catch (ProfileException refused) {
                assertThat(refused.getMessage()).as("seed " + seed).matches("(?s)f:\\d+:\\d+: write\\.ask: .{15,}");
            } catch (RuntimeException | StackOverflowError crash) {
                throw new AssertionError("seed " + seed + ": " + command, crash);
            }
        }
        assertThat(accepted).isBetween(500, 2500);
    }
}

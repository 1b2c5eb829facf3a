package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What any client, cache or proxy may expect of an HTTP server: conditions, HEAD, what may be kept, and an answer to what is too much. */
class HttpRulesTest {
    private static final String TOO_LONG = "{\"error\":\"the body is too long\",\"cure\":\"use at most 1048576 bytes\"}";

    @TempDir
    private static Path temporary;
    private static LocalNodes nodes;

    @BeforeAll
    static void start() throws IOException {
        nodes = new LocalNodes(temporary, 1, "--election-timeout", "50-100", "--fault-injection", "on");
        Awaitility.await().until(() -> nodes.status(0, "state").equals("Leader"));
    }

    @AfterAll
    static void stop() throws IOException {
        nodes.close();
    }

    private static HttpResponse<String> send(String method, String target, String body, String... headers) {
        return nodes.send(0, method, target, body, headers);
    }

    /** Of a key that is written now. */
    private static String version(String key) {
        assertEquals(200, send("PUT", key, "old").statusCode());
        return send("GET", key, "").headers().firstValue("etag").orElseThrow();
    }

    /** {@code V} stands for the version of the key, {@code key} for one that is there, {@code none} for one that is not. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"If-Match;V;key;200", "If-Match;V;none;412", "If-Match;\"1\";key;412",
            "If-Match;*;key;200", "If-Match;*;none;412", "If-Match;\"1\", V;key;200", "If-Match;\"1\",\"2\";key;412",
            "If-Match;W/V;key;412", "If-Match;\"0\";none;200", "If-Match;\"0\";key;412", "If-Match;\"other\";key;412",
            "If-None-Match;*;key;412", "If-None-Match;*;none;200", "If-None-Match;V;key;412",
            "If-None-Match;W/V;key;412", "If-None-Match;\"1\";key;200", "If-None-Match;V;none;200"})
    void aWriteIsMadeOnlyIfItsConditionHolds(String header, String condition, String which, int status) {
        String there = "/kv/there" + (header + condition).hashCode();
        String told = condition.replace("V", version(there));
        String key = which.equals("key") ? there : there + "-none";
        HttpResponse<String> answer = send("PUT", key, "new", header, told);
        assertEquals(status, answer.statusCode(), answer.body());
        HttpResponse<String> after = send("GET", key, "");
        assertEquals(status == 200 ? "new" : which.equals("key") ? "old" : null,
                after.statusCode() == 200 ? after.body() : null);
    }

    @Test
    void bothConditionsOfAWriteHaveToHold() {
        String version = version("/kv/both");
        assertEquals(412, send("PUT", "/kv/both", "x", "If-Match", version, "If-None-Match", version).statusCode());
        assertEquals(200, send("PUT", "/kv/both", "x", "If-Match", version, "If-None-Match", "\"1\"").statusCode());
        assertEquals(412, send("DELETE", "/kv/both", "", "If-None-Match", "*").statusCode());
        assertEquals(200, send("DELETE", "/kv/both", "", "If-Match", "*").statusCode());
    }

    @Test
    void aConditionThatEachWriteMeetsStopsNoneOfMany() {
        version("/kv/many");
        long done = IntStream.range(0, 40).parallel()
                .filter(i -> send("PUT", "/kv/many", "x" + i, "If-Match", "*").statusCode() == 200).count();
        assertEquals(40, done);
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "\"7", "\"7\" \"8\"", "", "*, \"7\""})
    void aConditionThatCannotBeReadIsRefused(String condition) {
        assertEquals(400, send("PUT", "/kv/bad", "x", "If-Match", condition).statusCode());
        assertEquals(400, send("PUT", "/kv/bad", "x", "If-None-Match", condition).statusCode());
        assertEquals(404, send("GET", "/kv/bad", "").statusCode());
    }

    @Test
    void whatKnowsNoConditionsRefusesThem() {
        version("/kv/no");
        assertEquals(400, send("POST", "/kv/no/append", "x", "If-Match", "\"1\"").statusCode());
        assertEquals(400, send("PUT", "/kv/no", "x", "If-Match", "*", "Longhaul-Once", "17/1").statusCode());
        assertEquals("old", send("GET", "/kv/no", "").body());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/kv/read", "/kv/read?read=index", "/kv/read?stale=true"})
    void aReadSaysWhetherTheValueIsTheOneThatTheClientHas(String target) {
        String version = version("/kv/read");
        HttpResponse<String> same = send("GET", target, "", "If-None-Match", "\"1\", " + version);
        assertEquals(304, same.statusCode());
        assertEquals("", same.body());
        assertEquals(version, same.headers().firstValue("etag").orElseThrow());
        assertEquals("old", send("GET", target, "", "If-None-Match", "\"1\"").body());
        assertEquals(412, send("GET", target, "", "If-Match", "\"1\"").statusCode());
        assertEquals("old", send("GET", target, "", "If-Match", version).body());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/kv/head", "/kv/head?stale=true", "/kv/nothing", "/status", "/members", "/faults",
            "/faults/disk"})
    void headAnswersAsGetWithoutTheBodyAndNothingMayBeKept(String target) {
        send("PUT", "/kv/head", "hello");
        HttpResponse<String> get = send("GET", target, "");
        HttpResponse<String> head = send("HEAD", target, "");
        assertEquals(get.statusCode(), head.statusCode());
        assertEquals("", head.body());
        assertEquals(get.headers().map().keySet(), head.headers().map().keySet());
        assertEquals(get.headers().firstValue("etag"), head.headers().firstValue("etag"));
        assertEquals("no-store", get.headers().firstValue("cache-control").orElseThrow());
    }

    @Test
    void headOfTheEventsEnds() {
        HttpResponse<String> head = send("HEAD", "/events", "");
        assertEquals(200, head.statusCode());
        assertEquals("application/x-ndjson", head.headers().firstValue("content-type").orElseThrow());
        assertEquals("GET, HEAD", send("POST", "/events", "").headers().firstValue("allow").orElseThrow());
    }

    private static Socket connect() throws IOException {
        Socket socket = new Socket(nodes.rest(0).host(), nodes.rest(0).port());
        socket.setSoTimeout(10_000);
        return socket;
    }

    /** What comes back until the node closes, or has said {@code last}. */
    private static String answer(Socket socket, String last) throws IOException {
        StringBuilder answer = new StringBuilder();
        for (int next = socket.getInputStream().read(); next >= 0; next = socket.getInputStream().read()) {
            answer.append((char) next);
            if (answer.indexOf(last) >= 0) {
                break;
            }
        }
        return answer.toString();
    }

    /** As curl does with more than a kilobyte. */
    @Test
    void aBodyThatIsTooLongIsRefusedInWordsBeforeItIsSent() throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream()
                    .write("PUT /kv/big HTTP/1.1\r\nContent-Length: 1048577\r\nExpect: 100-continue\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            String refused = answer(socket, TOO_LONG);
            assertTrue(refused.startsWith("HTTP/1.1 413 ") && refused.endsWith(TOO_LONG), refused);
            assertEquals(-1, socket.getInputStream().read(), "a late body must not be read as the next request");
        }
    }

    @Test
    void aBodyThatIsTooLongAndSentAllTheSameIsRefusedInWords() throws IOException {
        try (Socket socket = connect()) {
            int length = 20 << 20;
            socket.getOutputStream().write(("PUT /kv/big HTTP/1.1\r\nContent-Length: " + length + "\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().write(new byte[length]);
            String refused = answer(socket, TOO_LONG);
            assertTrue(refused.startsWith("HTTP/1.1 413 ") && refused.endsWith(TOO_LONG), refused);
        }
    }
}

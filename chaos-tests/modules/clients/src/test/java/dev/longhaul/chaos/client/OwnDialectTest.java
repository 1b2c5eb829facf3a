package dev.longhaul.chaos.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.client.Answer.Kind;
import dev.longhaul.chaos.client.Transport.Call;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class OwnDialectTest {
    private static final OwnDialect DIALECT = new OwnDialect();
    private static final Call PUT = new Call.Put("k", "v", 1);
    private static final Call GET = new Call.Get("k", false, 1);
    private static final long MILLI = 1_000_000;

    /** Method, path, version and body. */
    private static String told(Call call) {
        FullHttpRequest request = DIALECT.request(call, 0);
        assertEquals(call instanceof Call.Status ? null : "7", request.headers().get("Longhaul-Timeout-Ms"));
        return request.method() + " " + request.uri() + " " + request.headers().get("If-Match") + " "
                + request.content().toString(StandardCharsets.UTF_8);
    }

    @Test
    void eachCallIsARequestOfTheNodesInterface() {
        assertEquals("GET /status null ", told(new Call.Status()));
        assertEquals("GET /kv/k null ", told(new Call.Get("k", false, 7 * MILLI)));
        assertEquals("GET /kv/k?stale=true null ", told(new Call.Get("k", true, 7 * MILLI)));
        assertEquals("PUT /kv/k null v", told(new Call.Put("k", "v", 7 * MILLI)));
        assertEquals("PUT /kv/k \"0\" v", told(new Call.PutIf("k", 0, "v", 7 * MILLI)));
        assertEquals("PUT /kv/k \"12\" ", told(new Call.PutIf("k", 12, "", 7 * MILLI)));
        assertEquals("POST /kv/k/append null v,", told(new Call.Append("k", "v,", 7 * MILLI)));
        assertEquals("POST /kv/k/increment null 3", told(new Call.Add("k", "3", 7 * MILLI)));
        assertEquals("DELETE /kv/k null ", told(new Call.Delete("k", 7 * MILLI)));
    }

    /** @param headers names and values in turn */
    private static FullHttpResponse response(int status, String body, String... headers) {
        FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(status), Unpooled.copiedBuffer(body, StandardCharsets.UTF_8));
        for (int i = 0; i < headers.length; i += 2) {
            response.headers().set(headers[i], headers[i + 1]);
        }
        return response;
    }

    @Test
    void aReadsAnswerCarriesWhatWasFoundAndTheVersionOfItsTag() {
        assertEquals(new Answer(Kind.DONE, 5, 2, 9, "{\"version\":4}"),
                DIALECT.answer(GET, 0, response(200, "{\"version\":4}", "Longhaul-Node", "2", "Longhaul-Term", "5",
                        "Longhaul-Leader", "2", "ETag", "\"9\"")));
        assertEquals(new Answer(Kind.DONE, 0, Belief.NOBODY, 0, "{\"version\":4}"),
                DIALECT.answer(GET, 0, response(200, "{\"version\":4}")),
                "what was found is data, not an answer's fields");
    }

    @Test
    void aWritesAnswerCarriesTheVersionOfItsTagOrElseOfItsBody() {
        assertEquals(9, DIALECT.answer(PUT, 0, response(200, "{\"version\":4}", "ETag", "\"9\"")).version());
        assertEquals(4, DIALECT.answer(PUT, 0, response(200, "{\"version\":4}")).version());
        assertEquals(0, DIALECT.answer(PUT, 0, response(200, "not json")).version());
        assertEquals(0, DIALECT.answer(PUT, 0, response(404, "{\"version\":4}")).version());
    }

    @Test
    void aRefusedWriteTellsTheVersionThatTheKeyHas() {
        Call put = new Call.PutIf("k", 3, "v", 1);
        assertEquals(new Answer(Kind.CONFLICT, 0, Belief.NOBODY, 4, ""),
                DIALECT.answer(put, 0,
                        response(412, "{\"error\":\"another version\",\"version\":4}", "Longhaul-Node", "1")));
    }

    @Test
    void whoAddsIsToldTheSum() {
        Answer answer = DIALECT.answer(new Call.Add("k", "2", 1), 0,
                response(200, "{\"index\":6,\"version\":6,\"value\":5}"));
        assertEquals("5", answer.body());
        assertEquals(6, answer.version());
    }

    @Test
    void aStatusSaysTheLeaderAndTheTermOfItsBody() {
        Call status = new Call.Status();
        Answer led = DIALECT.answer(status, 0,
                response(200, "{\"leader\":1,\"current_term\":3}", "Longhaul-Term", "2"));
        assertEquals(1, led.leader());
        assertEquals(3, led.term());
        assertEquals(Belief.NOBODY,
                DIALECT.answer(status, 0, response(200, "{\"leader\":null,\"current_term\":3}")).leader());
        assertEquals(Belief.NOBODY, DIALECT.answer(status, 0, response(503, "starting")).leader());
    }
}

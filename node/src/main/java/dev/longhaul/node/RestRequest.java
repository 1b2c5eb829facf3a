package dev.longhaul.node;

import dev.longhaul.raft.Bytes;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a client sent.
 *
 * @param method {@code GET} for {@code HEAD} too: the codec leaves out what must not be sent then
 * @param target path and query as they came
 * @param path decoded segments of the path
 * @param query decoded parameters; of two with one name the last
 */
record RestRequest(String method, String target, List<String> path, Map<String, String> query, HttpHeaders headers,
        Bytes body) {
    /** @throws BadRequest when the target cannot be decoded */
    static RestRequest of(FullHttpRequest request) {
        String target = request.uri();
        int mark = target.indexOf('?');
        String path = mark < 0 ? target : target.substring(0, mark);
        if (!path.startsWith("/")) {
            throw new BadRequest("the request path does not start with /", "use a path such as /status");
        }
        List<String> segments = new ArrayList<>();
        for (String segment : path.substring(1).split("/", -1)) {
            segments.add(decode(segment));
        }
        Map<String, String> query = new LinkedHashMap<>();
        if (mark >= 0 && mark < target.length() - 1) {
            for (String pair : target.substring(mark + 1).split("&")) {
                int equals = pair.indexOf('=');
                query.put(decode(equals < 0 ? pair : pair.substring(0, equals)),
                        equals < 0 ? "" : decode(pair.substring(equals + 1)));
            }
        }
        byte[] body = new byte[request.content().readableBytes()];
        request.content().readBytes(body);
        HttpMethod method = request.method().equals(HttpMethod.HEAD) ? HttpMethod.GET : request.method();
        return new RestRequest(method.name(), target, List.copyOf(segments), query, request.headers(),
                Bytes.of(body));
    }

    private static String decode(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '%') {
                int high = i + 2 < text.length() ? Character.digit(text.charAt(i + 1), 16) : -1;
                int low = i + 2 < text.length() ? Character.digit(text.charAt(i + 2), 16) : -1;
                if (high < 0 || low < 0) {
                    throw new BadRequest("invalid percent-encoding in the URL",
                            "follow % with two hexadecimal digits; write a literal % as %25");
                }
                bytes.write(high << 4 | low);
                i += 2;
            } else if (c > 0x20 && c < 0x7f) {
                bytes.write(c);
            } else {
                throw new BadRequest("invalid character in the URL",
                        "percent-encode each UTF-8 byte of the character as %XX");
            }
        }
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.toByteArray())).toString();
        } catch (CharacterCodingException e) {
            throw new BadRequest("the URL is not valid UTF-8", "percent-encode each UTF-8 byte as %XX");
        }
    }

    /** A whole number among the query's parameters. */
    long number(String name, long otherwise, long least, long most) {
        String text = query.get(name);
        return text == null ? otherwise : number(name, text, least, most);
    }

    /** Whether a parameter is {@code true}; {@code false} when it is left out. */
    boolean flag(String name) {
        String text = query.getOrDefault(name, "false");
        if (!text.equals("true") && !text.equals("false")) {
            throw new BadRequest("invalid parameter " + name + "=" + text, "use true or false");
        }
        return text.equals("true");
    }

    /** @throws BadRequest when {@code text} is no whole number between {@code least} and {@code most} */
    static long number(String name, String text, long least, long most) {
        if (text.matches("-?[0-9]{1,19}")) {
            try {
                long value = Long.parseLong(text);
                if (value >= least && value <= most) {
                    return value;
                }
            } catch (NumberFormatException e) {
                // out of range too
            }
        }
        throw new BadRequest(name + " is not an integer from " + least + " to " + most,
                "use an integer in this range");
    }
}

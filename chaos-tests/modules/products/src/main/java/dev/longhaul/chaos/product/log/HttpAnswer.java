package dev.longhaul.chaos.product.log;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a node answered.
 *
 * @param json the body, a missing node if it is no JSON
 * @param headers empty where no request can keep one
 */
public record HttpAnswer(int status, String body, JsonNode json, Map<String, List<String>> headers) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** An answer without headers. */
    public HttpAnswer(int status, String body, JsonNode json) {
        this(status, body, json, Map.of());
    }

    /** Returns this answer with the headers of its response. */
    public HttpAnswer withHeaders(Map<String, List<String>> received) {
        return new HttpAnswer(status, body, json, received);
    }

    public Stream<String> header(String name) {
        return headers.keySet().stream().filter(name::equalsIgnoreCase).map(headers::get).flatMap(List::stream);
    }

    /** An answer whose body may be JSON. */
    public static HttpAnswer of(int status, String body) {
        try {
            return new HttpAnswer(status, body, body.isEmpty() ? JSON.missingNode() : JSON.readTree(body));
        } catch (JsonProcessingException other) {
            return new HttpAnswer(status, body, JSON.missingNode());
        }
    }

    /** What is at the place, as text; empty if nothing is. The place of all is the body as it came, which need not be JSON. */
    public String text(JsonPointer place) {
        return place.matches() ? body : at(place).asText("");
    }

    /** The number at the place, which may be written as text; 0 if there is none. */
    public long number(JsonPointer place) {
        return at(place).asLong(0);
    }

    /** The segment {@code *} selects an object's only field, for a product that names the field after the key. */
    public JsonNode at(JsonPointer place) {
        JsonNode node = json;
        for (JsonPointer rest = place; !rest.matches(); rest = rest.tail()) {
            String name = rest.getMatchingProperty();
            if (name.equals("*") && node.size() == 1) {
                node = node.elements().next();
            } else {
                node = node.isArray() ? node.path(rest.getMatchingIndex()) : node.path(name);
            }
        }
        return node;
    }
}

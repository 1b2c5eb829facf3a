package dev.longhaul.results.safety.history;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads Jepsen's events as JSON: the same names, keywords as texts, one object after the other or in one array around all of them. */
final class JsonEvents {
    private static final String EXAMPLE = "An event is an object such as"
            + " {\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":3}.";
    /** Up to here doubles are exact. */
    private static final double EXACT = 1L << 53;

    /** What other languages write beyond the standard. */
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS, JsonReadFeature.ALLOW_TRAILING_COMMA).build();

    private JsonEvents() {
    }

    static List<HistoryEntry> read(String source, String text) throws HistoryFormatException {
        List<HistoryEntry> events = new ArrayList<>();
        try (JsonParser json = MAPPER.createParser(text)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.START_OBJECT) {
                    int line = json.currentTokenLocation().getLineNr();
                    events.add(event(source, json.readValueAsTree(), line));
                } else if (token.isScalarValue()) {
                    throw new HistoryFormatException(source, json.currentTokenLocation().getLineNr(),
                            "expected an event, but found " + json.getText(), EXAMPLE);
                }
            }
        } catch (JsonProcessingException e) {
            JsonLocation place = e.getLocation();
            throw new HistoryFormatException(source, place == null ? 1 : place.getLineNr(),
                    "invalid JSON" + (place == null ? "" : " at column " + place.getColumnNr()),
                    "The file may be truncated or corrupt. " + EXAMPLE);
        } catch (HistoryFormatException e) {
            throw e;
        } catch (IOException e) {
            throw new IllegalStateException("cannot read JSON from memory", e);
        }
        return events;
    }

    /** The names of what the first object of a text has, as far as the text goes. */
    static Set<String> fields(String head) {
        Set<String> names = new HashSet<>();
        try (JsonParser json = MAPPER.createParser(head)) {
            JsonToken token = json.nextToken();
            while (token == JsonToken.START_ARRAY) {
                token = json.nextToken();
            }
            for (token = json.nextToken(); token == JsonToken.FIELD_NAME; token = json.nextToken()) {
                names.add(json.currentName());
                json.nextToken();
                json.skipChildren();
            }
        } catch (IOException cutOffOrWrong) {
            // whoever reads all of it tells what is wrong
            return names;
        }
        return names;
    }

    private static HistoryEntry event(String source, JsonNode object, int line) throws HistoryFormatException {
        if (object.has("ClientId") || object.has("Call") && object.has("Return")) {
            throw new HistoryFormatException(source, line, "Porcupine operations in JSON are not supported",
                    "Only the Porcupine model can interpret their Input and Output. Write each operation as two"
                            + " Jepsen events, an invocation and a completion. " + EXAMPLE);
        }
        Map<Object, Object> map = new LinkedHashMap<>();
        object.properties().forEach(field -> map.put(new Keyword(HistoryEntry.word(field.getKey())),
                value(field.getValue())));
        return HistoryEntry.of(source, map, line, EXAMPLE);
    }

    /** JSON knows one kind of number: 3.0 is 3. */
    private static Object value(JsonNode node) {
        if (node.isArray()) {
            List<Object> list = new ArrayList<>();
            node.forEach(element -> list.add(value(element)));
            return list;
        }
        if (node.isObject()) {
            Map<Object, Object> map = new LinkedHashMap<>();
            node.properties().forEach(field -> map.put(field.getKey(), value(field.getValue())));
            return map;
        }
        if (node.isNumber()) {
            double number = node.doubleValue();
            return node.isIntegralNumber()
                    ? Edn.whole(node.bigIntegerValue())
                    : number == Math.rint(number) && Math.abs(number) < EXACT
                            ? (Object) (long) number
                            : (Object) number;
        }
        return node.isNull() ? null : node.isBoolean() ? (Object) node.booleanValue() : node.asText();
    }
}

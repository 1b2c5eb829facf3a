package dev.longhaul.chaos.product.log;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What an answer is made of, without what stands in it: that may be a secret. */
public final class Shape {
    private static final int MOST = 160;
    private static final int DEEPEST = 4;

    private Shape() {
    }

    /** For people, such as {@code status 200 and {"value": text, "version": number}}. */
    public static String of(HttpAnswer answer) {
        String body = answer.json().isContainerNode()
                ? of(answer.json(), 0)
                : answer.body().isEmpty()
                        ? "an empty body"
                        : "a text body of " + answer.body().length()
                                + " characters";
        return "status " + answer.status() + " and " + shortened(body);
    }

    /** The same of a line or a document alone. */
    static String of(JsonNode json) {
        return shortened(of(json, 0));
    }

    private static String shortened(String text) {
        return text.length() > MOST ? text.substring(0, MOST) + "..." : text;
    }

    private static String of(JsonNode json, int depth) {
        if (json.isObject()) {
            List<String> fields = new ArrayList<>();
            json.fieldNames().forEachRemaining(
                    name -> fields
                            .add('"' + name + "\": " + (depth < DEEPEST ? of(json.get(name), depth + 1) : "...")));
            return "{" + String.join(", ", fields) + "}";
        }
        if (json.isArray()) {
            return json.isEmpty() ? "[]" : "[" + of(json.get(0), depth + 1) + (json.size() > 1 ? ", ..." : "") + "]";
        }
        return json.isNumber() ? "number" : json.isBoolean() ? "boolean" : json.isNull() ? "null" : "text";
    }

    /** The first place at which such a text stands, as descriptors spell places. */
    public static Optional<String> place(JsonNode json, Predicate<String> wanted) {
        return place(json, "", wanted);
    }

    private static Optional<String> place(JsonNode json, String path, Predicate<String> wanted) {
        if (json.isValueNode()) {
            return wanted.test(json.asText("")) ? Optional.of(path) : Optional.empty();
        }
        for (Iterator<String> names = json.fieldNames(); names.hasNext();) {
            String name = names.next();
            Optional<String> found = place(json.get(name),
                    path + "/" + name.replace("~", "~0").replace("/", "~1"), wanted);
            if (found.isPresent()) {
                return found;
            }
        }
        for (int i = 0; json.isArray() && i < json.size(); i++) {
            Optional<String> found = place(json.get(i), path + "/" + i, wanted);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }
}

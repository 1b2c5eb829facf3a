package dev.longhaul.chaos.product.descriptor;

import com.fasterxml.jackson.core.JsonPointer;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.text.yaml.Fields;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** An entry of {@code keep}: the part of a response that later requests use. */
public final class Capture {
    private final Optional<JsonPointer> pointer;
    private final Function<HttpAnswer, Stream<String>> values;

    private Capture(Function<HttpAnswer, Stream<String>> values) {
        pointer = Optional.empty();
        this.values = values;
    }

    Capture(JsonPointer place) {
        pointer = Optional.of(place);
        values = answer -> Stream.of(answer.text(place));
    }

    /** Reads the key {@code keep} of a request. */
    public static Map<String, Capture> all(Fields request) {
        Map<String, Capture> all = new LinkedHashMap<>();
        Forms.optional(request, "keep", request::fields)
                .ifPresent(keep -> keep.keys().forEach(name -> all.put(name, read(keep, name))));
        return all;
    }

    static Capture read(Fields keep, String name) {
        String text = keep.text(name);
        String argument = text.substring(text.indexOf(' ') + 1).strip();
        if (text.matches("header +[\\w.-]+")) {
            return new Capture(answer -> answer.header(argument));
        } else if (text.matches("cookie +[^\\s=;]+")) {
            return new Capture(answer -> answer.header("Set-Cookie").filter(one -> one.startsWith(argument + "="))
                    .map(one -> one.split(";", 2)[0].substring(argument.length() + 1).strip()));
        } else if (text.startsWith("text ")) {
            try {
                Pattern pattern = Pattern.compile(argument);
                return new Capture(answer -> pattern.matcher(answer.body()).results().limit(1)
                        .flatMap(found -> Stream.ofNullable(found.group(Math.min(1, found.groupCount())))));
            } catch (PatternSyntaxException wrong) {
                throw keep.error(name, "invalid regular expression: " + wrong.getDescription());
            }
        } else if (!text.startsWith("/") && !text.equals("body")) {
            throw keep.error(name, keep.value(name).place(), "'" + text + "' is not a JSON Pointer. Use a path such as"
                    + " /auth/token, or 'body', 'header NAME', 'cookie NAME' or 'text PATTERN'.");
        }
        return new Capture(RequestForms.placeOrBody(keep, name).orElseThrow());
    }

    /** Empty for a header, a cookie or a pattern. */
    public Optional<JsonPointer> pointer() {
        return pointer;
    }

    /** Returns an empty string if the response lacks the value. Of repeated headers, the last one counts. */
    public String from(HttpAnswer answer) {
        return values.apply(answer).reduce("", (earlier, later) -> later);
    }
}

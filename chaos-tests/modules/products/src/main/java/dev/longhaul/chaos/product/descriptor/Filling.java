package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.yaml.Fields;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How a product is filled beyond its {@code put} operation: the key {@code fill} of a descriptor.
 *
 * @param arguments appended to the command of a node that has a fill
 * @param batch a request that writes many keys
 * @param extras the requests that create other objects, by the name that {@code -Dfill} has for them
 */
public record Filling(List<Template> arguments, Optional<Batch> batch, Map<String, Extra> extras) {

    static final String KEY = "fill";
    static final Filling NONE = new Filling(List.of(), Optional.empty(), Map.of());

    /**
     * A request whose {@code ${entries}} lists several keys.
     *
     * @param each the text for one key and its value
     * @param keys the most keys in one request
     * @param bytes the most bytes of values in one request
     */
    public record Batch(Ask ask, Template each, String between, int keys, int bytes) {}

    /** @param exists matches the error for an object that an earlier attempt has created */
    public record Extra(Ask ask, Optional<Pattern> exists) {}

    /** @param known the variables of requests */
    static Filling read(Fields descriptor, Set<String> known) {
        if (!descriptor.has(KEY)) {
            return NONE;
        }
        Fields fill = descriptor.fields(KEY, "arguments", "batch", "extras");
        Map<String, Extra> extras = new LinkedHashMap<>();
        for (String name : fill.has("extras") ? fill.fields("extras").keys() : List.<String>of()) {
            Fields extra = fill.fields("extras").fields(name, requestWith("exists"));
            if (!name.matches("[a-z][a-zA-Z]*")) {
                throw fill.fields("extras").error(name, "invalid name. Use only letters, such as 'mounts'.");
            }
            extras.put(name, new Extra(RequestForms.step(extra, with(known, "index")),
                    Forms.optional(extra, "exists", key -> Forms.pattern(extra, key))));
        }
        return new Filling(Forms.templates(fill, "arguments", List.of()),
                Forms.optional(fill, "batch", key -> batch(
                        fill.fields(key, requestWith("each", "between", "keys", "bytes")), known)),
                Collections.unmodifiableMap(extras));
    }

    private static Batch batch(Fields batch, Set<String> known) {
        return new Batch(RequestForms.step(batch, with(known, "entries")),
                Forms.template(batch, "each", List.of("key", "value")),
                batch.has("between") ? Forms.whole(batch, "between") : ",", (int) batch.whole("keys", 1, 10_000),
                (int) batch.whole("bytes", 1, 16_000_000));
    }

    /** Returns the keys of a request, and these. */
    static String[] requestWith(String... keys) {
        List<String> all = new ArrayList<>(RequestForms.ASK);
        all.addAll(List.of(keys));
        return all.toArray(String[]::new);
    }

    static Set<String> with(Set<String> known, String variable) {
        Set<String> all = new HashSet<>(known);
        all.add(variable);
        return all;
    }

    Stream<Ask> asks() {
        return Stream.concat(batch.stream().map(Batch::ask), extras.values().stream().map(Extra::ask));
    }
}

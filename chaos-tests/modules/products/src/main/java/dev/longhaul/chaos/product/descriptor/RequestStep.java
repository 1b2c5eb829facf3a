package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One request of a client's operation. Keys: {@code docs/reference/requests.md}.
 *
 * @param when the key {@code if}
 * @param captures the entries of {@code keep} and {@code remember}
 * @param remembered the names of the latter
 */
public record RequestStep(Optional<Condition> when, Ask ask, List<Meaning> answers, Map<String, Capture> captures,
        Set<String> remembered) {
    static final String REMEMBER = "remember";
    private static final String KEEP = "keep";
    private static final int MAX_STEPS = 10;

    /** Returns the request under a key, or each request of its list. */
    static List<Fields> entries(Fields parent, String key, List<String> ownKeys) {
        List<String> keys = Stream.concat(ownKeys.stream(), Stream.of(RequestForms.IF, KEEP, REMEMBER)).toList();
        return parent.value(key) instanceof Yaml.Sequence
                ? parent.list(key, 1, MAX_STEPS, keys)
                : List.of(parent.fields(key, keys.toArray(String[]::new)));
    }

    /** Returns the variables that a write's requests store for each key. */
    static Set<String> rememberedBy(List<Fields> write) {
        return write.stream().filter(entry -> entry.has(REMEMBER))
                .flatMap(entry -> entry.fields(REMEMBER).keys().stream()).collect(Collectors.toSet());
    }

    /**
     * @param always the variables that always have a value, which are the only ones that conditions can use
     * @param remembered those that a key has once it is written
     */
    static List<RequestStep> read(Operation.Kind kind, List<Fields> entries, Map<String, Template> headers,
            Set<String> always, Set<String> remembered, Function<Fields, List<Meaning>> answers) {
        Set<String> known = new HashSet<>(always);
        known.addAll(remembered);
        List<RequestStep> steps = new ArrayList<>();
        for (Fields entry : entries) {
            if (entry.has(REMEMBER) && kind != Operation.Kind.PUT) {
                throw entry.error(REMEMBER, "only the write can remember a value for its key. Use 'keep'.");
            }
            if (entry.has(KEEP) && steps.size() == entries.size() - 1) {
                throw entry.error(KEEP, "no request follows that could use this value. To use it in later operations"
                        + " on the key, put it under the write's 'remember'.");
            }
            Map<String, Capture> captures = captures(entry);
            steps.add(new RequestStep(RequestForms.when(entry, steps.isEmpty(), always),
                    RequestForms.ask(entry, headers, known), answers.apply(entry), captures,
                    rememberedBy(List.of(entry))));
            known.addAll(captures.keySet());
        }
        return List.copyOf(steps);
    }

    private static Map<String, Capture> captures(Fields entry) {
        Map<String, Capture> all = new LinkedHashMap<>();
        Stream.of(KEEP, REMEMBER).filter(entry::has).map(entry::fields).forEach(kept -> kept.keys().forEach(name -> {
            if (!name.matches("(?!(key|value|version|prefix)$)\\w{1,40}")
                    || all.put(name, Capture.read(kept, name)) != null) {
                throw kept.error(name, "this variable is invalid or already defined. Choose another word.");
            }
        }));
        return all;
    }

    public boolean uses(String variable) {
        return ask.names().anyMatch(variable::equals);
    }
}

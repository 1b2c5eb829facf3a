package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.yaml.Fields;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The request that tells a system about keys before their first values. Keys: {@code docs/reference/requests.md}.
 *
 * @param each the text for one key in {@code ${keys}}
 */
public record Declaration(SetUpStep step, Template each, String separator) {
    public static final String KEY = "declare";
    public static final String KEYS = "keys";
    private static final String EACH = "each";
    private static final String SEPARATOR = "separator";
    private static final long TIMEOUT = 300_000_000_000L;

    static Optional<Declaration> read(Fields file, Fields clients, Set<String> secrets) {
        if (!file.has(KEY)) {
            return Optional.empty();
        }
        Fields request = file.fields(KEY, Stream.of(RequestForms.ASK, RequestForms.CONDITION,
                List.of(EACH, SEPARATOR, "within")).flatMap(List::stream).toArray(String[]::new));
        Set<String> known = new HashSet<>(secrets);
        known.add(KEYS);
        Ask ask = RequestForms.ask(request, Forms.templatesByName(clients, "headers", secrets), known);
        if (ask.names().noneMatch(KEYS::equals)) {
            throw request.error("ask", "the request does not use ${keys}, the list of keys to declare. Add it.");
        }
        Template each = request.has(EACH)
                ? Forms.template(request, EACH, List.of("key"))
                : Template.of("${key}", List.of("key"));
        if (each.names().findAny().isEmpty()) {
            throw request.error(EACH, "this text stands for one key, but does not use ${key}. Add it.");
        }
        return Optional.of(new Declaration(new SetUpStep(SetUpStep.At.ANY, false, false, ask,
                RequestForms.condition(request, SystemReader.GOOD, secrets),
                request.has("within") ? Forms.within(request) : TIMEOUT, Map.of()), each,
                request.has(SEPARATOR) ? Forms.whole(request, SEPARATOR) : "\n"));
    }
}

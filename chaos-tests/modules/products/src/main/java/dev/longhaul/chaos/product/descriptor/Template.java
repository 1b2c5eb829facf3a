package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.Nearest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A text with names in it, such as {@code http://${node}:${port.peer}}; {@code ${key|base64}} is the value in another spelling.
 *
 * @param text as the descriptor has it
 */
public record Template(String text, List<Part> parts) {
    /** Begins the names of secrets. */
    public static final String SECRET = "secret.";
    public static final String CERTIFICATE = "tls.certificate";
    public static final String KEY = "tls.key";
    public static final String IP = "ip";
    /** The filter that puts a server's value into a request unchanged. */
    public static final String RAW = "raw";
    private static final Pattern NAME = Pattern.compile("\\$\\{([^}|]*)(?:\\|([^}]*))?}");
    private static final Map<String, UnaryOperator<String>> SPELLINGS = Map.of(RAW, value -> value, "base64",
            value -> Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)), "json", Template::json,
            "sh", Template::shellWord, "sql", value -> value.replace("'", "''"), "url",
            value -> URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20"));

    /** A piece of it: words as they stand, or a name whose value is put there in a spelling. */
    private sealed interface Part {
        record Words(String text) implements Part {}

        record Name(String name, String filters, UnaryOperator<String> spelling) implements Part {}

        record Encoded(Template inner, UnaryOperator<String> spelling) implements Part {}
    }

    /**
     * One occurrence of a variable.
     *
     * @param filters as written, each after its bar
     * @param before the text before it, with a placeholder for each variable
     * @param isLast whether only white space follows
     */
    public record Slot(String name, String filters, String before, boolean isLast) {
        /** The last filter; empty if there is none. */
        public String filter() {
            return filters.substring(filters.lastIndexOf('|') + 1);
        }

        public String text() {
            return "${" + name + filters + "}";
        }

        public String textWith(String filter) {
            return "${" + name + filters + "|" + filter + "}";
        }
    }

    /**
     * Reads a text.
     *
     * @param known the names that have a value where it is used
     * @throws IllegalArgumentException naming what is unknown, and the nearest right name
     */
    public static Template of(String text, Collection<String> known) {
        List<Part> parts = new ArrayList<>();
        Matcher name = NAME.matcher(text);
        int end = 0;
        while (name.find()) {
            parts.add(new Part.Words(text.substring(end, name.start())));
            parts.add(new Part.Name(known(name.group(1), known), name.group(2) == null ? "" : "|" + name.group(2),
                    spelling(name.group(2))));
            end = name.end();
        }
        parts.add(new Part.Words(text.substring(end)));
        return new Template(text, List.copyOf(parts));
    }

    private static String known(String name, Collection<String> known) {
        if (!known.contains(name) && name.equals(IP)) {
            throw new IllegalArgumentException("${ip} needs 'links: packets' at the top level, and is available only"
                    + " under 'processes', 'lists', 'nodeRoles' and 'steps'. With a proxy, use ${at.PORT}.");
        }
        if (!known.contains(name)) {
            throw new IllegalArgumentException("unknown variable ${" + name + "}" + Nearest.hint(name, known)
                    + (known.isEmpty()
                            ? " (no variables are available here; define one under 'secrets' or, for a client program,"
                                    + " under 'lists')"
                            : " (available variables: " + String.join(", ", known.stream().sorted().toList()) + ")"));
        }
        return name;
    }

    public static UnaryOperator<String> spelling(String name) {
        if (name == null) {
            return UnaryOperator.identity();
        }
        int bar = name.indexOf('|');
        if (bar >= 0) {
            return spelling(name.substring(0, bar)).andThen(spelling(name.substring(bar + 1)))::apply;
        }
        if (!SPELLINGS.containsKey(name)) {
            throw new IllegalArgumentException("unknown encoding '" + name + "'"
                    + Nearest.hint(name, SPELLINGS.keySet()) + " (valid encodings: base64, json, raw, sh, sql, url)");
        }
        return SPELLINGS.get(name);
    }

    /** The text with these values; a known name without one is a fault of the caller. */
    public String with(Map<String, String> values) {
        return with(values, Set.of(), (slot, value) -> value);
    }

    /** The same, but a function supplies the text of the chosen variables, given their filtered values. */
    String with(Map<String, String> values, Set<String> chosen, BiFunction<Slot, String, String> insert) {
        StringBuilder filled = new StringBuilder();
        for (int index = 0; index < parts.size(); index++) {
            Part part = parts.get(index);
            if (part instanceof Part.Words words) {
                filled.append(words.text());
            } else if (part instanceof Part.Name name) {
                String value = values.get(name.name());
                if (value == null) {
                    throw new IllegalStateException("the variable ${" + name.name() + "} has no value yet");
                }
                String spelled = name.spelling().apply(value);
                filled.append(chosen.contains(name.name()) ? insert.apply(slot(name, index), spelled) : spelled);
            } else if (part instanceof Part.Encoded encoded) {
                filled.append(encoded.spelling().apply(encoded.inner().with(values)));
            }
        }
        return filled.toString();
    }

    /** Visits the chosen variables that have a value, as {@link #with} would, without building the text. */
    void forEachValue(Map<String, String> values, Set<String> chosen, BiConsumer<Slot, String> visit) {
        for (int index = 0; index < parts.size(); index++) {
            if (parts.get(index) instanceof Part.Name name && chosen.contains(name.name())
                    && values.containsKey(name.name())) {
                visit.accept(slot(name, index), name.spelling().apply(values.get(name.name())));
            }
        }
    }

    private Slot slot(Part.Name name, int index) {
        return new Slot(name.name(), name.filters(), outline(0, index), outline(index + 1, parts.size()).isBlank());
    }

    private String outline(int from, int to) {
        StringBuilder outline = new StringBuilder();
        parts.subList(from, to).forEach(part -> outline.append(part instanceof Part.Words words ? words.text() : "0"));
        return outline.toString();
    }

    /** A JSON object whose only field is this text as a string. */
    Template asJsonField(String field) {
        return new Template(text, List.of(new Part.Words("{\"" + field + "\":\""),
                new Part.Encoded(this, Template::json), new Part.Words("\"}")));
    }

    /** Returns a template that is encoded as a whole, once its variables are filled in. */
    Template encoded(UnaryOperator<String> encoding) {
        StringBuilder shown = new StringBuilder();
        int end = 0;
        for (Matcher name = NAME.matcher(text); name.find(); end = name.end()) {
            shown.append(encoding.apply(text.substring(end, name.start()))).append(name.group());
        }
        return new Template(shown + encoding.apply(text.substring(end)), List.of(new Part.Encoded(this, encoding)));
    }

    Template join(String separator, Template next) {
        return new Template(text + separator + next.text, Stream
                .of(parts, List.<Part>of(new Part.Words(separator)), next.parts).flatMap(List::stream).toList());
    }

    /** A value in every spelling. */
    static Stream<String> spellings(String value) {
        return SPELLINGS.values().stream().map(spelling -> spelling.apply(value));
    }

    /** The names that it uses. */
    public Stream<String> names() {
        return parts.stream().flatMap(part -> part instanceof Part.Encoded encoded
                ? encoded.inner().names()
                : part instanceof Part.Name name ? Stream.of(name.name()) : Stream.empty());
    }

    /** The secrets in it, by name. */
    Stream<String> secrets() {
        return names().filter(name -> name.startsWith(SECRET))
                .map(name -> name.substring(SECRET.length()));
    }

    /** Quotes a text as one word of a POSIX shell. */
    public static String shellWord(String value) {
        return "'" + value.replace("'", "'\\''") + "'";
    }

    /** Inside a JSON text's quotes. */
    private static String json(String value) {
        return new String(com.fasterxml.jackson.core.io.JsonStringEncoder.getInstance().quoteAsString(value));
    }
}

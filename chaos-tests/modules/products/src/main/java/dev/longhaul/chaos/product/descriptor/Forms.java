package dev.longhaul.chaos.product.descriptor;

import com.fasterxml.jackson.core.JsonPointer;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.WordList;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Kinds of values that descriptors have beside those of {@link Fields}. What is wrong is told at its place. */
public final class Forms {
    /** Characters of a text that stands for a file, at most. */
    private static final int MOST_TEXT = 100_000;

    private static final Pattern GROUP = Pattern.compile("\\(\\?<([A-Za-z][A-Za-z0-9]*)>");

    private Forms() {
    }

    /** What a person may write as yes or no; false where the key is missing. */
    static boolean yes(Fields fields, String key) {
        return fields.has(key) && WordList.onOrOff(fields.word(key, List.of("yes", "no", "true", "false", "on", "off")))
                .equals("on");
    }

    /** Reads an enum constant, which a descriptor writes in lowercase. */
    static <E extends Enum<E>> E constant(Fields fields, String key, Class<E> type) {
        List<String> words = EnumSet.allOf(type).stream().map(one -> one.name().toLowerCase(Locale.ROOT)).toList();
        return type.getEnumConstants()[words.indexOf(fields.word(key, words))];
    }

    /** Reads the time limit of a step in nanoseconds. The default is one minute. */
    static long within(Fields step) {
        return step.has("within") ? step.duration("within", 1_000_000, 600_000_000_000L) : 60_000_000_000L;
    }

    /** The value of a key that may be missing. */
    public static <T> Optional<T> optional(Fields fields, String key, Function<String, T> read) {
        return fields.has(key) ? Optional.of(read.apply(key)) : Optional.empty();
    }

    /** The text of a key as it stands, line ends and all; empty texts are allowed. */
    static String whole(Fields fields, String key) {
        return whole(fields, key, fields.value(key));
    }

    private static String whole(Fields fields, String key, Yaml value) {
        if (!(value instanceof Yaml.Scalar scalar) || scalar.text().length() > MOST_TEXT) {
            throw fields.error(key, value.place(), "must be a string of at most " + MOST_TEXT + " characters");
        }
        return scalar.text();
    }

    /** A text with names in it. */
    public static Template template(Fields fields, String key, Collection<String> known) {
        return template(fields, key, fields.value(key), known);
    }

    private static Template template(Fields fields, String key, Yaml value, Collection<String> known) {
        return told(fields, key, value.place(), () -> Template.of(whole(fields, key, value), known));
    }

    /** A list of texts with names in them; empty where the key is missing. */
    public static List<Template> templates(Fields fields, String key, Collection<String> known) {
        if (!fields.has(key)) {
            return List.of();
        }
        List<Template> texts = new ArrayList<>();
        if (!(fields.value(key) instanceof Yaml.Sequence list)) {
            throw fields.error(key, fields.value(key).place(), "must be a list of strings");
        }
        list.items().forEach(item -> texts.add(template(fields, key, item, known)));
        return List.copyOf(texts);
    }

    /** Texts with names in them, by keys of the writer's own; empty where the key is missing. */
    public static Map<String, Template> templatesByName(Fields fields, String key, Collection<String> known) {
        Map<String, Template> texts = new LinkedHashMap<>();
        if (fields.has(key)) {
            Fields named = fields.fields(key);
            named.keys().forEach(name -> texts.put(name, template(named, name, known)));
        }
        return texts;
    }

    /** A place in a JSON document, such as {@code /header/term}. */
    static JsonPointer pointer(Fields fields, String key) {
        return pointer(fields, key, fields.value(key).place(), fields.text(key));
    }

    /** The same, of a text that belongs to the key. */
    static JsonPointer pointer(Fields fields, String key, Yaml.Place place, String text) {
        return told(fields, key, place, () -> {
            if (!text.startsWith("/")) {
                throw new IllegalArgumentException(
                        "'" + text + "' is not a JSON Pointer. Use a path that starts with '/', such as /header/term.");
            }
            return JsonPointer.compile(text);
        });
    }

    /** A list of such places, or one. */
    static List<JsonPointer> pointers(Fields fields, String key) {
        if (!fields.has(key)) {
            return List.of();
        }
        if (fields.value(key) instanceof Yaml.Sequence) {
            return fields.texts(key, 1, 20).stream()
                    .map(text -> pointer(fields, key, fields.value(key).place(), text)).toList();
        }
        return List.of(pointer(fields, key));
    }

    /** A regular expression. */
    public static Pattern pattern(Fields fields, String key) {
        return told(fields, key, fields.value(key).place(), () -> {
            try {
                return Pattern.compile(fields.text(key));
            } catch (PatternSyntaxException wrong) {
                throw new IllegalArgumentException(fields.text(key).contains("(?P<")
                        ? "(?P<name>...) is not Java syntax. Write a named group without the P, such as (?<term>...)."
                        : "invalid regular expression: " + wrong.getDescription() + " at character "
                                + (wrong.getIndex() + 1),
                        wrong);
            }
        });
    }

    /** A regular expression whose groups with names are all among these. */
    static Pattern pattern(Fields fields, String key, List<String> groups) {
        Pattern pattern = pattern(fields, key);
        Matcher group = GROUP.matcher(pattern.pattern());
        while (group.find()) {
            String name = group.group(1);
            if (!groups.contains(name)) {
                throw fields.error(key, fields.value(key).place(), "unknown named group '" + name + "'"
                        + Nearest.hint(name, groups) + " (valid groups: " + String.join(", ", groups) + ")");
            }
        }
        return pattern;
    }

    /** Returns the error for a key whose files another program rejected, or could not read because it is missing. */
    static ProfileException rejected(Fields fields, String key, EngineException cause) {
        ProfileException error = fields.error(key, cause.getMessage());
        error.initCause(cause);
        return error;
    }

    static <T> T told(Fields fields, String key, Yaml.Place place, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (ProfileException told) {
            throw told;
        } catch (IllegalArgumentException wrong) {
            throw fields.error(key, place, wrong.getMessage());
        }
    }
}

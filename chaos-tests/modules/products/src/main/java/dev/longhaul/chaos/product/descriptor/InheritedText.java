package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The text of a shipped file after some replacements.
 *
 * @param origins for each line, where an error in it is reported. Column 0 stands for the error's own column.
 */
record InheritedText(String text, List<Yaml.Place> origins) {

    static InheritedText of(String file, String text) {
        return new InheritedText(text, IntStream.rangeClosed(1, text.split("\n", -1).length)
                .mapToObj(line -> new Yaml.Place(line, 0, file)).toList());
    }

    /** Returns another version of the text. Its new and changed lines get the given origin. */
    InheritedText with(String changed, Yaml.Place origin) {
        Map<String, Deque<Yaml.Place>> known = new HashMap<>();
        String[] lines = text.split("\n", -1);
        for (int line = 0; line < lines.length; line++) {
            known.computeIfAbsent(lines[line], any -> new ArrayDeque<>()).add(origins.get(line));
        }
        return new InheritedText(changed, Stream.of(changed.split("\n", -1))
                .map(line -> Optional.ofNullable(known.get(line)).map(Deque::poll).orElse(origin)).toList());
    }

    /** Returns the text with a replacement whose further lines take the indentation of the line that matched. */
    String indenting(String from, String to) {
        return Pattern.compile(from, Pattern.LITERAL).matcher(text).replaceAll(match -> {
            String line = text.substring(text.lastIndexOf('\n', match.start()) + 1, match.end());
            return Matcher.quoteReplacement(
                    to.replace("\n", "\n" + " ".repeat(line.length() - line.stripLeading().length())));
        });
    }

    /** Returns the document, in which each part has the place of its origin. */
    Yaml parse() {
        return relocated(Yaml.parse("", text));
    }

    private Yaml relocated(Yaml value) {
        Yaml.Place place = origin(value.place());
        if (value instanceof Yaml.Mapping mapping) {
            Map<String, Yaml> fields = new LinkedHashMap<>(mapping.fields());
            fields.replaceAll((key, field) -> relocated(field));
            Map<String, Yaml.Place> keys = new LinkedHashMap<>(mapping.keyPlaces());
            keys.replaceAll((key, own) -> origin(own));
            return new Yaml.Mapping(fields, keys, place);
        }
        return value instanceof Yaml.Sequence list
                ? new Yaml.Sequence(list.items().stream().map(this::relocated).toList(), place)
                : new Yaml.Scalar(((Yaml.Scalar) value).text(), place);
    }

    private Yaml.Place origin(Yaml.Place place) {
        Yaml.Place origin = origins.get(Math.min(place.line(), origins.size()) - 1);
        return origin.column() > 0 ? origin : new Yaml.Place(origin.line(), place.column(), origin.file());
    }
}

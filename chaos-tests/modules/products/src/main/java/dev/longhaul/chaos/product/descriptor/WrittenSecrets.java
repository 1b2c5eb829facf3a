package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.container.compose.Digest;
import dev.longhaul.chaos.container.compose.Secrets;
import dev.longhaul.results.record.Masking;
import dev.longhaul.text.yaml.Yaml;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the credentials that a user has written into a descriptor or a step, instead of using a variable. */
public final class WrittenSecrets {
    private static final Set<String> NAMED_VALUES = Set.of("environment", "headers", "variables");
    /** The values of JSON, of a query, form or cookie, and of a header or {@code user:password}. */
    private static final List<Pattern> VALUES = Stream.of("\"((?:[^\"\\\\]++|\\\\.)*+)\"(\\s*:)?", ":\\s*(\\d+)",
            "[?&=]([^&;=\\s]+=*+)(?![^&;\\s])", "^[\\w.@-]+: *(?:\\w+ )?(.+)").map(Pattern::compile).toList();
    private static final Pattern PATH_WORD = Pattern.compile("(?<=\\w/)[a-z]+\\b");
    /** Logs need these, or the value is incomplete. Hiding any three characters would make a log unreadable. */
    private static final Pattern PUBLIC = Pattern.compile("(?s).{0,3}|\\d{1,3}(?:m?s|[mhd])|\\d0+|true|false|null"
            + "|curl|POST|PATCH|DELETE|HEAD|LIST|EQUAL|default|root|batch|stale|consistent"
            + "|(?:application|text|https?:)?/[a-z/].*|.*(?:\\$\\{|longhaul| \\{).*");

    private WrittenSecrets() {
    }

    /** Leaves out single words, such as the password "postgres", whose masking would make a log unreadable. */
    public static Set<String> in(Yaml document) {
        Secrets found = new Secrets();
        search("", document, found);
        return found.values().stream().filter(value -> value.length() >= Masking.SHORTEST_REGISTERED
                && !Redaction.isWord(value) && !value.contains("${") && !value.startsWith("/"))
                .collect(Collectors.toSet());
    }

    /** Also returns the values of HTTP requests, and whatever else looks like a password. A product may echo them. */
    public static Set<String> possible(Yaml document) {
        return possible(document, in(document));
    }

    /** @param labeled what {@link #in} has found, which is slow to find again */
    static Set<String> possible(Yaml document, Set<String> labeled) {
        // Paths are shown, so a word in one is no secret.
        Set<String> inPaths = PATH_WORD.matcher(Digest.json(document).toString()).results().map(MatchResult::group)
                .collect(Collectors.toSet());
        return Stream.concat(labeled.stream(), literals("", document)
                .filter(value -> !inPaths.contains(value) && !PUBLIC.matcher(value).matches()))
                .collect(Collectors.toSet());
    }

    /** Masks the possible credentials of a descriptor in a text that quotes it. */
    public static String hide(SystemDescriptor system, String text) {
        return new Redaction(system.spots().secrets()).apply(text);
    }

    private static Stream<String> literals(String key, Yaml value) {
        if (value instanceof Yaml.Mapping mapping) {
            return mapping.fields().entrySet().stream()
                    .flatMap(field -> literals(key.equals("headers") ? key : field.getKey(), field.getValue()));
        } else if (key.matches("title|version|licence|images?")) {
            return Stream.empty();
        } else if (value instanceof Yaml.Sequence list) {
            return list.items().stream().flatMap(item -> literals(key, item));
        }
        String text = ((Yaml.Scalar) value).text().strip();
        Stream<String> parts = CurlCommand.is(value) ? arguments(text) : switch (key) {
            case "headers" -> Stream.of("name: " + text);
            case "body" -> Stream.of(text);
            default -> Stream.of(text).filter(any -> text.matches("[A-Z]+ +/\\S*"));
        };
        return Stream.concat(Secrets.unlabeled(text).stream(), parts.flatMap(WrittenSecrets::values));
    }

    private static Stream<String> arguments(String curl) {
        try {
            return ShellWords.of(curl, (line, why) -> new IllegalArgumentException(why)).stream()
                    .map(word -> word.text().replaceFirst("^(?:--[\\w.-]+=?|-[a-zA-Z]*?[dubHAe])", ""));
        } catch (IllegalArgumentException reportedByTheReader) {
            return Stream.empty();
        }
    }

    private static Stream<String> values(String part) {
        return Stream.concat(Stream.of(part).filter(any -> part.matches("[^\\s\"=]+=*")),
                VALUES.stream().flatMap(form -> form.matcher(part).results())
                        .filter(found -> found.groupCount() == 1 || found.group(2) == null)
                        .map(found -> found.group(1)))
                .flatMap(value -> Stream.of(value, Secrets.decoded(value)));
    }

    private static void search(String key, Yaml value, Secrets found) {
        if (value instanceof Yaml.Mapping mapping) {
            mapping.fields().forEach((name, field) -> {
                if (NAMED_VALUES.contains(key) && field instanceof Yaml.Scalar scalar) {
                    found.addVariable(name, scalar.text());
                    found.search(name + ": " + scalar.text());
                }
                search(name, field, found);
            });
        } else if (value instanceof Yaml.Sequence list) {
            found.search(list.items().stream().map(item -> item instanceof Yaml.Scalar word ? word.text() : "")
                    .collect(Collectors.joining(" ")));
            list.items().forEach(item -> search(key, item, found));
        } else if (value instanceof Yaml.Scalar command && CurlCommand.is(command)) {
            found.search(command.text().replace("\\\"", "\""));
            Secrets.CURL_CREDENTIAL.matcher(command.text()).results()
                    .forEach(match -> found.addVariable("password", match.group(1)));
        } else {
            found.search(((Yaml.Scalar) value).text());
        }
    }
}

package dev.longhaul.chaos.system;

import dev.longhaul.chaos.compose.Secrets;
import dev.longhaul.regions.Yaml;
import dev.longhaul.results.record.Masking;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the credentials that a user has written into a descriptor or a step, instead of using a variable. */
final class WrittenSecrets {
    private static final Set<String> NAMED_VALUES = Set.of("environment", "headers", "variables");
    private static final Pattern CURL_CREDENTIAL = Pattern.compile("\\s(?:(?:-[a-zA-Z]*u|--user)[ =]*['\"]?[^\\s:]*:"
            + "|--oauth2-bearer[ =]+['\"]?|(?:-b|--cookie|['\"]Cookie:) +['\"]?[^\\s=]+=)(?![$/])([^\\s'\";]+)");

    private WrittenSecrets() {
    }

    /** Leaves out single words, such as the password "postgres", whose masking would make a log unreadable. */
    static Set<String> in(Yaml document) {
        Secrets found = new Secrets();
        search("", document, found);
        return found.values().stream().filter(value -> value.length() >= Masking.SHORTEST_REGISTERED
                && !Redaction.isWord(value) && !value.contains("${") && !value.startsWith("/"))
                .collect(Collectors.toSet());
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
            CURL_CREDENTIAL.matcher(command.text()).results()
                    .forEach(match -> found.addVariable("password", match.group(1)));
        } else {
            found.search(((Yaml.Scalar) value).text());
        }
    }
}

package dev.longhaul.chaos.compose.init;

import dev.longhaul.chaos.compose.ComposeProject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Something that a template needs to know about a product, such as its password. {@code recipes.yaml} explains the
 * keys. A value is either a plain word that is no secret, or a {@code ${secret.NAME}} placeholder.
 */
record Fact(Pattern variables, Pattern find, boolean secret, boolean anywhere, String encoding) {
    /** Stands for a value that cannot be written. The file's reader then names the line. */
    static final String MISSING = "${secret.TODO}";
    private static final Pattern WORD = Pattern.compile("\\w[\\w.-]{0,127}");
    private static final String FILE = "_FILE";

    /** Returns the value for the first service that has one. A pattern without a group yields an empty text. */
    Optional<String> in(ComposeProject project, List<Evidence> services) {
        return services.stream().flatMap(service -> Stream.concat(fromVariables(project, service),
                find == null
                        ? Stream.empty()
                        : Evidence.captures(find, service.text()).map(text -> fromText(project, service, text))))
                .findFirst();
    }

    private Stream<String> fromVariables(ComposeProject project, Evidence service) {
        return new TreeMap<>(service.environment()).entrySet().stream().filter(entry -> !entry.getValue().isEmpty()
                && Recipe.matches(variables, Stream.of(entry.getKey().replaceAll(FILE + "$", ""))))
                .map(entry -> entry.getKey().endsWith(FILE)
                        ? composeSecret(service, entry.getValue().replaceAll(".*/", ""))
                        : fromVariable(project, service, entry.getKey()));
    }

    private String fromVariable(ComposeProject project, Evidence service, String name) {
        String value = service.environment().get(name);
        if (isPublic(project, value)) {
            return value;
        }
        return placeholder(value.equals(project.values().get(name)) ? name : service.service().service() + "." + name);
    }

    private String fromText(ComposeProject project, Evidence service, String text) {
        if (text.isEmpty() || isPublic(project, text)) {
            return text;
        }
        if (text.startsWith("$(")) {
            return composeSecret(service, text.replaceAll(".*/|[)\"']", ""));
        }
        if (text.startsWith("$")) {
            String name = text.replaceAll("[${}]", "");
            return service.environment().containsKey(name)
                    ? fromVariable(project, service, name)
                    : composeSecret(service, name);
        }
        return new TreeMap<>(project.values()).entrySet().stream().filter(entry -> entry.getValue().equals(text))
                .map(Map.Entry::getKey).findFirst().map(this::placeholder).orElse(MISSING);
    }

    /** Finds the service's secret with this name or file name, or else its only secret if this fact is one. */
    private String composeSecret(Evidence service, String name) {
        List<String> sources = service.service().definition().path("secrets").findValuesAsText("source");
        for (var use : service.service().definition().path("secrets")) {
            String source = use.path("source").asText();
            if (source.equalsIgnoreCase(name) || ("/" + use.path("target").asText()).endsWith("/" + name)
                    || secret && sources.size() == 1) {
                return placeholder(source);
            }
        }
        return MISSING;
    }

    private boolean isPublic(ComposeProject project, String value) {
        return !secret && WORD.matcher(value).matches() && !project.secrets().contains(value);
    }

    private String placeholder(String name) {
        return WORD.matcher(name).matches()
                ? "${secret." + name + (encoding == null ? "" : "|" + encoding) + "}"
                : MISSING;
    }
}

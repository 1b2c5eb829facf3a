package dev.longhaul.chaos.product.draft;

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
    private static final Pattern CREDENTIAL = Pattern.compile("(?i)pass|auth|token");
    private static final String FILE = "_FILE";

    /** Returns the value for the first service that has one. A pattern without a group yields an empty text. */
    Optional<String> in(Model project, List<Evidence> services) {
        return services.stream().flatMap(service -> Stream.concat(fromVariables(project, service),
                find == null
                        ? Stream.empty()
                        : Evidence.captures(find, service.text()).map(text -> fromText(project, service, text))))
                .findFirst();
    }

    private Stream<String> fromVariables(Model project, Evidence service) {
        return new TreeMap<>(service.environment()).entrySet().stream().filter(entry -> !entry.getValue().isEmpty()
                && Recipe.matches(variables, Stream.of(entry.getKey().replaceAll(FILE + "$", ""))))
                .map(entry -> entry.getKey().endsWith(FILE)
                        ? ownSecret(service, entry.getValue().replaceAll(".*/", ""))
                        : fromVariable(project, service, entry.getKey()));
    }

    private String fromVariable(Model project, Evidence service, String name) {
        String value = service.environment().get(name);
        if (isPublic(project, value)) {
            return value;
        }
        return placeholder(service.configuration().reference(name));
    }

    private String fromText(Model project, Evidence service, String text) {
        if (text.isEmpty() || isPublic(project, text)) {
            return text;
        }
        if (text.startsWith("$(") && !text.matches("\\$\\(\\w+\\)")) {
            return ownSecret(service, text.replaceAll(".*/|[)\"']", ""));
        }
        if (text.startsWith("$") || text.equals("%s")) {
            String name = text.replaceAll("[${}()]", "");
            return service.environment().containsKey(name)
                    ? fromVariable(project, service, name)
                    : ownSecret(service, name);
        }
        return new TreeMap<>(project.values()).entrySet().stream().filter(entry -> entry.getValue().equals(text))
                .map(Map.Entry::getKey).findFirst().map(this::placeholder).orElseGet(() -> substitute(service));
    }

    /** A start script may replace a dummy password in a file with the only variable that comes from a secret. */
    private String substitute(Evidence service) {
        List<String> variables = service.configuration().secrets().values().stream()
                .filter(service.environment()::containsKey).filter(CREDENTIAL.asPredicate()).toList();
        return secret && variables.size() == 1
                ? placeholder(service.configuration().reference(variables.get(0)))
                : MISSING;
    }

    /** Finds the service's secret with this name or file name, or else its only secret if this fact is one. */
    private String ownSecret(Evidence service, String name) {
        Map<String, String> secrets = service.configuration().secrets();
        return secrets.keySet().stream()
                .filter(source -> source.equalsIgnoreCase(name) || ("/" + secrets.get(source)).endsWith("/" + name)
                        || secret && secrets.size() == 1)
                .findFirst().map(this::placeholder).orElse(MISSING);
    }

    private boolean isPublic(Model project, String value) {
        return !secret && WORD.matcher(value).matches() && !project.isSecret(value);
    }

    private String placeholder(String name) {
        return WORD.matcher(name).matches()
                ? "${secret." + name + (encoding == null ? "" : "|" + encoding) + "}"
                : MISSING;
    }
}

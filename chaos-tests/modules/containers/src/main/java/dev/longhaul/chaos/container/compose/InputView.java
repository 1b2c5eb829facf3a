package dev.longhaul.chaos.container.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What a hash covers of an input. No view has comments, layout or the order of keys. */
enum InputView {
    /** Only what is known to be no secret: keys, images, options, and the values of common settings. */
    OUTLINE,
    /** All but the recognized secrets, which shape no trial and may differ between hosts. */
    CONTENT,
    /** What earlier releases hashed. Their runs are comparable only while this view stays as it is. */
    RELEASED;

    private static final Pattern COMMENT = Pattern.compile("\\s*(#(?!!|include\\b|define\\b|if)|//|;|-- ).*|\\s*");
    private static final Pattern TRAILING_COMMENT = Pattern.compile("(?m)^([^\"'#\\n]*\\S)[ \\t]+#\\s.*$");
    private static final Pattern FREE_LAYOUT = Pattern.compile(".*\\.(conf|cfg|cnf|hcl|ini|toml|properties|sql|sh)");
    private static final Pattern PUBLIC_KEY = Pattern
            .compile("images?|tag|do|fault|target|at|role|reads|consistency|region|restart|topologyKey");
    private static final Pattern PUBLIC_WORD = Pattern.compile("--[a-z][a-z.-]*"
            + "|(?i:true|false|on|off|yes|no|none|all|any|first|always|never|auto|everysec|enabled|disabled|a?sync"
            + "|local|remote_write|remote_apply|one|quorum|local_quorum|majority|stale|consistent|serializable|primary"
            + "|replica|debug|info|warn|get|put|post|delete)");
    /** A number could be a PIN, and a path a password, so each needs a label that says otherwise. */
    private static final Pattern LABELED_VALUE = Pattern.compile("(?:.*[^a-zA-Z]|.*[a-z](?=[A-Z]))?(?i:timeouts?|ttl"
            + "|interval|wait|delay|period|time|after|heartbeat|multiplier|limit|threshold|size|count|retries|replicas"
            + "|quorum|cpus|memory|version|status|for|within|every)(?i:[_-]?(?:ms|seconds|milliseconds))?:? "
            + "v?[\\d.]+(?i:[mun]?s|min|[hd%]|[kmg]i?b?)?|(?:GET|PUT|POST|DELETE) /(?:v\\d/)?[a-z/._-]*");

    String document(String key, JsonNode value) {
        if (value.isObject()) {
            List<String> fields = new ArrayList<>();
            new TreeMap<>(ComposeService.fields(value)).forEach((name, field) -> {
                String label = this != RELEASED && name.equals("value") ? value.path("name").asText(key) : name;
                // A table of tokens has them as its keys.
                if (this != OUTLINE || name.matches("\\D*\\d?\\D*") && Secrets.unlabeled(name).isEmpty()) {
                    fields.add(name + "=" + document(label, field));
                }
            });
            return "{" + String.join(", ", fields) + "}";
        }
        if (value.isArray()) {
            return IntStream.range(0, value.size()).mapToObj(index -> {
                String before = value.path(index - 1).asText();
                return document(this == RELEASED ? "" : before.matches("-[^=]+") ? before : key, value.get(index));
            }).toList().toString();
        }
        String text = value.asText().strip();
        if (this == RELEASED ? Secrets.wasPassword(key, text) : Secrets.isSecret(key, text)) {
            return this == OUTLINE ? Digest.hash("") : "";
        }
        return Digest.hash(text.contains("\n") ? file(key, text) : filtered(key, text));
    }

    String file(String name, String text) {
        boolean free = FREE_LAYOUT.matcher(name).matches();
        return filtered("", (free ? TRAILING_COMMENT.matcher(text).replaceAll("$1") : text).lines()
                .filter(line -> !COMMENT.matcher(line).matches())
                .map(line -> free ? line.strip().replaceAll("\\s+", " ") : line.stripTrailing())
                .collect(Collectors.joining("\n")));
    }

    private String filtered(String key, String text) {
        String rest = this == RELEASED ? Secrets.withoutEmbedded(text) : Secrets.without(text);
        if (this != OUTLINE || PUBLIC_KEY.matcher(key).matches() && !rest.matches("(?s).*(?:\\?|://).*")) {
            return rest;
        }
        String[] words = (key + " " + rest).split("[\\s=\"'?,;$]+");
        return IntStream.range(1, words.length).filter(at -> PUBLIC_WORD.matcher(words[at]).matches()
                || LABELED_VALUE.matcher(words[at - 1] + " " + words[at]).matches()).mapToObj(at -> words[at])
                .collect(Collectors.joining(" "));
    }
}

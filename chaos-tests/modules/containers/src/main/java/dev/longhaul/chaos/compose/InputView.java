package dev.longhaul.chaos.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What a hash covers of an input. No view has comments, layout or the order of keys. */
enum InputView {
    /** Only what is known to be no secret: keys, images, options, paths, short numbers and common words of settings. */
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
    private static final Pattern PUBLIC_WORD = Pattern.compile("(?<![^\\s=\"'?])(?:--[a-z][a-z.-]*+|/[a-z/._-]*+"
            + "|/v\\d/[a-z/._-]*+|v?\\d+(?:\\.\\d+){1,3}|(?:\\d{1,5}|\\d+000)(?i:[mun]?s|min|[hd%]|[kmg]i?b?)?"
            + "|(?i:true|false|on|off|yes|no|none|all|any|first|always|never|auto|everysec|enabled|disabled|a?sync"
            + "|local|remote_write|remote_apply|one|quorum|local_quorum|majority|stale|consistent|serializable|primary"
            + "|replica|debug|info|warn|get|put|post|delete))(?![^\\s=\"'?,;$])");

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
        return this != OUTLINE || PUBLIC_KEY.matcher(key).matches() && !rest.matches("(?s).*(?:\\?|://).*")
                ? rest
                : PUBLIC_WORD.matcher(rest).results().map(MatchResult::group).collect(Collectors.joining(" "));
    }
}

package dev.longhaul.chaos.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.regions.ProfileException;
import dev.longhaul.regions.Yaml;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Digests of inputs, which ignore comments, layout and the order of keys. They also ignore passwords, which shape no
 * trial, may differ between hosts, and could be guessed from a digest.
 */
@API(status = API.Status.INTERNAL)
public final class Digest {
    private static final int DIGITS = 16;
    /** A larger file counts only by its size. */
    private static final int MAX_BYTES = 32 << 20;
    private static final int MAX_FILES = 10_000;
    private static final Pattern PASSWORD = Pattern
            .compile("(?i)(pass(word|wd|phrase)?|pwd|secret|token|authorization|(api|access|secret)[_-]?key)$");
    private static final Pattern COMMENT = Pattern.compile("\\s*(#(?!!|include\\b|define\\b|if)|//|;|-- ).*|\\s*");
    private static final Pattern TRAILING_COMMENT = Pattern.compile("(?m)^([^\"'#\\n]*\\S)[ \\t]+#\\s.*$");
    private static final Pattern FREE_LAYOUT = Pattern.compile(".*\\.(conf|cfg|cnf|hcl|ini|toml|properties|sql|sh)");
    private static final Pattern DOCUMENT_SEPARATOR = Pattern.compile("(?m)^---[ \\t]*(#.*)?$");

    private int files;

    private Digest() {
    }

    public static String of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String of(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)).substring(0, DIGITS);
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError(impossible);
        }
    }

    public static String of(Yaml document) {
        return of(json(document));
    }

    public static String of(JsonNode document) {
        return of(canonical("", document));
    }

    /** Returns the digest of a file or directory, without the results of runs that lie in it. */
    public static String of(Path path) {
        return of(new Digest().content(path));
    }

    private static JsonNode json(Yaml value) {
        if (value instanceof Yaml.Mapping mapping) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            mapping.fields().forEach((key, field) -> object.set(key, json(field)));
            return object;
        }
        if (value instanceof Yaml.Sequence list) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            list.items().forEach(item -> array.add(json(item)));
            return array;
        }
        return JsonNodeFactory.instance.textNode(((Yaml.Scalar) value).text());
    }

    private static String canonical(String key, JsonNode value) {
        if (value.isObject()) {
            Map<String, String> fields = new TreeMap<>();
            ComposeService.fields(value).forEach((name, field) -> fields.put(name, canonical(name, field)));
            return fields.toString();
        }
        if (value.isArray()) {
            return ComposeService.items(value).stream().map(item -> canonical("", item)).toList().toString();
        }
        String text = value.asText().strip();
        // A number such as that of max_token is a setting, and a path or variable is no password itself.
        return PASSWORD.matcher(key).find() && !text.matches("\\d{1,6}[a-z]{0,2}|(?i:true|false)|[$/].*")
                ? ""
                : of(text.contains("\n") ? text(key, text) : Secrets.withoutEmbedded(text));
    }

    private static String text(String name, String text) {
        boolean free = FREE_LAYOUT.matcher(name).matches();
        return Secrets.withoutEmbedded((free ? TRAILING_COMMENT.matcher(text).replaceAll("$1") : text).lines()
                .filter(line -> !COMMENT.matcher(line).matches())
                .map(line -> free ? line.strip().replaceAll("\\s+", " ") : line.stripTrailing())
                .collect(Collectors.joining("\n")));
    }

    private String content(Path path) {
        try {
            if (Files.isDirectory(path)) {
                try (Stream<Path> entries = Files.list(path)) {
                    return entries.sorted(Comparator.comparing(entry -> entry.getFileName().toString()))
                            .filter(entry -> isInput(entry) && files++ < MAX_FILES).map(this::entry)
                            .collect(Collectors.joining());
                }
            }
            return Files.isRegularFile(path) ? file(path) : "";
        } catch (IOException unreadable) {
            // The engine may be able to read what this user cannot.
            return "unreadable";
        }
    }

    private String entry(Path path) {
        String content = content(path);
        return content.isEmpty() ? "" : path.getFileName() + "=" + of(content) + "\n";
    }

    private static boolean isInput(Path entry) {
        return Files.isRegularFile(entry) || Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                && !entry.getFileName().toString().matches("\\.git|__pycache__|spark-\\p{XDigit}{8}")
                && Files.notExists(entry.resolve("trials.ndjson"));
    }

    private static String file(Path path) throws IOException {
        if (Files.size(path) > MAX_BYTES) {
            return Files.size(path) + " bytes";
        }
        String name = path.getFileName().toString();
        try {
            String text = Files.readString(path);
            return (name.matches(".*\\.(ya?ml|json)") ? documents(text) : Optional.<String>empty())
                    .orElseGet(() -> text(name, text));
        } catch (CharacterCodingException binary) {
            return of(Files.readAllBytes(path));
        }
    }

    /** Returns nothing for a template, or for YAML with aliases. Those count as text. */
    private static Optional<String> documents(String text) {
        try {
            List<String> documents = DOCUMENT_SEPARATOR.splitAsStream(text).filter(one -> !text("", one).isEmpty())
                    .map(one -> of(Yaml.parse("", one))).toList();
            return Optional.of(documents.toString()).filter(any -> !text.contains("{{"));
        } catch (ProfileException other) {
            return Optional.empty();
        }
    }
}

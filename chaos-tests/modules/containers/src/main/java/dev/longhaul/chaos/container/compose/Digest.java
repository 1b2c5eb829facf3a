package dev.longhaul.chaos.container.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.text.yaml.Yaml;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;

/**
 * The hashes of an input in each {@link InputView}. Only the outline may be stored as it is, because the other two
 * could confirm a guess of a password.
 *
 * @param released what earlier releases stored for the input: any of several hashes with commas between them, or empty
 *            if that is unknown
 */
public record Digest(String outline, String content, String released) {
    private static final int BYTES = 8;

    /** For a text that cannot hold a secret. */
    public static Digest of(String text) {
        return each(view -> hash(text));
    }

    /** For a text that starts with a URL, which may have credentials even in its path. */
    public static Digest ofAddress(String text) {
        String bare = text.replaceAll("//[^/]*@|\\?[^\\[{]*", "");
        return new Digest(hash(bare.substring(bare.lastIndexOf('/') + 1)), hash(bare), hash(text));
    }

    public static Digest of(Yaml document) {
        return of(json(document));
    }

    public static Digest of(JsonNode document) {
        return each(view -> hash(view.document("", document)));
    }

    /** Returns the digest of a file or directory, without the results of runs that lie in it. */
    public static Digest of(Path path) {
        return new FileDigest().of(path).orElse(of(""));
    }

    public static Digest of(List<Digest> parts) {
        return of(parts, view -> parts.stream().map(part -> part.in(view)).toList().toString());
    }

    /** Hashes a text that is made of the parts' hashes. */
    static Digest of(Collection<Digest> parts, Function<InputView, String> text) {
        return each(view -> parts.stream().anyMatch(part -> part.in(view).isEmpty()) ? "" : hash(text.apply(view)));
    }

    static Digest each(Function<InputView, String> hash) {
        return new Digest(hash.apply(InputView.OUTLINE), hash.apply(InputView.CONTENT), hash.apply(InputView.RELEASED));
    }

    String in(InputView view) {
        return List.of(outline, content, released).get(view.ordinal());
    }

    public Digest concat(Digest next) {
        return each(view -> in(view).isEmpty() || next.in(view).isEmpty() ? "" : in(view) + next.in(view));
    }

    /** Returns a digest that also matches what earlier releases stored for another input. */
    public Digest orReleased(Digest other) {
        return released.equals(other.released) ? this : new Digest(outline, content, released + "," + other.released);
    }

    static String hash(String text) {
        return hash(text.getBytes(StandardCharsets.UTF_8));
    }

    static String hash(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes), 0, BYTES);
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError(impossible);
        }
    }

    public static JsonNode json(Yaml value) {
        if (value instanceof Yaml.Mapping mapping) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            mapping.fields().forEach((key, field) -> object.set(key, json(field)));
            return object;
        }
        if (value instanceof Yaml.Sequence list) {
            return JsonNodeFactory.instance.arrayNode().addAll(list.items().stream().map(Digest::json).toList());
        }
        return JsonNodeFactory.instance.textNode(((Yaml.Scalar) value).text());
    }
}

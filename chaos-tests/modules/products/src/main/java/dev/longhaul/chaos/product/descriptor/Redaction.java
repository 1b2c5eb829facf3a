package dev.longhaul.chaos.product.descriptor;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.longhaul.chaos.container.compose.Secrets;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.results.record.Masking;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes a cluster's secrets from a product's text, before that is shortened. Unlike {@link Masking} alone, it also
 * hides secrets that are ordinary words, which Longhaul's own output may need.
 */
public final class Redaction {
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    /** One part of a host name, region, path or version. */
    private static final Pattern PLAIN_PART = Pattern.compile("[A-Z]?[a-z]*|[A-Z]+|\\d{1,5}|.{1,3}");
    private static final Pattern SECRET_KEY = Pattern
            .compile("(?i)pass|pwd|secret|token(?!_type)|credential|accessor|otp|plaintext|cookie|jwt|.key|keys");
    /** OpenBao and Vault return secrets under these keys, with any name. */
    private static final List<String> PAYLOADS = List.of("data", "auth", "wrap_info");
    private static final String EVERY_VALUE = "secret/";
    private static final Pattern WORD = Pattern.compile("[A-Za-z]?[a-z]{0,11}");
    private static final Pattern LONG_WORD = Pattern.compile("[\\w+/-]{20,}=*");

    /** What the initial checks write. Users need to see where a response has it. */
    private static final Pattern TEST_VALUE = Pattern
            .compile("longhaul-\\p{XDigit}{8}(\\.v\\d+|-\\d+|-unwritten|-rehearsal[a-z-]*)");
    private static final Pattern PARAMETER = Pattern.compile("([^&=]*=)?([^&]*)");
    /** Where the first value of a command or a statement can start. */
    private static final Pattern ARGUMENTS = Pattern.compile("(?s)(?:\\s-|[\"'=?$<]).*");

    private final List<String> forms;

    public Redaction(Collection<String> secrets) {
        forms = secrets.stream().flatMap(Redaction::forms).filter(form -> !form.isBlank()).distinct().toList();
    }

    /** Masks a secret in all output of the process, unless it reads like a name that reports may have to show. */
    public static void register(String secret) {
        if (isDistinctive(secret)) {
            forms(secret).filter(Redaction::isDistinctive).forEach(Masking::register);
        }
    }

    private static boolean isDistinctive(String text) {
        return !text.matches("[~.]*(/[\\w.@ -]+){2,}/?") && !Stream.of(text.split("[-_./:,= ]"))
                .allMatch(part -> PLAIN_PART.matcher(part).matches());
    }

    static boolean isWord(String text) {
        return WORD.matcher(text).matches();
    }

    /** Returns a request's first line without the values of its query, or the start of a command or statement. */
    public static String request(String method, String target) {
        if (!target.startsWith("/") || !Protocols.of("GET").methods().contains(method)) {
            return method + " " + ARGUMENTS.matcher(target).replaceFirst(" ...").replace("  ...", " ...");
        }
        String[] parts = target.split("\\?", 2);
        return method + " " + parts[0] + (parts.length > 1 ? "?" + parameters(parts[1]) : "");
    }

    private static String parameters(String query) {
        return PARAMETER.matcher(query)
                .replaceAll(found -> found.group(2).isEmpty() || TEST_VALUE.matcher(found.group(2)).matches()
                        || found.group(1) == null && isWord(found.group(2)) ? "$0" : "$1" + Masking.HIDDEN);
    }

    /** A log has a secret of several lines, such as a private key, line by line. */
    private static Stream<String> forms(String secret) {
        return Stream.of(Stream.of(secret, URLEncoder.encode(secret, StandardCharsets.UTF_8)),
                Template.spellings(secret),
                secret.lines().map(String::strip).filter(line -> line.length() >= Masking.SHORTEST_PART))
                .flatMap(each -> each);
    }

    public boolean occursIn(String text) {
        return forms.stream()
                .anyMatch(form -> text.contains(form.substring(0, Math.min(form.length(), Masking.SHORTEST_PART))));
    }

    public String apply(String text) {
        return Masking.apply(text, forms);
    }

    /** For a response or a command's output, which may be a new credential: also hides whatever could be one. */
    public String quote(String text) {
        String shown;
        try {
            JsonNode document = JSON.readTree(text);
            JsonNode masked = masked(document.deepCopy(), "");
            shown = masked.equals(document) ? text : masked.toString();
        } catch (JsonProcessingException notJson) {
            shown = text;
        }
        Secrets labeled = new Secrets();
        labeled.search(shown);
        List<String> all = Stream.concat(forms.stream(), labeled.values().stream()
                .filter(value -> !isWord(value) && !value.contains(Masking.HIDDEN) && !value.matches("null\\W.*")))
                .toList();
        return LONG_WORD.matcher(Masking.apply(shown, all)).replaceAll(
                word -> isDistinctive(word.group()) && !TEST_VALUE.matcher(word.group()).matches()
                        ? Masking.HIDDEN
                        : Matcher.quoteReplacement(word.group()));
    }

    /** Hides every value of a JSON document or a form, and any other text as a whole. */
    public String structure(String text) {
        JsonNode document = HttpAnswer.of(0, text).json();
        if (document.isContainerNode()) {
            return quote(masked(document, EVERY_VALUE).toString());
        }
        return text.matches("[a-z_]+=[^\\s=]\\S*") || TEST_VALUE.matcher(text).matches()
                ? apply(parameters(text))
                : Masking.HIDDEN;
    }

    private static JsonNode masked(JsonNode value, String path) {
        if (value instanceof ObjectNode object) {
            object.properties().forEach(
                    field -> field.setValue(masked(field.getValue(), path + field.getKey() + "/")));
        } else if (value instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, masked(array.get(i), path));
            }
        } else if ((value.isTextual() || value.isNumber() && path.startsWith(EVERY_VALUE))
                && !value.asText().isEmpty() && !TEST_VALUE.matcher(value.asText()).matches()
                && (SECRET_KEY.matcher(path).find()
                        || PAYLOADS.contains(path.replaceFirst("(?s)/.*", "")) && !isWord(value.asText()))) {
            return TextNode.valueOf(Masking.HIDDEN);
        }
        return value;
    }
}

package dev.longhaul.chaos.product.descriptor;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The position of a variable in a request, and the characters that are special there. {@link ValuePlaces} finds
 * it, and {@code ServerValues} applies it.
 *
 * @param name for messages
 * @param filter the filter that makes any value one piece of data here; empty if there is none
 * @param special the characters that may not arrive as they are written
 * @param harmless whether a value adds no field, parameter or command if it is sent unchanged
 * @param fragment whether a value that does add one is well-formed, so that the file's author may have meant it
 * @param encoding returns null for a value that cannot be encoded here
 */
public record ValuePlace(String name, String filter, Pattern special, Predicate<String> harmless,
        Predicate<String> fragment,
        UnaryOperator<String> encoding) {
    private static final JsonMapper JSON = JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final Predicate<String> NEVER = any -> false;
    private static final Predicate<String> ALWAYS = any -> true;
    private static final UnaryOperator<String> IMPOSSIBLE = any -> null;
    private static final Pattern NOTHING = Pattern.compile("(?!)");
    private static final UnaryOperator<String> URL = Template.spelling("url");
    private static final String IN_URL = "\\w.~!$'()*,=:@\\-";
    private static final String PERCENT = "%\\p{XDigit}{2}";
    private static final Predicate<String> DOT_SEGMENT = Pattern.compile("(?i)(?:^|/)(?:\\.|%2e){1,2}(?:[/?]|$)")
            .asPredicate();
    private static final String IN_WORD = "\\w@%+=:,./\\-";
    /** A command may put the value into a URL. */
    private static final String IN_COMMANDS_URL = "/%+?#&";

    /** The variable is the whole body, header, statement or command, so no structure surrounds it. */
    static final ValuePlace WHOLE = new ValuePlace("the request", "", NOTHING, ALWAYS, NEVER, IMPOSSIBLE);
    static final ValuePlace PATH = new ValuePlace("a URL's path", "url",
            Pattern.compile("[^" + IN_URL + "&+]|^\\.\\.?$"),
            only("[" + IN_URL + "&+;/]|" + PERCENT).and(DOT_SEGMENT.negate()),
            only("[" + IN_URL + "&+;/?]|" + PERCENT).and(DOT_SEGMENT.negate()),
            value -> value.matches("\\.\\.?") ? null : URL.apply(value));
    static final ValuePlace QUERY = new ValuePlace("a URL's query", "url", Pattern.compile("[^" + IN_URL + "/?\\[\\]]"),
            only("[" + IN_URL + "/?\\[\\]+;]|" + PERCENT), only("[" + IN_URL + "/?\\[\\]+;&]|" + PERCENT), URL);
    static final ValuePlace FORM = new ValuePlace("a form", "url", Pattern.compile("[&+%;]"),
            only("[^&%]|" + PERCENT), only("[^%]|" + PERCENT), URL);
    public static final ValuePlace HEADER = new ValuePlace("a header", "base64", Pattern.compile("[^\\t -~]"),
            only("\\P{Cc}|\\t"), NEVER, IMPOSSIBLE);
    public static final ValuePlace COOKIE = new ValuePlace("a cookie", "url", Pattern.compile("[^\\t -~]|;"),
            only("[^\\p{Cc};]"), only("\\P{Cc}"), IMPOSSIBLE);
    static final ValuePlace JSON_STRING = new ValuePlace("a quoted string", "json",
            Pattern.compile("[\"\\\\\\x00-\\x1f]"), value -> isJson("\"" + value + "\""), NEVER,
            Template.spelling("json"));
    public static final ValuePlace JSON_VALUE = new ValuePlace("JSON, outside a string", "",
            Pattern.compile("[^\\w.+\\s-]"), value -> value.matches("[\\w.+\\s-]*") || isJson(value),
            value -> isJson("[" + value + "]") || isJson("{" + value + "}"), IMPOSSIBLE);
    /** XML, YAML or plain text, whose syntax Longhaul does not know. */
    static final ValuePlace TEXT = new ValuePlace("a body", "", Pattern.compile("[<>&\"'\\\\\\r\\n]"),
            only("[^<>\"'\\r\\n]"), ALWAYS, IMPOSSIBLE);
    /** Some databases take a backslash as an escape, and others as text, so none may precede a quote. */
    static final ValuePlace SQL_STRING = new ValuePlace("an SQL string", "sql", Pattern.compile("['\\\\]"),
            only("[^'\\\\]|''|\\\\[^']"), NEVER,
            value -> only("[^\\\\]|\\\\[^']").test(value) ? Template.spelling("sql").apply(value) : null);
    static final ValuePlace SQL_NAME = new ValuePlace("a quoted SQL name", "", Pattern.compile("[\"`]"),
            only("[^\"`]"), NEVER, IMPOSSIBLE);
    public static final ValuePlace SQL_CODE = new ValuePlace("SQL, outside a string", "",
            Pattern.compile("[^\\w.-]|--"),
            Pattern.compile("'(?:[^'\\\\]|'')*+'").asMatchPredicate(),
            only("'[^'\\\\]*+'|\"[^\"]*+\"|(?!--|/\\*)[^;'\"#]"), IMPOSSIBLE);
    public static final ValuePlace SHELL_WORD = new ValuePlace("a command", "sh", Pattern.compile("[^\\w@=:,.-]"),
            only("[" + IN_WORD + "]"), only("[" + IN_WORD + " ]|'[^']*+'|\"[^\"$`\\\\]*+\""), Template::shellWord);
    static final ValuePlace SINGLE_QUOTES = new ValuePlace("a command's single quotes", "",
            Pattern.compile("['\"\\\\" + IN_COMMANDS_URL + "]"), only("[^']"), NEVER,
            value -> value.replace("'", "'\\''"));
    static final ValuePlace DOUBLE_QUOTES = new ValuePlace("a command's double quotes", "",
            Pattern.compile("['\"\\\\$`" + IN_COMMANDS_URL + "]"), only("[^\"\\\\$`]|\\\\[^\\n]"), NEVER,
            value -> value.replaceAll("[\"\\\\$`]", "\\\\$0"));
    /** A script for a second shell, or a command in backticks: one level of quotes would not be enough. */
    static final ValuePlace NESTED_SHELL = new ValuePlace("a nested command", "base64", SHELL_WORD.special,
            SHELL_WORD.harmless, only("[" + IN_WORD + " ]"), IMPOSSIBLE);
    static final ValuePlace HERE_DOCUMENT = new ValuePlace("a here-document", "base64",
            Pattern.compile("[$`\\\\\\n]"), only("[^$`\\n]"), only("[^$`]|\\$(?![({])"), IMPOSSIBLE);

    /** Possessive, because a backtracking group overflows the stack on a long value. */
    private static Predicate<String> only(String pieces) {
        return Pattern.compile("(?:" + pieces + ")*+").asMatchPredicate();
    }

    private static boolean isJson(String text) {
        try {
            return !JSON.readTree(text).isMissingNode();
        } catch (JsonProcessingException invalid) {
            return false;
        }
    }

    /** Returns the special characters of a value, as messages show them. They reveal little of a secret. */
    public Set<String> marks(String value) {
        return special.matcher(value).results().map(MatchResult::group)
                .map(mark -> mark.matches("[ -~]+") ? "'" + mark + "'" : "a control or non-ASCII character")
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public Optional<String> encode(String value) {
        return Optional.ofNullable(encoding.apply(value));
    }

    /** Whether a value that is sent unchanged needs no warning: it is plainly one word, or one JSON or SQL value. */
    public boolean isQuiet(String value) {
        return (isShell() || this == JSON_VALUE || this == SQL_CODE) && harmless.test(value);
    }

    public boolean isShell() {
        return this == SHELL_WORD || this == SINGLE_QUOTES || this == DOUBLE_QUOTES || this == NESTED_SHELL;
    }
}

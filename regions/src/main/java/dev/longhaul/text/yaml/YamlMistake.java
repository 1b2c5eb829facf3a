package dev.longhaul.text.yaml;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What is wrong with a text that is no YAML, in the words of those who write such files. */
final class YamlMistake {
    private static final Pattern INDENTED_BY_TAB = Pattern.compile("(?m)^( *)\\t[ \\t]*[^\\s#]");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\t\\r\\n]]");
    private static final String VALUE = "a value starts with a special character. Put the value in quotes.";
    /** By a piece of the parser's message. */
    private static final Map<String, String> CURES = cures();

    private YamlMistake() {
    }

    private static Map<String, String> cures() {
        Map<String, String> cures = new LinkedHashMap<>();
        cures.put("mapping values are not allowed",
                "unexpected ': ' inside a value. Put the value in quotes, or align this key with the"
                        + " other keys at its level.");
        cures.put("found undefined alias", "aliases (*name) are not supported. Repeat the value instead.");
        cures.put("expected alphabetic or numeric", VALUE);
        cures.put("cannot start any token", VALUE);
        cures.put("special characters are not allowed", "the file contains a control character. Save it"
                + " as plain text.");
        cures.put("flow sequence", "malformed list. Separate the entries with commas, and close the list with ']'.");
        cures.put("flow mapping", "malformed mapping. Separate the 'key: value' pairs with commas, and close"
                + " the mapping with"
                + " '}'.");
        cures.put("flow node", "a bracket is not closed.");
        cures.put("quoted scalar", "a quote is not closed.");
        cures.put("block mapping", "expected 'key: value' with the same indentation as the other keys at this level.");
        cures.put("block collection", "expected a list entry that starts with '- ' and has the same"
                + " indentation as the other"
                + " entries.");
        cures.put("simple key", "expected 'key: value' on this line.");
        cures.put("block sequence", "keys and list entries cannot be at the same level. Indent the list"
                + " under its key.");
        return cures;
    }

    static String told(String parser) {
        return CURES.entrySet().stream().filter(cure -> parser.contains(cure.getKey())).map(Map.Entry::getValue)
                .findFirst().orElse("write keys and values as 'key: value', and lists as [a, b].");
    }

    /** Where the first control character stands, which the parser does not say; else the beginning. */
    static Yaml.Place control(String text) {
        Matcher found = CONTROL.matcher(text);
        if (!found.find()) {
            return Yaml.START;
        }
        String before = text.substring(0, found.start());
        return new Yaml.Place((int) before.chars().filter(c -> c == '\n').count() + 1,
                found.start() - before.lastIndexOf('\n'));
    }

    /**
     * The text with blanks for the tabs that YAML allows and its parser does not take.
     *
     * @throws ProfileException where a tab indents a line, which YAML forbids
     */
    static String withoutTabs(String file, String text) {
        Matcher indented = INDENTED_BY_TAB.matcher(text);
        if (indented.find()) {
            int line = (int) text.substring(0, indented.start()).chars().filter(c -> c == '\n').count() + 1;
            throw new ProfileException(file, new Yaml.Place(line, indented.group(1).length() + 1),
                    "this line is indented with a tab, which YAML does not allow. Use spaces.");
        }
        return text.replace('\t', ' ');
    }
}

package dev.longhaul.chaos.product.draft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills in a product's template. {@code recipes.yaml} explains the syntax. */
final class RecipeTemplate {
    private static final Pattern VARIABLE = Pattern.compile("\\{\\{(\\w+)(?:\\|([^}]*))?}}");

    private static final Pattern LOOP = Pattern.compile("(?s)@each (\\w+)\n(.*?)@done\n");

    private RecipeTemplate() {
    }

    static String fill(String template, Map<String, String> given) {
        return fill(template, given, any -> true);
    }

    /** Returns only the lines of the chosen sections. */
    static String fill(String template, Map<String, String> given, Predicate<String> sections) {
        String section = "";
        Map<String, String> values = new HashMap<>(given);
        Deque<Boolean> conditions = new ArrayDeque<>();
        StringBuilder text = new StringBuilder();
        String unrolled = LOOP.matcher(template).replaceAll(loop -> Matcher.quoteReplacement(
                Stream.of(given.getOrDefault(loop.group(1), "").split(" ")).filter(word -> !word.isEmpty())
                        .map(word -> loop.group(2).replace("{{each}}", word)).collect(Collectors.joining())));
        for (String line : unrolled.lines().toList()) {
            String[] words = line.split(" ", 3);
            if (words[0].equals("@if")) {
                conditions.push(Stream.of(line.split(" ")).skip(1)
                        .allMatch(name -> name.startsWith("!") != values.containsKey(name.replace("!", ""))));
            } else if (line.equals("@else")) {
                conditions.push(!conditions.pop());
            } else if (line.equals("@end")) {
                conditions.pop();
            } else if (!conditions.contains(false)) {
                if (words[0].equals("@set")) {
                    values.put(words[1], expand(words[2].substring(1, words[2].length() - 1), values));
                } else if (words[0].equals("@section")) {
                    section = words.length > 1 ? words[1] : "";
                } else if (sections.test(section) && (line.isEmpty() || !expand(line, values).isBlank())) {
                    text.append(expand(line, values)).append('\n');
                }
            }
        }
        return text.toString();
    }

    private static String expand(String line, Map<String, String> values) {
        return VARIABLE.matcher(line).replaceAll(match -> Matcher
                .quoteReplacement(values.getOrDefault(match.group(1), match.group(2) == null ? "" : match.group(2))));
    }
}

package dev.longhaul.chaos.system;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Removes secrets from text, in every encoding that a descriptor can give them. */
final class Redaction {
    private static final String HIDDEN = "(secret)";
    /** A part of a secret counts from this length, for example in a line that was cut short. */
    private static final int SHORTEST_PART = 12;
    private static final Pattern LABELLED = Pattern.compile(
            "(?i)((?:password|passwd|secret|token|(?:unseal|recovery) key \\d{0,3})\\\\?[\"']? ?[:=] {0,9}\\\\?[\"']?)"
                    + "[\\w+/=.-]{16,}");
    private static final Pattern IN_URL = Pattern.compile("(://[^\\s:/@\"]*:)[^\\s/,\"]+(?=@)");

    private final List<String> forms;

    Redaction(Collection<String> secrets) {
        // Longest first, so that a secret inside another leaves nothing of the longer one.
        forms = secrets.stream().flatMap(Redaction::forms).filter(form -> !form.isBlank()).distinct()
                .sorted(Comparator.comparingInt(String::length).reversed()).toList();
    }

    /** A log has a secret of several lines, such as a private key, line by line. */
    private static Stream<String> forms(String secret) {
        return Stream.of(Stream.of(secret, URLEncoder.encode(secret, StandardCharsets.UTF_8)),
                Template.spellings(secret),
                secret.lines().map(String::strip).filter(line -> line.length() >= SHORTEST_PART))
                .flatMap(each -> each);
    }

    String apply(String text) {
        String shown = text;
        for (String form : forms) {
            shown = hide(shown, form);
        }
        return shown;
    }

    /** Also hides what is labelled as a secret: a product may print one that Longhaul never learns. */
    String applyToLog(String line) {
        return LABELLED.matcher(IN_URL.matcher(apply(line)).replaceAll("$1" + HIDDEN)).replaceAll("$1" + HIDDEN);
    }

    private String hide(String text, String form) {
        String start = form.substring(0, Math.min(form.length(), SHORTEST_PART));
        int at = text.indexOf(start);
        if (at < 0) {
            return text;
        }
        StringBuilder shown = new StringBuilder();
        int done = 0;
        for (; at >= 0; at = text.indexOf(start, done)) {
            shown.append(text, done, at).append(HIDDEN);
            done = at + longestMatch(text, at);
        }
        return shown.append(text, done, text.length()).toString();
    }

    /** Tokens of one product share a prefix, so the match has to be extended over all secrets. */
    private int longestMatch(String text, int at) {
        int longest = 0;
        for (String form : forms) {
            int same = 0;
            while (same < form.length() && at + same < text.length() && text.charAt(at + same) == form.charAt(same)) {
                same++;
            }
            longest = Math.max(longest, same);
        }
        return longest;
    }
}

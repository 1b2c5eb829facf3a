package dev.longhaul.chaos.system;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.Collection;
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
        forms = secrets.stream().flatMap(Redaction::forms).filter(form -> !form.isBlank()).distinct().toList();
    }

    /** A log has a secret of several lines, such as a private key, line by line. */
    private static Stream<String> forms(String secret) {
        return Stream.of(Stream.of(secret, URLEncoder.encode(secret, StandardCharsets.UTF_8)),
                Template.spellings(secret),
                secret.lines().map(String::strip).filter(line -> line.length() >= SHORTEST_PART))
                .flatMap(each -> each);
    }

    /** Finds all secrets before it replaces any, because they may overlap. */
    String apply(String text) {
        BitSet hidden = new BitSet();
        for (String form : forms) {
            String start = form.substring(0, Math.min(form.length(), SHORTEST_PART));
            for (int at = text.indexOf(start); at >= 0; at = text.indexOf(start, at + 1)) {
                int length = start.length();
                while (text.regionMatches(at + length, form, length, 1)) {
                    length++;
                }
                hidden.set(at, at + length);
            }
        }
        StringBuilder shown = new StringBuilder();
        int done = 0;
        for (int at = hidden.nextSetBit(0); at >= 0; at = hidden.nextSetBit(done)) {
            shown.append(text, done, at).append(HIDDEN);
            done = hidden.nextClearBit(at);
        }
        return shown.append(text, done, text.length()).toString();
    }

    /** Also hides what is labelled as a secret: a product may print one that Longhaul never learns. */
    String applyToLog(String line) {
        return LABELLED.matcher(IN_URL.matcher(apply(line)).replaceAll("$1" + HIDDEN)).replaceAll("$1" + HIDDEN);
    }
}

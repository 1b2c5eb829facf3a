package dev.longhaul.results.record;

import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces secrets in all output of this process: the console, the run directory and product logs. Reports are derived
 * from the run directory. It knows the registered secrets, and what credentials usually look like.
 */
public final class Masking {
    public static final String HIDDEN = "(secret)";
    /** The start of a secret counts from this length, for example in a line that was cut short. */
    public static final int SHORTEST_PART = 12;
    /** A shorter secret would also match ordinary output. */
    public static final int SHORTEST_REGISTERED = 8;

    private static final int FILTER_SIZE = 1 << 16;
    private static final Map<String, Set<String>> BY_START = new ConcurrentHashMap<>();
    /** Whether a registered secret may start with four given characters. Every string of a run passes this. */
    private static final boolean[] FILTER = new boolean[FILTER_SIZE];
    private static final String LONG = "(?![A-Z_]+\\b|\\.?/[a-z/_.-]+(?![\\w+/=]))([\\w+/=.-]{16,})";
    private static final List<Shape> SHAPES = List.of(
            new Shape("pass secret token access apikey api_key api-key private master unseal recovery",
                    "(?i:password|passwd|passphrase|secret(?:[_-]?id)?|token"
                            + "|accessor|(?:api|access|secret|private|master)[_-]?key|(?:unseal|recovery) key \\d{0,3})"
                            + "\\\\?[\"']? ?[:=] {0,9}\\\\?[\"']?" + LONG),
            new Shape("bearer basic", "\\b(?:Bearer|Basic) " + LONG),
            new Shape("://", "://[^\\s:/@\"]*:(?!\\$\\{)([^\\s/,\"]+)@"),
            // The tokens of OpenBao and Vault.
            new Shape("s. b. r.", "(?<![\\w.])((?:hv)?[sbr]\\.[A-Za-z0-9][\\w-]{23,})"),
            new Shape("eyj", "\\b(eyJ[\\w-]{8,}\\.[\\w-]{8,}\\.[\\w-]*)"),
            new Shape("private key", "PRIVATE KEY-----(?:\\s|\\\\n){0,9}([A-Za-z0-9+/][\\w+/=\\s\\\\]{15,})"));

    /** A pattern whose group is the secret. It is only tried on text with one of the words, which is much faster. */
    private record Shape(List<String> words, Pattern pattern) {
        Shape(String words, String pattern) {
            this(List.of(words.split(" ")), Pattern.compile(pattern));
        }
    }

    private Masking() {
    }

    /** Masks this exact text until the process ends. */
    public static void register(String secret) {
        if (secret.length() >= SHORTEST_REGISTERED) {
            FILTER[slot(secret, 0)] = true;
            BY_START.computeIfAbsent(secret.substring(0, SHORTEST_REGISTERED), start -> ConcurrentHashMap.newKeySet())
                    .add(secret);
        }
    }

    /** Returns the text without secrets. */
    public static String apply(String text) {
        return text.length() < SHORTEST_REGISTERED ? text : apply(text, List.of());
    }

    /** Also masks further secrets of any length. Finds all before it replaces any, because they may overlap. */
    public static String apply(String text, Collection<String> further) {
        BitSet hidden = new BitSet(0);
        for (String secret : further) {
            String start = secret.substring(0, Math.min(secret.length(), SHORTEST_PART));
            for (int at = text.indexOf(start); at >= 0; at = text.indexOf(start, at + 1)) {
                mark(text, at, secret, hidden);
            }
        }
        for (int at = 0; !BY_START.isEmpty() && at + SHORTEST_REGISTERED <= text.length(); at++) {
            if (FILTER[slot(text, at)]) {
                for (String secret : BY_START.getOrDefault(text.substring(at, at + SHORTEST_REGISTERED), Set.of())) {
                    mark(text, at, secret, hidden);
                }
            }
        }
        if (hasSeparator(text)) {
            String lower = text.toLowerCase(Locale.ROOT);
            SHAPES.stream().filter(shape -> shape.words.stream().anyMatch(lower::contains))
                    .map(shape -> shape.pattern.matcher(text)).flatMap(Matcher::results)
                    .forEach(found -> hidden.set(found.start(1), found.end(1)));
        }
        return hidden.isEmpty() ? text : replace(text, hidden);
    }

    private static boolean hasSeparator(String text) {
        return text.indexOf(':') >= 0 || text.indexOf('=') >= 0 || text.indexOf('.') >= 0 || text.indexOf(' ') >= 0;
    }

    private static int slot(String text, int at) {
        return ((text.charAt(at) * 31 + text.charAt(at + 1)) * 31 + text.charAt(at + 2)) * 31 + text.charAt(at + 3)
                & FILTER_SIZE - 1;
    }

    private static void mark(String text, int at, String secret, BitSet hidden) {
        int length = 0;
        while (text.regionMatches(at + length, secret, length, 1)) {
            length++;
        }
        if (length >= Math.min(secret.length(), SHORTEST_PART)) {
            hidden.set(at, at + length);
        }
    }

    private static String replace(String text, BitSet hidden) {
        StringBuilder shown = new StringBuilder();
        int done = 0;
        for (int at = hidden.nextSetBit(0); at >= 0; at = hidden.nextSetBit(done)) {
            shown.append(text, done, at).append(HIDDEN);
            done = hidden.nextClearBit(at);
        }
        return shown.append(text, done, text.length()).toString();
    }
}

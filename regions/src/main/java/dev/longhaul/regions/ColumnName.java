package dev.longhaul.regions;

import dev.longhaul.text.TimeUnits;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What the name of a column, or the corner of a square, says of the numbers. A word that is not known here may change that, so it leads to a
 * question rather than to a guess.
 *
 * @param column its number, from 0
 * @param text as the file has it
 * @param words its letters and digits apart from all else; {@code rttAvg} and {@code RTTms} are two
 */
record ColumnName(int column, String text, List<String> words) {
    private static final Set<String> TIME = Set.of("rtt", "rtts", "ping", "latency", "roundtrip", "trip", "delay");
    private static final Set<String> TYPICAL = Set.of("avg", "average", "mean", "median", "med", "p50", "50th");
    private static final Set<String> SPREAD = Set.of("min", "minimum", "max", "maximum", "best", "worst");
    private static final Set<String> USUAL = Set.of("time", "value", "round", "network", "response", "icmp", "tcp",
            "percentile", "of", "in", "the");
    /** Never a round trip, whatever else the column is called. */
    private static final Set<String> OTHER = Set.of("loss", "lost", "jitter", "variance", "mdev", "sd", "std", "stddev",
            "stdev", "timeout", "hops", "km", "bytes", "ttl", "seq");
    private static final Pattern PER_CENT = Pattern.compile("(?<!\\d|\\d )%");
    private static final Pattern ONE_WAY = Pattern.compile(
            "(?i)(?<!\\p{L})(one[-_ ]?way|1[-_ ]?way|ow[dl]|half|forward|(?:one|per)[-_ ]direction|single[-_ ]trip|unidirectional)(?!\\p{L})|/ ?2(?!\\d)");
    private static final Pattern JOINT = Pattern
            .compile(
                    "(?<=\\p{Ll})(?=\\p{Lu})|(?i)(?<=rtt|avg|latency|ping|p\\d\\d)(?=(?:[mu\u03bc]s|rtt|ping)(?!\\p{L}))"
                            + "|(?i)(?<=avg|min|max)(?=rtt|ping)");
    /** Units that are other words as well. */
    static final Set<String> SHORTEST = Set.of("s", "us");
    /** A country, and a direction; nobody writes the units so. */
    private static final Set<String> CAPITALS = Set.of("US", "S");
    private static final Pattern IN_BRACKETS = Pattern.compile("(?:^|.*\\s)[(\\[]\\s*(us|s)\\s*[)\\]]");

    static ColumnName of(int column, String text) {
        return new ColumnName(column, text,
                Arrays.stream(spaced(text).split("[^\\p{L}\\d]+")).filter(word -> !word.isEmpty())
                        .toList());
    }

    private static String spaced(String text) {
        return JOINT.matcher(plain(text)).replaceAll(" ");
    }

    /** With each letter in one form, and {@code micro-seconds} in one word. */
    static String plain(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC).replaceAll("(?i)\\b(milli|micro|nano)[-_ ](?=sec)",
                "$1");
    }

    /** Whether a word is a unit of round trips, which are told in seconds at most. */
    static boolean isUnit(String word) {
        return TimeUnits.has(word) && TimeUnits.nanos(word).longValue() <= 1_000_000_000 && !CAPITALS.contains(word);
    }

    /** Its words in lower case, separated by spaces. */
    String phrase() {
        return lower(String.join(" ", words));
    }

    boolean isOneWay() {
        return ONE_WAY.matcher(spaced(text)).find();
    }

    boolean isOther() {
        return PER_CENT.matcher(text).find() || IntStream.range(0, words.size())
                .anyMatch(i -> OTHER.contains(lower(words.get(i))) && !isRemark(i));
    }

    boolean isTypical() {
        return has(TYPICAL) && !isSpread();
    }

    boolean isSpread() {
        return has(SPREAD) || words.stream().anyMatch(word -> !TYPICAL.contains(lower(word)) && isPercentile(word));
    }

    boolean speaksOfTime() {
        return has(TIME) || has(TYPICAL) || isSpread() || words.stream().anyMatch(ColumnName::isUnit);
    }

    /** Whether nothing in it is strange. */
    boolean isKnown() {
        return IntStream.range(0, words.size()).allMatch(i -> isKnown(words.get(i)) || isRemark(i));
    }

    /** As words beside a number are: {@code median of 9 samples}. */
    private boolean isRemark(int place) {
        return isNumber(place - 1) || isNumber(place + 1);
    }

    /** Whether it surely is a time between two places. */
    boolean isClear() {
        return speaksOfTime() && isKnown() && !isOther() && !isOneWay();
    }

    /** What it tells but for the unit and the kind of average: the same for {@code rtt_us} and {@code rtt_ms}. */
    List<String> subject() {
        return words.stream().filter(word -> !isUnit(word)).map(ColumnName::lower)
                .filter(word -> !TYPICAL.contains(word)).toList();
    }

    /**
     * The unit that it names.
     *
     * @throws IllegalArgumentException if it may name another one, or none
     */
    Optional<String> unit() {
        List<Integer> places = IntStream.range(0, words.size()).filter(i -> isUnit(words.get(i))).boxed().toList();
        if (places.stream().map(i -> TimeUnits.nanos(words.get(i))).distinct().count() > 1) {
            throw new IllegalArgumentException("the header '" + text + "' names two units. Keep one, as in rtt_ms.");
        }
        if (places.isEmpty()) {
            if (words.contains("US")) {
                throw country();
            }
            return Optional.empty();
        }
        int place = places.get(0);
        String unit = words.get(place);
        if (isNumber(place - 1) && !(unit.equals("ms") && !words.get(place - 1).matches("0*10*"))) {
            throw new IllegalArgumentException("the header '" + text
                    + "' has a number before its unit. Rename it to rtt_us or rtt_ms.");
        }
        if (SHORTEST.contains(unit) && !IN_BRACKETS.matcher(text).matches()
                && (!isKnown() || place == 0 && words.size() > 1)) {
            throw unit.equals("us") ? country() : strange();
        }
        return Optional.of(unit);
    }

    /** The same of the corner of a square, which may speak of regions alone. */
    Optional<String> unitOfCorner() {
        if (isOther()) {
            throw new IllegalArgumentException("the header '" + text
                    + "' does not look like an RTT. If the values are RTTs, rename the top-left cell to rtt_ms.");
        }
        if (has(TIME) || has(TYPICAL)) {
            if (unit().isEmpty() && !isKnown() && text.matches(".*[(\\[_].*")) {
                throw strange();
            }
            return unit();
        }
        boolean apart = words.size() == 1 || IN_BRACKETS.matcher(text).matches();
        if (!apart && words.contains("us")) {
            throw country();
        }
        return words.stream().filter(ColumnName::isUnit).filter(word -> apart || !SHORTEST.contains(word)).findFirst();
    }

    private IllegalArgumentException country() {
        return new IllegalArgumentException(
                "the header '" + text
                        + "' is ambiguous: 'us' can mean microseconds or the United States. Rename it to rtt_us or"
                        + " rtt_ms.");
    }

    /** To ask for a unit where a strange word may be one. */
    IllegalArgumentException strange() {
        return new IllegalArgumentException("cannot determine the unit of '" + text
                + "'. Rename it to rtt_ms, rtt_us or rtt_s.");
    }

    boolean has(Set<String> any) {
        return words.stream().map(ColumnName::lower).anyMatch(any::contains);
    }

    private boolean isNumber(int place) {
        return place >= 0 && place < words.size() && words.get(place).matches("\\d+");
    }

    private static boolean isKnown(String word) {
        String lower = lower(word);
        return TIME.contains(lower) || TYPICAL.contains(lower) || SPREAD.contains(lower) || USUAL.contains(lower)
                || isUnit(word) || isPercentile(word) || lower.matches("\\d+");
    }

    private static boolean isPercentile(String word) {
        return word.matches("[pP]\\d+|\\d+th");
    }

    private static String lower(String word) {
        return word.toLowerCase(Locale.ROOT);
    }
}

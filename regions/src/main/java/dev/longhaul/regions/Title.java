package dev.longhaul.regions;

import dev.longhaul.text.TimeUnits;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a title or a comment tells of the numbers. It may speak of other times as well. */
final class Title {
    private static final Pattern ONE_WAY = Pattern.compile(
            "(?i)\\b(one[-_ \\u2011]?way|1-way|ow[dl]|(one|per) direction|single trip|unidirectional|forward (delay|latency))\\b");
    private static final Pattern HALVED = Pattern
            .compile("(?i)\\b(half (of )?the round trip|divided by (2|two)|rtts? ?/ ?2)\\b");
    /** What makes a remark about one way harmless. */
    private static final Pattern BOTH_WAYS = Pattern
            .compile("(?i)\\bnot one|\\bdoubl|\\btwice|(?<!\\bnot )\\b(rtts?|round[- ]?trips?)\\b");

    private static final String NUMBERS = "(?<![\\p{L}\\d])(?i:rtts?|pings?|latenc(?:y|ies)|round[- ]?trips?|times|delays?|values?|figures?|numbers?|all)(?![\\p{L}\\d])";
    private static final String UNITS = "^\\W*|\\b(?i:units?)\\W+";
    private static final String LEAD = "\\bin |(?<![\\p{L}\\d])[(\\[]\\s*|[,:=]\\s*|\\s-\\s*";
    private static final String CLOSE = NUMBERS + "\\W+((are|is) )?";
    private static final Pattern BEFORE = Pattern
            .compile("(" + UNITS + "|" + CLOSE + "|" + NUMBERS + ".*(" + LEAD + "))$");
    /** The same for {@code us} and {@code s}, which are other words as well. */
    private static final Pattern BEFORE_SHORTEST = Pattern
            .compile("(" + UNITS + "|" + NUMBERS + "[\\s:=]*((are|is|given) )*(in |[(\\[]\\s*(in )?))$");
    private static final Pattern BEFORE_EITHER = Pattern.compile("(" + LEAD + "|" + CLOSE + ")$");
    private static final Pattern BEHIND_SHORTEST = Pattern.compile("^\\s*($|[,;.)\\]]|and\\b)");
    private static final Pattern WORD = Pattern.compile("(?<![\\p{L}\\d-])\\p{L}{1,20}(?![\\p{L}\\d-])");
    /** Units in other languages, which are not read. */
    private static final Pattern FOREIGN = Pattern
            .compile("(?i)(mi[ck]ro|nano)se[ckg]\\p{L}*|se[gk]und\\p{L}*|second(es|i)|mus");
    /** Before a unit of something else: a number, {@code not in}, {@code converted from}. */
    private static final Pattern OF_OTHERS = Pattern.compile("(?i)(\\d\\s*|\\b(not( in)?|from|per) |pings/)$");
    private static final Pattern NUMBER_BEHIND = Pattern.compile("^[)\\]]?\\s*[:=]?\\s*\\d");
    private static final Pattern OTHERWISE = Pattern
            .compile("(?i)\\b(timeout|duration|interval|every|accuracy|resolution|window)\\b");

    private Title() {
    }

    static boolean isOneWay(String text) {
        return HALVED.matcher(text).find() || ONE_WAY.matcher(text).find() && !BOTH_WAYS.matcher(text).find();
    }

    /**
     * The unit that it names.
     *
     * @param most milliseconds that it may have: a longer one would make a number more than any round trip is, and belongs to something else
     * @throws IllegalArgumentException if that may be the unit of something else
     */
    static Optional<String> unit(String written, double most) {
        String text = ColumnName.plain(written);
        Optional<String> unit = Optional.empty();
        for (Matcher words = WORD.matcher(text); words.find();) {
            String word = words.group();
            String before = text.substring(0, words.start());
            String behind = text.substring(words.end());
            boolean foreign = FOREIGN.matcher(word).matches() && !TimeUnits.has(word);
            if (!foreign && !isUnit(word, before, behind) || OF_OTHERS.matcher(before).find()
                    || NUMBER_BEHIND.matcher(behind).find()) {
                continue;
            }
            boolean told = (ColumnName.SHORTEST.contains(word) ? BEFORE_SHORTEST : BEFORE).matcher(before).find();
            if (!told && !foreign && TimeUnits.nanos(word).doubleValue() / 1e6 > most) {
                continue;
            }
            boolean sure = isMillis(word) || told && !foreign && !OTHERWISE.matcher(text).find();
            if (!sure || unit.isPresent() && isMillis(unit.get()) != isMillis(word)) {
                throw new IllegalArgumentException("cannot determine whether '" + word + "' in '" + written
                        + "' is the unit of the RTTs. Rename the RTT column (or the top-left cell of a matrix) to"
                        + " rtt_ms, rtt_us or rtt_s.");
            }
            unit = Optional.of(word);
        }
        return unit;
    }

    private static boolean isUnit(String word, String before, String behind) {
        return ColumnName.isUnit(word)
                && (!ColumnName.SHORTEST.contains(word) || BEHIND_SHORTEST.matcher(behind).find()
                        && (BEFORE_SHORTEST.matcher(before).find() || BEFORE_EITHER.matcher(before).find()));
    }

    private static boolean isMillis(String unit) {
        return TimeUnits.has(unit) && TimeUnits.nanos(unit).equals(TimeUnits.nanos("ms"));
    }
}

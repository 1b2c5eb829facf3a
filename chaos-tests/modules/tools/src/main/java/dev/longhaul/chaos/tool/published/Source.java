package dev.longhaul.chaos.tool.published;

import dev.longhaul.chaos.simulator.DiskModel;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.Durations;
import dev.longhaul.text.Nearest;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a publication says about a figure: who measured on what, how often, and the set-up, of which the name of a case fixes a part.
 *
 * @param simulation whether the source is a simulation, not a real network
 * @param n elections behind each of its curves, if that is known
 * @param readings all set-ups that its words may mean, at least one
 * @param note the source's words from which the set-up was taken
 */
public record Source(boolean simulation, OptionalInt n, List<Reading> readings, String note) {
    private static final Pattern VARIABLE = Pattern.compile("\\b(?:MIN|MAX|N)\\b");
    private static final String NUMBER = "\\d+(?:\\.\\d+)?";
    private static final String OR = "\\s+or\\s+";
    /** An hour, in ms: no longer time is simulated. */
    private static final BigDecimal LONGEST = BigDecimal.valueOf(3_600_000);
    private static final String VOTE = "term_and_vote";
    /** Columns of times that the words may leave open. */
    private static final List<String> OPEN = List.of("heartbeat", "one_way", "disk");
    private static final List<String> REQUIRED = List.of("figure", "case", "source", "servers", "down", "timeouts",
            "heartbeat", "one_way", "disk", "logs", "prevote", "begins", "ends", "note");

    public Source {
        readings = List.copyOf(readings);
    }

    /** The set-ups that come with this program. */
    public static Lines table() {
        return Lines.ofResource("set-ups.csv");
    }

    /**
     * The first line that fits a row.
     *
     * @throws BadTable if none does, or the line that does says something impossible, be it by the numbers of the row's case
     */
    public static Source of(PublishedRow row, Lines table) {
        table.mustHave(REQUIRED, List.of("n", VOTE));
        table.mustDiffer(List.of("figure", "case"));
        List<Line> figure = table.lines().stream().filter(line -> line.text("figure").equals(row.figure())).toList();
        if (figure.isEmpty()) {
            List<String> known = table.lines().stream().map(line -> line.text("figure")).distinct().toList();
            throw row.line().wrong("figure", "'" + row.figure() + "' has no setup in " + table.file()
                    + Nearest.hint(row.figure(), known) + " (valid values: " + String.join(", ", known) + ")");
        }
        for (Line line : figure) {
            Matcher fits = pattern(line.text("case")).matcher(row.label());
            if (fits.matches()) {
                return read(line, numbers(line.text("case"), fits), row);
            }
        }
        throw unknown(row, figure.stream().map(line -> line.text("case")).toList());
    }

    private static BadTable unknown(PublishedRow row, List<String> cases) {
        List<String> numbers = Pattern.compile(NUMBER).matcher(row.label()).results().map(MatchResult::group).toList();
        // numbers that fill a case tell it, however the rest is written
        Optional<String> same = cases.stream()
                .filter(label -> !numbers.isEmpty() && VARIABLE.matcher(label).results().count() == numbers.size())
                .map(label -> filled(label, numbers))
                .min(Comparator.comparingInt(label -> Nearest.distance(row.label(), label)));
        return row.line().wrong("case", "no setup of " + row.figure() + " matches '" + row.label() + "'"
                + same.map(label -> "; did you mean '" + label + "'?")
                        .orElseGet(() -> Nearest.hint(row.label(), cases))
                + " (valid values: " + String.join(", ", cases) + "; MIN, MAX and N stand for numbers)");
    }

    /** A case with these numbers for its variables, in their order. */
    private static String filled(String label, List<String> numbers) {
        Iterator<String> next = numbers.iterator();
        return VARIABLE.matcher(label).replaceAll(found -> next.next());
    }

    /** A case in which each variable stands for a number. */
    private static Pattern pattern(String label) {
        StringBuilder regex = new StringBuilder();
        Matcher variable = VARIABLE.matcher(label);
        int done = 0;
        while (variable.find()) {
            regex.append(Pattern.quote(label.substring(done, variable.start())));
            regex.append("(?<").append(variable.group()).append('>').append(NUMBER).append(')');
            done = variable.end();
        }
        return Pattern.compile(regex.append(Pattern.quote(label.substring(done))).toString());
    }

    private static Map<String, String> numbers(String label, Matcher fits) {
        Map<String, String> numbers = new TreeMap<>();
        VARIABLE.matcher(label).results().map(MatchResult::group)
                .forEach(variable -> numbers.put(variable, fits.group(variable)));
        return numbers;
    }

    private static Source read(Line line, Map<String, String> numbers, PublishedRow row) {
        try {
            List<Reading> readings = readings(line, numbers);
            OptionalInt n = line.optional("n").map(text -> OptionalInt.of(PublishedRow.elections(line, text)))
                    .orElse(OptionalInt.empty());
            boolean simulation = line.oneOf("source", List.of("simulation", "network")).equals("simulation");
            return new Source(simulation, row.n().isPresent() ? row.n() : n, readings, line.text("note"));
        } catch (BadTable impossible) {
            throw numbers.isEmpty()
                    ? impossible
                    : row.line().wrong("case", "'" + row.label() + "' cannot be run: " + impossible.getMessage());
        }
    }

    /** Every choice of the open parameters, in the order of the columns. */
    private static List<Reading> readings(Line line, Map<String, String> numbers) {
        List<Map<String, String>> choices = List.of(Map.of());
        for (String column : OPEN) {
            List<Map<String, String>> more = new ArrayList<>();
            for (Map<String, String> chosen : choices) {
                for (String text : field(line, column, numbers).split(OR)) {
                    Map<String, String> longer = new LinkedHashMap<>(chosen);
                    longer.put(column, text);
                    more.add(longer);
                }
            }
            choices = more;
        }
        return choices.stream().map(chosen -> new Reading(name(line, chosen), setUp(line, numbers, chosen))).toList();
    }

    private static String name(Line line, Map<String, String> chosen) {
        List<String> open = OPEN.stream().filter(column -> line.text(column).split(OR).length > 1)
                .map(column -> column.replace('_', ' ') + " " + Line.withUnit(chosen.get(column))).toList();
        return String.join(", ", open);
    }

    private static SetUp setUp(Line line, Map<String, String> numbers, Map<String, String> chosen) {
        Timeouts timeouts = timeouts(line, field(line, "timeouts", numbers), chosen.get("heartbeat"));
        long[] oneWay = range(line, "one_way", chosen.get("one_way"));
        int servers = line.whole("servers");
        int down = line.whole("down", field(line, "down", numbers));
        long[] disk = range(line, "disk", chosen.get("disk"));
        boolean distinct = line.oneOf("logs", List.of("distinct", "equal")).equals("distinct");
        boolean preVote = line.oneOf("prevote", List.of("on", "off")).equals("on");
        SetUp.Begin begin = constant(line, "begins", SetUp.Begin.class);
        SetUp.End end = constant(line, "ends", SetUp.End.class);
        try {
            return new SetUp(servers, down, timeouts, oneWay[0], oneWay[1],
                    new DiskModel(disk[0] == disk[1] ? List.of(disk[0]) : List.of(disk[0], disk[1]), 0, 0, apart(line),
                            false),
                    distinct, preVote, begin, end);
        } catch (IllegalArgumentException impossible) {
            throw line.wrong(impossible.getMessage());
        }
    }

    /** Where the table has no such column: at once. */
    private static boolean apart(Line line) {
        return line.optional(VOTE).isPresent()
                && line.oneOf(VOTE, List.of("one write", "two writes")).equals("two writes");
    }

    private static Timeouts timeouts(Line line, String text, String heartbeat) {
        long[] ends = range(line, "timeouts", text);
        long beat = heartbeat.equals("half") ? ends[0] / 2 : nanos(line, "heartbeat", heartbeat);
        if (ends[0] > ends[1] || beat <= 0 || beat >= ends[0]) {
            throw line.wrong("timeouts", Line.withUnit(text) + " with a heartbeat of " + heartbeat + " is invalid; "
                    + "use 0 < heartbeat < minimum timeout <= maximum timeout");
        }
        return new Timeouts(ends[0], ends[1], beat);
    }

    private static String field(Line line, String column, Map<String, String> numbers) {
        return VARIABLE.matcher(line.text(column))
                .replaceAll(found -> numbers.getOrDefault(found.group(), found.group()));
    }

    /** Both ends, ns; of a single number twice that. */
    private static long[] range(Line line, String column, String text) {
        List<String> ends;
        try {
            ends = Durations.ends(text);
        } catch (IllegalArgumentException none) {
            throw line.wrong(column, "'" + text + "' is neither a number of milliseconds nor a range such as 150-300");
        }
        String last = ends.get(ends.size() - 1);
        return new long[]{nanos(line, column, Durations.withUnitOf(last, ends.get(0))), nanos(line, column, last)};
    }

    private static long nanos(Line line, String column, String text) {
        BigDecimal value = line.milliseconds(column, text);
        if (value.abs().compareTo(LONGEST) > 0) {
            throw line.wrong(column, Line.withUnit(text) + " is longer than an hour");
        }
        try {
            return value.movePointRight(Line.NANO_DIGITS).longValueExact();
        } catch (ArithmeticException e) {
            throw line.wrong(column, Line.withUnit(text) + " is finer than a nanosecond");
        }
    }

    /** A time of a table, in ms. */
    static long nanos(Line line, String column) {
        return nanos(line, column, line.text(column));
    }

    private static <E extends Enum<E>> E constant(Line line, String column, Class<E> type) {
        List<String> words = Arrays.stream(type.getEnumConstants())
                .map(constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-')).toList();
        return type.getEnumConstants()[words.indexOf(line.oneOf(column, words))];
    }
}

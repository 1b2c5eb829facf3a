package dev.longhaul.chaos.tool.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.log.LogStamp;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * A line of text or JSON, in one form.
 *
 * @param own the product's own words, in lower case, without the values that a client could have chosen
 * @param text the message with all its fields
 * @param yearless whether the stamp's year was assumed
 */
record Message(LogStamp stamp, boolean yearless, String own, String text) {
    static final Pattern STAMP = Pattern.compile("\\d{4}[-/]\\d\\d[-/]\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d(?:[.,]\\d{1,9})?"
            + "(?:Z|[+-]\\d\\d:?\\d\\d)?|^([A-Z][a-z]{2}) +(\\d\\d?) ([\\d:.]{8,18})");
    /** The stamps of the prefix and the product follow each other within this many characters. */
    private static final int HEAD = 60;
    private static final DateTimeFormatter MONTH_DAY = DateTimeFormatter.ofPattern("MMM d", Locale.ENGLISH);
    private static final LogPatterns.JsonKeys KEYS = LogPatterns.SHIPPED.json();

    /**
     * Returns empty if the line has no time.
     *
     * @param start where the prefix ends
     * @param saved a date without a year is the latest one up to this day
     */
    static Optional<Message> of(String line, int start, LocalDate saved) {
        int brace = line.indexOf("{\"", start);
        JsonNode json = brace >= 0 && line.endsWith("}")
                ? HttpAnswer.of(0, line.substring(brace)).json()
                : MissingNode.getInstance();
        Optional<String> message = field(json, KEYS.message());
        if (message.isPresent() && brace <= start + HEAD) {
            String own = message.get().toLowerCase(Locale.ROOT);
            String text = message.get() + fields(json);
            return field(json, KEYS.time()).flatMap(LogStamp::of).map(stamp -> new Message(stamp, false, own, text))
                    .or(() -> stamped(line, start, brace, saved, own, text));
        }
        int quote = line.indexOf('"', start);
        int end = quote < 0 ? line.length() : quote;
        // etcd's console format has its fields as JSON after the message.
        String text = json.isObject() && quote == brace + 1
                ? line.substring(start, brace) + fields(json)
                : line.substring(start);
        return stamped(line, start, end, saved, line.substring(start, end).toLowerCase(Locale.ROOT), text);
    }

    /** A number is given without an exponent. */
    private static Optional<String> field(JsonNode json, List<String> names) {
        return names.stream().map(json::path).filter(JsonNode::isValueNode).findFirst()
                .map(value -> value.isNumber() ? value.decimalValue().toPlainString() : value.asText());
    }

    /** Uses the last stamp near the start of the line, up to an index. */
    private static Optional<Message> stamped(String line, int start, int end, LocalDate saved, String own,
            String text) {
        Matcher stamps = STAMP.matcher(line).region(0, Math.min(end, start + HEAD + HEAD));
        MatchResult last = null;
        while (stamps.find() && stamps.start() <= start + HEAD) {
            last = stamps.toMatchResult();
        }
        if (last == null) {
            return Optional.empty();
        }
        boolean yearless = last.group(1) != null;
        return LogStamp.of(yearless ? dated(last, saved) : last.group())
                .map(stamp -> new Message(stamp, yearless, own, text));
    }

    private static String dated(MatchResult stamp, LocalDate saved) {
        try {
            MonthDay day = MonthDay.parse(stamp.group(1) + " " + Integer.parseInt(stamp.group(2)), MONTH_DAY);
            return day.atYear(saved.getYear() - (day.isAfter(MonthDay.from(saved)) ? 1 : 0)) + " " + stamp.group(3);
        } catch (DateTimeParseException noDate) {
            return "";
        }
    }

    private static String fields(JsonNode json) {
        return json.properties().stream().map(field -> " " + field.getKey() + "=" + value(field.getValue()))
                .collect(Collectors.joining());
    }

    /** Writes an object as Go does in a line of text. */
    private static String value(JsonNode node) {
        return node.isValueNode()
                ? node.asText()
                : StreamSupport.stream(node.spliterator(), false).map(JsonNode::asText)
                        .collect(Collectors.joining(" ", "{", "}"));
    }
}

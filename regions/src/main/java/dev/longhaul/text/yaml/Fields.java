package dev.longhaul.text.yaml;

import dev.longhaul.text.Aliases;
import dev.longhaul.text.Doubts;
import dev.longhaul.text.Durations;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.NumberText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys of one mapping of a file, read with their checks: unknown keys, missing ones and impossible values. What is wrong is thrown as a
 * {@link ProfileException} that names file, line, column, key and cure.
 */
public final class Fields {

    private static final Pattern SHARE = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?) ?(%?)");
    private static final Pattern PERCENT = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,30})?) ?(%?)");
    private static final int MOST_TEXT = 1000;

    private final String file;
    private final String path;
    private final Yaml.Mapping mapping;
    private final AliasedKeys keys;
    private final boolean anySpelling;

    private Fields(String file, String path, AliasedKeys keys, boolean anySpelling) {
        this.anySpelling = anySpelling;
        this.file = file;
        this.path = path;
        this.mapping = keys.mapping();
        this.keys = keys;
    }

    /**
     * The fields of a mapping.
     *
     * @param path key of the mapping with its parents, empty for the document
     * @param known the keys it may have; none given means any
     */
    public static Fields of(String file, String path, Yaml value, List<String> known) {
        return of(file, path, value, known, false);
    }

    /** Like {@link #of}, but case, spaces, {@code -} and {@code _} do not matter in known keys, at any depth. */
    public static Fields inAnySpelling(String file, String path, Yaml value, List<String> known) {
        return of(file, path, value, known, true);
    }

    private static Fields of(String file, String path, Yaml value, List<String> known, boolean anySpelling) {
        if (!(value instanceof Yaml.Mapping mapping)) {
            throw new ProfileException(file, value.place(), (path.isEmpty() ? "the document" : path)
                    + ": expected keys and values"
                    + (known.isEmpty() ? ", such as {name: 12.5}" : ". Valid keys: " + String.join(", ", known)));
        }
        AliasedKeys keys = AliasedKeys.resolve(file, prefix(path), mapping, known, anySpelling);
        for (String key : keys.mapping().fields().keySet()) {
            if (!known.isEmpty() && !known.contains(key)) {
                refuseSplitNumber(file, path, mapping, key);
                throw new ProfileException(file, mapping.keyPlaces().get(key), prefix(path) + key + ": unknown key"
                        + comma(key)
                        + Nearest.hint(key, known) + " (valid keys: " + String.join(", ", known) + ")");
            }
        }
        return new Fields(file, path, keys, anySpelling);
    }

    /** In {@code {loss: 0,5%}}, YAML takes {@code 5%} for a further key. */
    private static void refuseSplitNumber(String file, String path, Yaml.Mapping mapping, String key) {
        List<String> keys = List.copyOf(mapping.fields().keySet());
        int index = keys.indexOf(key);
        boolean hasNoValue = mapping.fields().get(key) instanceof Yaml.Scalar own && own.text().isEmpty();
        if (index > 0 && hasNoValue && key.matches("\\d+\\D.*")
                && mapping.fields().get(keys.get(index - 1)) instanceof Yaml.Scalar start) {
            throw new ProfileException(file, start.place(), prefix(path) + keys.get(index - 1) + ": the comma in '"
                    + start.text() + "," + key + "' ends the value. Use a decimal point and no thousands separator,"
                    + " as in 0.5 or 1000.");
        }
    }

    /** Between braces a decimal comma parts a number into a value and a key. */
    private static String comma(String key) {
        return key.matches("\\d+") ? "; if this is the fraction of a number, use a decimal point, as in 12.4" : "";
    }

    private static String prefix(String path) {
        return path.isEmpty() ? "" : path + ".";
    }

    /** Whether the key is there. */
    public boolean has(String key) {
        return mapping.fields().containsKey(key);
    }

    /** The keys in the order of the file. */
    public List<String> keys() {
        return List.copyOf(mapping.fields().keySet());
    }

    /** The value of a key, which must be there. */
    public Yaml value(String key) {
        Yaml value = mapping.fields().get(key);
        if (value == null) {
            throw new ProfileException(file, mapping.place(),
                    prefix(path) + key + ": required key is missing" + (mapping.fields().isEmpty()
                            ? ""
                            : " (found: " + String.join(", ", mapping.fields().keySet()) + ")"));
        }
        return value;
    }

    /** The fields of a mapping; none known means any. */
    public Fields fields(String key, String... known) {
        return of(file, prefix(path) + key, value(key), List.of(known), anySpelling);
    }

    /** The mappings in the list under a key; errors call the first {@code key[1]}. */
    public List<Fields> list(String key, int least, int most, List<String> known) {
        Yaml value = value(key);
        if (!(value instanceof Yaml.Sequence list) || list.items().size() < least || list.items().size() > most) {
            throw error(key, value.place(), "expected a list of " + least + " to " + most + " entries");
        }
        List<Fields> entries = new ArrayList<>();
        for (Yaml item : list.items()) {
            entries.add(of(file, prefix(path) + key + "[" + (entries.size() + 1) + "]", item, known, anySpelling));
        }
        return List.copyOf(entries);
    }

    /** One of these words; case, blanks, {@code -} and {@code _} do not matter. The error has the nearest of them. */
    public String word(String key, List<String> right) {
        return word(key, value(key), right);
    }

    /** The same of an entry of the key's list. */
    public String word(String key, Yaml value, List<String> right) {
        String text = Aliases.WORDS.resolve(text(key, value), right);
        return right.stream().filter(choice -> letters(choice).equals(letters(text))).findFirst()
                .orElseThrow(() -> error(key, value.place(), "unknown value '" + text + "'"
                        + Nearest.hint(text, right) + " (valid values: " + String.join(", ", right) + ")"));
    }

    private static String letters(String word) {
        return word.toLowerCase(Locale.ROOT).replaceAll("[-_ ]", "");
    }

    /** A text of 1 to 1000 characters. */
    public String text(String key) {
        return text(key, value(key));
    }

    /** The same of an entry of the key's list. */
    public String text(String key, Yaml value) {
        if (!(value instanceof Yaml.Scalar scalar) || scalar.text().isBlank() || scalar.text().length() > MOST_TEXT) {
            throw error(key, value.place(), "expected a string of 1 to " + MOST_TEXT + " characters" + comma(key));
        }
        return scalar.text().strip();
    }

    /** The words of a list, or of a text that has them between commas, in one text with commas. */
    public String words(String key) {
        if (!(value(key) instanceof Yaml.Sequence)) {
            return text(key);
        }
        List<String> words = texts(key, 0, MOST_TEXT);
        return words.isEmpty() ? "[]" : String.join(",", words);
    }

    /** A list of so many texts. */
    public List<String> texts(String key, int least, int most) {
        Yaml value = value(key);
        if (!(value instanceof Yaml.Sequence list) || list.items().size() < least || list.items().size() > most) {
            throw error(key, value.place(), "expected a list of " + least + " to " + most + " entries");
        }
        List<String> texts = new ArrayList<>();
        for (Yaml item : list.items()) {
            texts.add(text(key, item));
        }
        return List.copyOf(texts);
    }

    /** A number in a range. */
    public double number(String key, double least, double most) {
        return number(key, value(key), least, most);
    }

    /** A whole number in a range. */
    public long whole(String key, long least, long most) {
        OptionalLong whole = NumberText.whole(text(key));
        if (whole.isPresent() && whole.getAsLong() >= least && whole.getAsLong() <= most) {
            return whole.getAsLong();
        }
        doubtThousands(key, value(key).place(), text(key));
        double number = number(key, least, most);
        if (number != Math.rint(number)) {
            throw error(key, value(key).place(), text(key) + " is not an integer");
        }
        return (long) number;
    }

    /** So many numbers in a range. */
    public List<Double> numbers(String key, int count, double least, double most) {
        Yaml value = value(key);
        if (!(value instanceof Yaml.Sequence list) || list.items().size() != count) {
            throw error(key, value.place(), "expected a list of " + count + " numbers");
        }
        List<Double> numbers = new ArrayList<>();
        for (Yaml item : list.items()) {
            numbers.add(number(key, item, least, most));
        }
        return List.copyOf(numbers);
    }

    private double number(String key, Yaml value, double least, double most) {
        String text = text(key, value);
        double number = NumberText.decimal(text).orElseThrow(() -> error(key, value.place(),
                "invalid number '" + text + "'. Use a number from " + range(least, most)
                        + (text.matches("\\d+,\\d+") ? ", with a point as the decimal separator." : ".")));
        if (!(number >= least && number <= most)) {
            throw error(key, value.place(), text + " is out of range. Use a value from " + range(least, most) + ".");
        }
        return number;
    }

    private static String range(double least, double most) {
        return String.format(Locale.ROOT, "%s to %s", plain(least), plain(most));
    }

    private static String plain(double number) {
        return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
    }

    /** A time such as {@code 20 s}, in nanoseconds. */
    public long duration(String key, long least, long most) {
        return duration(key, value(key), least, most);
    }

    /** The same of an entry of the key's list. */
    public long duration(String key, Yaml value, long least, long most) {
        doubtThousands(key, value.place(), text(key, value));
        return duration(key, value.place(), text(key, value), least, most);
    }

    /** The same, where a number alone has the usual unit. */
    public long duration(String key, Yaml value, String usual, long least, long most) {
        String text = text(key, value);
        doubtThousands(key, value.place(), text);
        return inRange(key, value.place(), text, told(key, value.place(), () -> Durations.nanos(text, usual)), least,
                most);
    }

    /** Two times such as {@code 2s..5s}, the earlier first, or one that is both. */
    public List<Long> span(String key, long least, long most) {
        Yaml.Place place = value(key).place();
        String text = text(key);
        doubtThousands(key, place, text);
        List<Long> ends = told(key, place, () -> Durations.span(text, ""));
        ends.forEach(end -> inRange(key, place, text, end, least, most));
        if (ends.get(0) > ends.get(1)) {
            throw error(key, place, "invalid range. Use one duration, or two with the shorter one first,"
                    + " such as 2s..5s.");
        }
        return ends;
    }

    private long duration(String key, Yaml.Place place, String text, long least, long most) {
        return inRange(key, place, text, told(key, place, () -> Durations.nanos(text)), least, most);
    }

    private long inRange(String key, Yaml.Place place, String text, long nanos, long least, long most) {
        if (nanos < least || nanos > most) {
            throw error(key, place,
                    text + " is out of range. Use a duration from " + seconds(least) + " to " + seconds(most) + ".");
        }
        return nanos;
    }

    /** A round trip or a delay in milliseconds, with its unit or without. */
    public double millis(String key, double most) {
        String text = text(key);
        if (NumberText.decimal(text).isPresent() || !text.matches(".*\\d\\s*\\p{L}+")) {
            return number(key, 0, most);
        }
        return duration(key, value(key).place(), text, 0, Math.round(most * 1e6)) / 1e6;
    }

    private void doubtThousands(String key, Yaml.Place place, String text) {
        NumberText.thousands(text).ifPresent(remark -> Doubts.raise(error(key, place, remark)));
    }

    private <T> T told(String key, Yaml.Place place, Supplier<T> read) {
        try {
            return read.get();
        } catch (IllegalArgumentException wrong) {
            throw error(key, place, wrong.getMessage());
        }
    }

    /** A share such as {@code 5 %} or {@code 0.05}, as a number from 0 to 1 within the range. */
    public double share(String key, double least, double most) {
        String text = text(key);
        Matcher matcher = SHARE.matcher(text);
        if (!matcher.matches()) {
            throw error(key, value(key).place(), "invalid fraction '" + text + "'. Use a value such as 5% or 0.05.");
        }
        double share = Double.parseDouble(matcher.group(1)) / (matcher.group(2).isEmpty() ? 1 : 100);
        if (!(share >= least && share <= most)) {
            throw error(key, value(key).place(),
                    text + " is out of range. Use a fraction from " + plain(least) + " to " + plain(most) + ".");
        }
        return share;
    }

    /** A percentage up to 100%, as a share from 0 to 1. The percent sign is required. */
    public double percentage(String key) {
        Matcher matcher = PERCENT.matcher(text(key));
        if (!matcher.matches() || matcher.group(2).isEmpty() || Double.parseDouble(matcher.group(1)) > 100) {
            throw error(key, value(key).place(), "invalid percentage '" + text(key)
                    + "'. Use a value from 0% to 100% with a percent sign, such as 10% or 0.5%.");
        }
        return new BigDecimal(matcher.group(1)).movePointLeft(2).doubleValue();
    }

    /** {@code true} or {@code false}. */
    public boolean flag(String key) {
        return Boolean.parseBoolean(word(key, List.of("true", "false")));
    }

    /** Packet loss such as {@code 2.5%}, as a share from 0 to below 1. The percent sign is required. */
    public double packetLoss(String key) {
        String text = text(key);
        Matcher matcher = PERCENT.matcher(text);
        if (!matcher.matches()) {
            throw error(key, value(key).place(),
                    "invalid packet loss '" + text + "'. Use a percentage, such as 10% or 0.5%.");
        }
        double share = new BigDecimal(matcher.group(1)).movePointLeft(2).doubleValue();
        if (matcher.group(2).isEmpty() && share > 0) {
            throw error(key, value(key).place(), "'" + text + "' could be a percentage or a fraction. Write packet"
                    + " loss with a percent sign, such as 10% for one packet in ten.");
        }
        if (share >= 1) {
            throw error(key, value(key).place(), "packet loss must be below 100%, but is " + text
                    + ". To block all traffic, use the fault 'partition'.");
        }
        return share;
    }

    private static String seconds(long nanos) {
        return plain(nanos / 1e9) + " s";
    }

    /** An error at the key. */
    public ProfileException error(String key, String message) {
        value(key);
        return error(key, mapping.keyPlaces().get(key), message);
    }

    /** An error at the entry of a list that has this text; at the list itself when no entry has. */
    public ProfileException errorAt(String key, String text, String message) {
        Yaml.Place place = value(key).place();
        if (value(key) instanceof Yaml.Sequence list) {
            Yaml.Place whole = place;
            place = list.items().stream()
                    .filter(item -> item instanceof Yaml.Scalar scalar && scalar.text().strip().equals(text))
                    .map(Yaml::place).findFirst().orElse(whole);
        }
        return error(key, place, message);
    }

    /** An error at a place that belongs to the key. */
    public ProfileException error(String key, Yaml.Place place, String message) {
        return new ProfileException(file, place, prefix(path) + keys.written(key) + ": " + message);
    }

    /** Returns the whole mapping. */
    public Yaml.Mapping document() {
        return mapping;
    }
}

package dev.longhaul.text;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Numbers without a unit. */
public final class NumberText {
    /** Not all that Java takes for one: 4d or 0x1p3 is a slip of the pen. */
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d+)?");
    private static final Pattern THOUSANDS = Pattern.compile("(?<![\\d.])([1-9]\\d{0,2})\\.(\\d{3})(?![\\d.])");

    private NumberText() {
    }

    /** A whole number of 64 bits, such as a seed; empty where it is none. */
    public static OptionalLong whole(String text) {
        try {
            return OptionalLong.of(Long.parseLong(text.strip()));
        } catch (NumberFormatException none) {
            return OptionalLong.empty();
        }
    }

    /** A number, decimals behind a point; empty where it is none. */
    public static OptionalDouble decimal(String text) {
        return DECIMAL.matcher(text.strip()).matches()
                ? OptionalDouble.of(Double.parseDouble(text.strip()))
                : OptionalDouble.empty();
    }

    /** What to tell about a number that some people write for a thousand, {@code 1.000}; empty where there is none, or its unit is a second or longer. */
    public static Optional<String> thousands(String text) {
        Matcher number = THOUSANDS.matcher(text);
        Optional<String> unit = Durations.unitBehind(text).filter(TimeUnits::has);
        if (!number.find() || unit.isPresent() && TimeUnits.nanos(unit.get()).longValue() > 1_000_000) {
            return Optional.empty();
        }
        String decimal = new BigDecimal(number.group()).stripTrailingZeros().toPlainString();
        String whole = number.group(1) + number.group(2);
        // A fourth decimal cannot belong to a group of thousands.
        String clearDecimal = decimal.equals(number.group()) ? decimal + "0" : decimal;
        return Optional.of("'" + number.group() + "' is ambiguous: it can mean " + decimal + " or " + whole + ". Write "
                + clearDecimal + " or " + whole + ".");
    }
}

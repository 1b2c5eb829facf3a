package dev.longhaul.regions;

import dev.longhaul.text.TimeUnits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** A row of a table, split into fields. */
record TableRow(int line, List<String> fields) {
    /** A bound in place of a value, as in {@code <1 ms}. */
    static final Pattern BOUND = Pattern.compile("[<>~\u2248]\\s*\\d.*");
    /** What stands for a missing value. */
    private static final Set<String> NOTHING = Set.of("", "-", "--", "\u2013", "\u2014", "n/a", "#n/a", "na", "nan",
            "null", "none", ".");

    static boolean isNothing(String field) {
        return NOTHING.contains(field.toLowerCase(Locale.ROOT));
    }

    static String withoutBrackets(String field) {
        return field.replaceAll("[()\\[\\]]", "");
    }

    int width() {
        return fields.size();
    }

    String at(int column) {
        return column < fields.size() ? fields.get(column) : "";
    }

    /** Whether any field after the first is a number. */
    boolean hasNumber() {
        for (int column = 1; column < fields.size(); column++) {
            if (TableNumber.of(fields.get(column)).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Whether it has a name for each of so many columns. */
    boolean isHeader(int widest) {
        return fields.size() >= widest && !hasNumber() && !isBelowHeader()
                && fields.stream().skip(1).noneMatch(TableRow::isNothing);
    }

    /** Whether it is complete and names an RTT column. The next row is then data, even if its RTT is invalid. */
    boolean isHeaderOfPairs() {
        return fields.stream().skip(1).anyMatch(field -> PairColumns.isNamed(ColumnName.of(1, field)))
                && fields.stream().noneMatch(field -> isNothing(field) || BOUND.matcher(field).matches());
    }

    /** Whether it has only units, or nothing at all. */
    boolean isBelowHeader() {
        return isNothing(at(0)) && fields.stream()
                .allMatch(field -> isNothing(field) || field.contains("%") || TimeUnits.has(withoutBrackets(field)))
                || !fields.isEmpty() && fields.stream().allMatch(field -> ColumnName.isUnit(withoutBrackets(field)));
    }

    /** This row with its first column moved to the end. */
    TableRow turned() {
        List<String> turned = new ArrayList<>(fields);
        Collections.rotate(turned, -1);
        return new TableRow(line, turned);
    }
}

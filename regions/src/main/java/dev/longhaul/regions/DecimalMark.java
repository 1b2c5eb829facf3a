package dev.longhaul.regions;

import dev.longhaul.regions.TableNumber.Mark;
import dev.longhaul.text.yaml.ProfileException;
import java.util.List;
import java.util.Optional;

/** Tells from all numbers of a table together which mark stands before their decimals. */
final class DecimalMark {
    private DecimalMark() {
    }

    /**
     * @param lines number of each row's line
     * @throws ProfileException if some have a point and some a comma, or if a comma may be either
     */
    static Mark of(Sheet sheet, List<Integer> lines, List<List<String>> rows) {
        Optional<String> onlyPoint = Optional.empty();
        Optional<String> onlyComma = Optional.empty();
        Optional<String> either = Optional.empty();
        int line = 0;
        for (int row = 0; row < rows.size(); row++) {
            for (String field : rows.get(row)) {
                Optional<TableNumber> number = TableNumber.of(field);
                boolean point = number.isPresent() && number.get().fits(Mark.POINT);
                boolean comma = number.isPresent() && number.get().fits(Mark.COMMA);
                if (point && !comma) {
                    onlyPoint = Optional.of(field);
                } else if (comma && !point) {
                    onlyComma = Optional.of(field);
                } else if (point && number.get().hasComma() && either.isEmpty()) {
                    either = Optional.of(field);
                    line = lines.get(row);
                }
                if (onlyPoint.isPresent() && onlyComma.isPresent()) {
                    throw new ProfileException(sheet.file(), lines.get(row), "'" + onlyPoint.get() + "' and '"
                            + onlyComma.get() + "' use different decimal separators. Use a point in every number.");
                }
            }
        }
        if (either.isPresent() && onlyPoint.isEmpty() && onlyComma.isEmpty() && sheet.separator() != ';') {
            throw new ProfileException(sheet.file(), line, "'" + either.get()
                    + "' is ambiguous: the comma can be a thousands or a decimal separator. Write numbers"
                    + " like 24500 or 24.5.");
        }
        return onlyComma.isPresent() || either.isPresent() && onlyPoint.isEmpty() ? Mark.COMMA : Mark.POINT;
    }
}

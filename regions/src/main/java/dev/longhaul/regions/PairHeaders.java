package dev.longhaul.regions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the pairs in the header of an export that has a column for each pair, such as {@code fra -> ams}. */
final class PairHeaders {
    private static final String ARROW = "<?[-=]{1,3}>|[\u2192\u2194]";
    private static final Pattern ARROWS = Pattern.compile(ARROW);
    private static final Pattern ENDS = Pattern.compile("([^\\s<>]+?) ?(?:" + ARROW + ") ?([^\\s<>]+)");

    private PairHeaders() {
    }

    /** The pair in a field such as {@code fra -> ams}. */
    static Optional<RegionPair> pair(String field) {
        List<String> ends = List.of(ARROWS.split(field));
        return ends.size() == 2
                ? Optional.of(new RegionPair(ends.get(0).strip(), ends.get(1).strip()))
                : Optional.empty();
    }

    /** The columns of each pair. A column's name is the rest of its header, such as {@code loss %} or {@code ms}. */
    static Map<RegionPair, List<ColumnName>> of(MatrixFile file, List<ColumnName> columns) {
        Pattern known = Pattern.compile(file.knownNames().stream()
                .sorted(Comparator.comparing(String::length).reversed())
                .map(Pattern::quote).collect(Collectors.joining("|", "(?iu)(?<![\\p{L}\\d])(?:", ")(?![\\p{L}\\d])")));
        Map<RegionPair, List<ColumnName>> pairs = new LinkedHashMap<>();
        for (ColumnName column : columns) {
            Matcher sites = known.matcher(column.text());
            List<String> ends = new ArrayList<>(sites.results().map(found -> found.group()).toList());
            String rest = sites.replaceAll(" ");
            Matcher arrow = ENDS.matcher(column.text());
            // "fra-2 -> ams" names another host than fra, so an arrow's ends win unless a site's name has a space.
            if (ends.stream().noneMatch(end -> end.contains(" ")) && arrow.find()) {
                ends = List.of(arrow.group(1), arrow.group(2).replaceFirst("[:,]$", ""));
                rest = arrow.replaceFirst(" ");
            } else if (ends.size() == 1 && file.option("from").isPresent()) {
                ends.add(0, file.option("from").get());
            }
            if (ends.size() == 2) {
                String name = rest.replaceAll(ARROW + "|\\bto\\b", " ").replaceAll("^[\\s_:,-]+|[\\s_-]+$", "");
                ColumnName value = ColumnName.of(column.column(), name);
                pairs.computeIfAbsent(new RegionPair(file.site(ends.get(0)), file.site(ends.get(1))),
                        key -> new ArrayList<>())
                        .add(value.isOther() || value.speaksOfTime()
                                ? value
                                : ColumnName.of(column.column(), ("rtt " + name).strip()));
            }
        }
        return pairs;
    }
}

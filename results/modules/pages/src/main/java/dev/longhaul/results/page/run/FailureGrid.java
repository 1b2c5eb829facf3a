package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.run.FailedPart;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.verdict.JudgedOutage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Each candidate's worst outage after each failure, and the sites that it hit. */
final class FailureGrid {
    static final String ID = "failures";
    /** A printed page has room for this many columns. */
    private static final int MOST_CANDIDATES = 6;
    private static final List<Map.Entry<String, String>> MARKS = List.of(
            Map.entry("| ✕ ", "✕ A single point of failure."), Map.entry("| ! ", "! Missed the RTO."),
            Map.entry("| ? ", "? May have missed the RTO."),
            Map.entry(" over ", "Over: still down when the trial ended."),
            Map.entry("| – ", "– The candidate has no such part."));

    private final List<Product> products;
    private final List<Failures> failures;

    private FailureGrid(Facts facts, List<Product> products) {
        this.products = products;
        failures = products.stream().map(one -> new Failures(facts, one.cell())).toList();
    }

    /** Adds the grid and the chart of all trials, unless no trial had a single fault. */
    static void write(Section section, Facts facts, List<Product> products) {
        if (!SummaryTable.showsOutages(facts) || ScenarioFigures.onlySchedules(facts.analysis.figures())) {
            return;
        }
        section.text(
                "Each cell has the worst outage after a kill or a partition, and the clients that could not work. "
                        + "Clients in a failed or isolated site wait until it returns; that is not counted.");
        for (int from = 0; from < products.size(); from += MOST_CANDIDATES) {
            List<Product> some = products.subList(from, Math.min(products.size(), from + MOST_CANDIDATES));
            section.grid(new FailureGrid(facts, some).grid());
        }
        String cells = section.plain();
        section.note(MARKS.stream().filter(mark -> cells.contains(mark.getKey())).map(Map.Entry::getValue)
                .collect(Collectors.joining(" ")));
    }

    private Grid grid() {
        Grid grid = new Grid(Grid.line(Value.of("What fails"), products, one -> Value.of(one.name()))).compact()
                .styled("even failures");
        Stream<FailedPart> hit = failures.stream()
                .flatMap(one -> one.outages().stream().flatMap(outage -> one.parts(outage).stream()));
        List<FailedPart> rows = Stream.concat(failures.stream().flatMap(one -> one.parts().stream()), hit).distinct()
                .sorted(Comparator.comparing(FailedPart::kind)).toList();
        rows.forEach(part -> grid.row(Grid.line(label(part), failures, one -> cell(one, part))));
        if (failures.stream().anyMatch(one -> !others(one).isEmpty())) {
            grid.row(Grid.line(Value.of("Other"), failures, one -> one.worst(others(one))
                    .map(worst -> cell(one, worst).note(one.name(worst))).orElse(Value.missing("–"))));
        }
        return grid;
    }

    private static Value label(FailedPart part) {
        String label = Failures.label(part);
        return part.kind() == FailedPart.Kind.ROLE
                ? Value.of(label).note("one process")
                : Value.of(Words.sentence(label));
    }

    private static List<JudgedOutage> others(Failures failures) {
        return failures.outages().stream().filter(outage -> failures.parts(outage).isEmpty()).toList();
    }

    private static Value cell(Failures failures, FailedPart part) {
        List<JudgedOutage> outages = failures.outages().stream()
                .filter(outage -> failures.parts(outage).contains(part)).toList();
        return failures.worst(outages).map(worst -> cell(failures, worst))
                .orElseGet(() -> Value.missing(failures.parts().contains(part) ? "Not tested" : "–"));
    }

    private static Value cell(Failures failures, JudgedOutage worst) {
        String note = Stream.of(failures.affected(worst), failures.qualifier(worst)).filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
        return Value.of(failures.time(worst)).status(failures.status(worst)).note(note);
    }
}

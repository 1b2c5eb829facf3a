package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.run.FailedPart;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.verdict.JudgedOutage;
import dev.longhaul.results.verdict.Status;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Each candidate's worst outage after each failure, and the sites that it hit. */
final class FailureGrid {
    static final String ID = "failures";
    /** A printed page has room for this many columns. */
    private static final int MOST_CANDIDATES = 6;

    /** The marks that a cell can have. */
    private enum Mark {
        SINGLE_POINT("✕ A single point of failure."),
        MISSED("! Missed the RTO."),
        UNDECIDED("? May have missed the RTO."),
        OVER("Over: still down when the trial ended."),
        NO_PART("– The candidate has no such part.");

        private final String legend;

        Mark(String legend) {
            this.legend = legend;
        }
    }

    private final Facts facts;
    private final Set<Mark> marks = EnumSet.noneOf(Mark.class);

    private FailureGrid(Facts facts) {
        this.facts = facts;
    }

    /** Adds the grid and the chart of all trials, unless no trial had a single fault. */
    static void write(Section section, Facts facts, List<Product> products) {
        if (!SummaryTable.showsOutages(facts) || ScenarioFigures.onlySchedules(facts.analysis.figures())) {
            return;
        }
        section.text(
                "Each cell has the worst outage after a kill or a partition, and the clients that could not work. "
                        + "The loss of a site is worst if the leader is there. "
                        + "Clients in a failed or isolated site wait until it returns; that is not counted.");
        FailureGrid grids = new FailureGrid(facts);
        for (int from = 0; from < products.size(); from += MOST_CANDIDATES) {
            section.grid(grids.grid(products.subList(from, Math.min(products.size(), from + MOST_CANDIDATES))));
        }
        section.note(grids.marks.stream().map(mark -> mark.legend).collect(Collectors.joining(" ")));
    }

    private Grid grid(List<Product> products) {
        List<Failures> failures = products.stream().map(one -> new Failures(facts, one.cell())).toList();
        Grid grid = new Grid(Grid.line(Value.of("What fails"), products, one -> Value.of(one.name()))).compact()
                .styled("even failures");
        Stream<FailedPart> hit = failures.stream()
                .flatMap(one -> one.outages().stream().flatMap(outage -> one.parts(outage).stream()));
        List<FailedPart> rows = Stream.concat(failures.stream().flatMap(one -> one.parts().stream()), hit).distinct()
                .sorted(Comparator.comparing(FailedPart::kind)).toList();
        rows.forEach(part -> grid.row(Grid.line(label(part), failures, one -> cell(one, part))));
        if (failures.stream().anyMatch(one -> !others(one).isEmpty())) {
            grid.row(Grid.line(Value.of("Other"), failures, one -> one.worst(others(one))
                    .map(worst -> cell(one, worst).note(one.name(worst))).orElseGet(this::noPart)));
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

    private Value cell(Failures failures, FailedPart part) {
        List<JudgedOutage> outages = failures.outages().stream()
                .filter(outage -> failures.parts(outage).contains(part)).toList();
        return failures.worst(outages).map(worst -> cell(failures, worst))
                .orElseGet(() -> failures.parts().contains(part) ? Value.missing("Not tested") : noPart());
    }

    private Value noPart() {
        marks.add(Mark.NO_PART);
        return Value.missing("–");
    }

    private Value cell(Failures failures, JudgedOutage worst) {
        String note = Stream.of(failures.affected(worst), failures.qualifier(worst)).filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
        Status status = failures.status(worst);
        if (status == Status.FAIL) {
            marks.add(Mark.SINGLE_POINT);
        } else if (status == Status.MISSES_OBJECTIVE) {
            marks.add(Mark.MISSED);
        } else if (status == Status.UNKNOWN) {
            marks.add(Mark.UNDECIDED);
        }
        if (worst.time().censoredCount() > 0) {
            marks.add(Mark.OVER);
        }
        return Value.of(failures.time(worst)).status(status).note(note);
    }
}

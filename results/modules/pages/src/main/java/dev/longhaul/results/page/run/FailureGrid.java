package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.run.FailedPart;
import dev.longhaul.results.figure.run.FailedParts;
import dev.longhaul.results.figure.run.LinkCut;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.LinkText;
import dev.longhaul.results.verdict.JudgedOutage;
import dev.longhaul.results.verdict.Status;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Each candidate's worst outage after each failure, and the sites that it hit. */
final class FailureGrid {
    static final String ID = "failures";
    /** A printed page has room for this many columns. */
    private static final int MOST_CANDIDATES = 6;

    /** Any more links that no candidate's trial cut are named below the grid, and not in rows. */
    private static final int MOST_UNTESTED_LINKS = 6;

    /** The marks that a cell can have. */
    private enum Mark {
        SINGLE_POINT("✕ A single point of failure."),
        MISSED("! Missed the RTO."),
        UNDECIDED("? May have missed the RTO."),
        OVER("Over: still down when the trial ended."),
        PROBES_ONLY(Words.sentence(LinkText.PROBES_ONLY) + ": the workload of a site failed until the heal."),
        DETOUR("While a link is cut, the probes try every site and allow forwarding. The workload does not."),
        NO_PART("– Does not apply: the candidate has no such process, nothing in that site, or no such link.");

        private final String legend;

        Mark(String legend) {
            this.legend = legend;
        }
    }

    private final Facts facts;
    private final Set<Mark> marks = EnumSet.noneOf(Mark.class);
    private final Set<String> linksWithoutRow = new LinkedHashSet<>();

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
                        + "Clients in a failed or isolated site are not counted.");
        FailureGrid grids = new FailureGrid(facts);
        for (int from = 0; from < products.size(); from += MOST_CANDIDATES) {
            section.grid(grids.grid(products.subList(from, Math.min(products.size(), from + MOST_CANDIDATES))));
        }
        section.note(grids.marks.stream().map(mark -> mark.legend).collect(Collectors.joining(" ")));
        if (!grids.linksWithoutRow.isEmpty()) {
            section.note("Links not tested: " + String.join("; ", grids.linksWithoutRow) + ".");
        }
    }

    private Grid grid(List<Product> products) {
        List<Failures> failures = products.stream().map(one -> new Failures(facts, one.cell())).toList();
        Grid grid = new Grid(Grid.line(Value.of("What fails"), products, this::head)).compact()
                .styled("even failures");
        rows(failures).forEach(part -> grid.row(Grid.line(label(part), failures, one -> cell(one, part))));
        if (failures.stream().anyMatch(one -> !others(one).isEmpty())) {
            grid.row(Grid.line(Value.of("Other"), failures, one -> one.worst(others(one))
                    .map(worst -> cell(one, worst).note(one.name(worst))).orElse(Value.missing("None recorded"))));
        }
        return grid;
    }

    private Value head(Product product) {
        return Value.of(product.name())
                .note(CandidateColumns.lowerLoad(facts, product).map(at -> "faults ran " + at).orElse(""));
    }

    private List<FailedPart> rows(List<Failures> failures) {
        List<FailedPart> hit = failures.stream()
                .flatMap(one -> one.outages().stream().flatMap(outage -> one.parts(outage).stream())).toList();
        List<FailedPart> rows = Stream.concat(failures.stream().flatMap(one -> one.parts().stream()), hit.stream())
                .distinct().sorted(Comparator.comparing(FailedPart::kind)).toList();
        List<FailedPart> uncut = rows.stream()
                .filter(part -> part.kind() == FailedPart.Kind.LINK && !hit.contains(part)).toList();
        if (uncut.size() <= MOST_UNTESTED_LINKS) {
            return rows;
        }
        uncut.forEach(link -> linksWithoutRow.add(link.name()));
        return rows.stream().filter(part -> !linksWithoutRow.contains(part.name()) || hit.contains(part)).toList();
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
        Optional<JudgedOutage> worst = failures.worst(outages);
        if (worst.isEmpty()) {
            return gap(failures.gap(part));
        }
        Value cell = cell(failures, worst.get());
        return failures.longerThanUndecided(worst.get(), outages)
                .map(longer -> cell.note("another trial: " + failures.time(longer))).orElse(cell);
    }

    private Value gap(FailedParts.Gap gap) {
        if (gap == FailedParts.Gap.NO_SUCH_PART) {
            marks.add(Mark.NO_PART);
        }
        return Value.missing(switch (gap) {
            case NOT_TESTED -> "Not tested";
            case NO_SUCH_PART -> "–";
            case ISOLATES_SITE -> "Isolates a site";
            case NO_KNOWN_LEADER -> "No known leader";
        });
    }

    private void mark(LinkCut cut) {
        if (cut.detours().stream().anyMatch(LinkCut.Detour::probesOnly)) {
            marks.add(Mark.PROBES_ONLY);
        }
        if (cut.triesEveryNode()) {
            marks.add(Mark.DETOUR);
        }
    }

    private Value cell(Failures failures, JudgedOutage worst) {
        Optional<LinkCut> cut = failures.cut(worst);
        cut.ifPresent(this::mark);
        String note = Stream.of(failures.affected(worst), cut.map(LinkText::clients).orElse(""),
                failures.qualifier(worst)).filter(part -> !part.isEmpty()).collect(Collectors.joining("; "));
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

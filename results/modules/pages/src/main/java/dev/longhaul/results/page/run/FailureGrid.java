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
import java.util.Collections;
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
        DCS("DCS: the service that elects the database’s primary."),
        NO_PART("– The candidate has no such part.");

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
        section.text("Worst outage after a kill or partition. Clients in a failed or isolated site are not counted.");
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
        for (FailedPart part : rows(failures)) {
            if (part.kind() != FailedPart.Kind.ROLE) {
                Value label = Value.of(Words.sentence(Failures.label(part)));
                grid.row(Grid.line(label, failures, one -> cell(one, List.of(part))));
            }
        }
        addRoles(grid, failures);
        if (failures.stream().anyMatch(one -> !others(one).isEmpty())) {
            grid.row(Grid.line(Value.of("Other"), failures, one -> one.worst(others(one))
                    .map(worst -> cell(one, worst).note(one.name(worst))).orElse(Value.missing("None recorded"))));
        }
        return grid;
    }

    private Value head(Product product) {
        return Value.of(product.name())
                .note(CandidateColumns.loadOfFaults(facts, product));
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

    /** Where all candidates have only nodes with a leader, the rows of the leader and a follower say everything. */
    private void addRoles(Grid grid, List<Failures> failures) {
        List<FailedPart> processes = failures.stream().flatMap(one -> one.processes().stream()).toList();
        if (processes.isEmpty()) {
            return;
        }
        Set<String> roles = new LinkedHashSet<>(Stream.of(ProcessRole.values()).map(role -> role.label).toList());
        failures.forEach(one -> roles.addAll(one.byRole().keySet()));
        for (String role : roles) {
            List<FailedPart> members = failures.stream().flatMap(one -> one.partsOf(role).stream()).toList();
            if (!members.isEmpty()) {
                if (role.equals(ProcessRole.DCS.label)) {
                    marks.add(Mark.DCS);
                }
                grid.row(Grid.line(Value.of(role).note(names(role, members)), failures,
                        one -> cell(one, one.partsOf(role))));
            }
        }
    }

    private static String names(String role, List<FailedPart> members) {
        if (role.equals(ProcessRole.SERVER.label)) {
            return "";
        }
        return members.stream().map(part -> ProcessRole.stem(part.name())).distinct()
                .filter(name -> !name.equalsIgnoreCase(role)).collect(Collectors.joining(", "));
    }

    private static List<JudgedOutage> others(Failures failures) {
        return failures.outages().stream().filter(outage -> failures.parts(outage).isEmpty()).toList();
    }

    private Value cell(Failures failures, List<FailedPart> parts) {
        List<JudgedOutage> outages = failures.outages().stream()
                .filter(outage -> !Collections.disjoint(failures.parts(outage), parts)).toList();
        Optional<JudgedOutage> worst = failures.worst(outages);
        if (worst.isEmpty()) {
            return gap(parts.isEmpty() ? FailedParts.Gap.NO_SUCH_PART : failures.gap(parts.getFirst()));
        }
        Value cell = cell(failures, worst.get());
        // The processes of a role need not be alike, and only one of them may be the weak point.
        if (parts.size() > 1 && failures.status(worst.get()) != null) {
            failures.parts(worst.get()).stream().filter(parts::contains).forEach(part -> cell.note(part.name()));
        }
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

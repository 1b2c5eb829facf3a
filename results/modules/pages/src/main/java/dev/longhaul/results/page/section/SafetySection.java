package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.RunTotals;
import dev.longhaul.results.figure.ViolationGroup;
import dev.longhaul.results.figure.election.DualLeader;
import dev.longhaul.results.figure.run.CellClients;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.Example;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ContradictionPicture;
import dev.longhaul.results.page.text.VerdictFiles;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.IllegalHistory;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of each safety check, and the violations.
 *
 * @param service whether the run is one test of a user's service, which has no configurations, trials or terms
 */
record SafetySection(Configurations run, boolean service) {
    private static final int MOST_VIOLATIONS = 8;
    private static final int MOST_OPERATIONS = 4;

    void write(Section section) {
        Analysis analysis = run.facts().analysis;
        Safety safety = analysis.safety();
        if (analysis.figures().clients().isEmpty() && safety.violations().isEmpty()) {
            return;
        }
        safety.illegal().stream().findFirst().ifPresent(history -> contradiction(section, history));
        violations(section, ViolationGroup.of(safety.violations()));
        violations(section, ViolationGroup.of(safety.allowed()));
        Grid grid = new Grid(List.of(Value.of("Check"), Value.of("Result"))).compact();
        checks(safety).forEach(check -> grid.row(List.of(Value.of(name(check)), result(check))));
        section.grid(grid).text(grid.isEmpty() ? "The run recorded nothing that Longhaul could check." : "");
        Sample stale = new RunTotals(analysis.figures()).staleLocalReads();
        if (!stale.isEmpty()) {
            section.text(Words.count(stale.n(), "local read was", "local reads were") + " stale, by up to "
                    + Words.longest(stale) + ". A stale local read is not a safety violation, because local reads do "
                    + "not guarantee freshness.");
        }
        examples(section.details("examples", "The operations behind the worst findings"));
        if (!service && analysis.figures().clients().size() > 1) {
            section.details("client-checks", "Safety checks by configuration").table("Safety checks", table());
        }
        section.details("stale-reads", "Stale reads by client region").table("Stale reads", staleReads());
    }

    private static void contradiction(Section section, IllegalHistory history) {
        section.chart(ContradictionPicture.of(history.contradiction())).note(Prose.of("The file ")
                .code(VerdictFiles.name(history) + ".txt")
                .text(" lists these operations. " + switch (history.sequential()) {
                    case OK -> "The history does meet the weaker guarantee of sequential consistency.";
                    case ILLEGAL, ALLOWED -> "The history is not sequentially consistent either.";
                    case UNKNOWN -> "The history may or may not meet the weaker guarantee of sequential "
                            + "consistency: that check reached its time or memory limit.";
                }));
    }

    private void violations(Section section, List<ViolationGroup> groups) {
        Map<String, Cell> cells = run.facts().analysis.trials().stream().map(TrialResult::trial)
                .collect(Collectors.toMap(TrialRecord::cluster, TrialRecord::cell, (first, later) -> first));
        // One finding of each kind comes first, so that many lost writes cannot hide a split-brain.
        Set<Violation.Kind> kinds = new HashSet<>();
        Map<Boolean, List<ViolationGroup>> first = groups.stream()
                .collect(Collectors.partitioningBy(group -> kinds.add(group.kind())));
        List<Prose> items = new ArrayList<>();
        Stream.concat(first.get(true).stream(), first.get(false).stream()).limit(MOST_VIOLATIONS).forEach(group -> {
            Violation violation = group.violations().get(0);
            Cell cell = cells.get(violation.cluster());
            items.add(Prose.of(ViolationText.describe(group, true)
                    + (cell == null ? "" : where(cell, violation))));
        });
        section.list(items);
        if (groups.size() > items.size()) {
            section.note(Prose.of("The list omits " + Words.count(groups.size() - items.size(), "finding", "findings")
                    + "; see ").code("verdicts.json").text("."));
        }
    }

    private String where(Cell cell, Violation violation) {
        return service
                ? ""
                : " (" + run.name(cell) + (violation.trial().isEmpty() ? "" : ", trial ")
                        + violation.trial() + ")";
    }

    private static List<CheckResult> checks(Safety safety) {
        return safety.checks().stream().filter(check -> check.examined() > 0 || !check.violations().isEmpty()).toList();
    }

    /** The checks' own names are frozen in the machine-readable files. */
    private static String name(CheckResult check) {
        return switch (check.name()) {
            case "no change takes effect twice" -> "No write is applied twice";
            case "no process reads backwards or misses its own write" -> "Monotonic reads and read-your-writes";
            default -> Words.sentence(check.name());
        };
    }

    private static Value result(CheckResult check) {
        String counts = Numbers.count(RunTotals.decided(check)) + " checked"
                + (check.undecided() == 0 ? "" : ", " + Numbers.count(check.undecided()) + " undecided");
        return (switch (check.answer()) {
            case OK -> Value.of(Status.PASS.label()).status(Status.PASS);
            case ALLOWED -> Value.of(Numbers.count(check.violations().size()) + " allowed by the RPO");
            case ILLEGAL -> Value.of(Words.count(check.violations().size(), "violation", "violations"))
                    .status(Status.UNSAFE);
            case UNKNOWN -> Value.of("Undecided").status(Status.UNKNOWN);
        }).note(counts);
    }

    private Table table() {
        List<CheckResult> columns = checks(run.facts().analysis.safety()).stream().filter(check -> run.facts().analysis
                .figures().clients().stream().anyMatch(clients -> find(clients, check).isPresent())).toList();
        Table table = new Table(Stream.concat(Stream.of("Configuration"), columns.stream().map(SafetySection::name))
                .toArray(String[]::new));
        for (CellClients clients : run.facts().analysis.figures().clients()) {
            table.row(Stream.concat(Stream.of(run.name(clients.cell())),
                    columns.stream().map(column -> find(clients, column).map(SafetySection::mark).orElse("–")))
                    .toArray());
        }
        return table;
    }

    private static Optional<CheckResult> find(CellClients clients, CheckResult wanted) {
        return clients.safety().checks().stream()
                .filter(check -> check.name().equals(wanted.name()) && check.examined() > 0).findFirst();
    }

    private static String mark(CheckResult check) {
        String checked = Numbers.count(RunTotals.decided(check));
        return switch (check.answer()) {
            case OK -> Status.PASS.symbol() + " " + checked + " checked";
            case ALLOWED -> Numbers.count(check.violations().size()) + " of " + checked + " allowed by the RPO";
            case ILLEGAL -> Status.UNSAFE.symbol() + " " + Numbers.count(check.violations().size()) + " of " + checked;
            case UNKNOWN -> Status.UNKNOWN.symbol() + " " + Numbers.count(check.undecided()) + " undecided";
        };
    }

    /** Writes the worst violation of each configuration and check, then the oldest stale local read of the run. */
    private void examples(Section section) {
        record Found(Cell cell, Example example) {}
        List<Found> all = run.facts().analysis.figures().clients().stream()
                .flatMap(clients -> clients.examples().stream().map(example -> new Found(clients.cell(), example)))
                .filter(found -> !found.example().violation().evidence().isEmpty()).toList();
        Stream.concat(all.stream().filter(found -> !found.example().local()).limit(MOST_VIOLATIONS),
                all.stream().filter(found -> found.example().local())
                        .max(Comparator.comparingLong(found -> found.example().violation().age())).stream())
                .forEach(found -> example(section, found.cell(), found.example()));
    }

    private void example(Section section, Cell cell, Example example) {
        Violation violation = example.violation();
        String title = ViolationText.name(violation.kind()) + where(cell, violation);
        Table table = new Table("Time", "Client region", "Operation", "Key", "Value", "Answered by", "Took");
        violation.evidence().stream().skip(Math.max(0, violation.evidence().size() - MOST_OPERATIONS)).forEach(op -> {
            boolean answered = op.outcome() != Operation.Outcome.UNKNOWN;
            table.row(Table.Cell.of(ViolationText.seconds(op.invoked()) + " s", op.invoked()), op.client(),
                    "stale_get".equals(op.op()) ? "local read" : op.op(), op.key(), ViolationText.quoted(op.value()),
                    !answered || op.node() < 0
                            ? "–"
                            : run.node(cell, op.node()) + (op.term() > 0 && !service ? ", term " + op.term() : ""),
                    answered ? Tables.time(op.end() - op.invoked()) : Table.Cell.of("no response", -1));
        });
        section.heading(title).table(title, table)
                .text(run.facts().header().leaderless(cell) ? "" : leaders(cell, example));
    }

    private String leaders(Cell cell, Example example) {
        Optional<DualLeader.NodeTerm> current = example.leader();
        return "When the operation in the table’s last row started, " + current
                .map(leader -> run.node(cell, leader.node()) + " was leader in term " + leader.term() + ".")
                .orElse("the cluster had no leader.")
                + example.window().stream().flatMap(split -> split.leaders().stream())
                        .filter(other -> current.filter(leader -> leader.node() == other.node()).isEmpty()).findFirst()
                        .map(stale -> " " + Words.sentence(run.node(cell, stale.node()))
                                + " still claimed leadership in term " + stale.term() + ".")
                        .orElse("");
    }

    private Table staleReads() {
        Table table = new Table(service ? "Topology" : "Configuration", "Client region", "Kind of read", "Reads",
                "Stale", "Median age", "Greatest age");
        for (CellClients clients : run.facts().analysis.figures().clients()) {
            clients.staleReads().stream().filter(reads -> !reads.ages().isEmpty())
                    .forEach(reads -> table.row(service ? clients.cell().world() : run.name(clients.cell()),
                            reads.client(), reads.local() ? "local" : "linearizable", Tables.count(reads.reads()),
                            Tables.count(reads.ages().n()), Tables.median(reads.ages()), Tables.longest(reads.ages())));
        }
        return table;
    }
}

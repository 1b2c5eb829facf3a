package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.RoundTrips;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Setting;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FaultText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The configurations of a run: their names, their order, and which of them a section shows without a click.
 *
 * @param opaque whether systems whose elections are hidden are included
 */
record Configurations(Facts facts, boolean opaque) {
    /** A chart or grid with more rows than this shows one configuration for each topology and system. */
    private static final int MOST_ROWS = 12;

    /** Returns all configurations, topology by topology. */
    List<CellResult> all() {
        return facts.worlds().stream().flatMap(topology -> facts.cells(topology).stream()).filter(this::included)
                .toList();
    }

    private boolean included(CellResult configuration) {
        return opaque || !facts.header().has(configuration.cell(), SystemTrait.HIDDEN_ELECTIONS);
    }

    /** Returns the configurations for a chart or a grid: those that have its figure, without the controls. */
    List<CellResult> shown(Predicate<CellResult> measured) {
        List<CellResult> all = facts.worlds().stream().flatMap(topology -> facts.usual(topology).stream())
                .filter(this::included).filter(measured).toList();
        return all.size() <= MOST_ROWS
                ? all
                : facts.worlds().stream().flatMap(topology -> featured(topology, measured).stream()).toList();
    }

    /** Returns one configuration for each system of a topology. */
    List<CellResult> featured(String topology, Predicate<CellResult> measured) {
        return facts.systems().stream().flatMap(system -> preferred(topology).stream()
                .filter(one -> one.cell().system().equals(system)).filter(measured).limit(1)).toList();
    }

    /** Returns the recommended configuration of a topology, then the others from the longest timeout down. */
    List<CellResult> preferred(String topology) {
        List<CellResult> order = new ArrayList<>(facts.usual(topology));
        order.removeIf(one -> !included(one));
        Collections.reverse(order);
        order.sort(Comparator.comparing(one -> !facts.hasBestTimeouts(one.cell())));
        return order;
    }

    /** Returns the topologies from the longest RTT down: latency shows most in the first. */
    List<String> widestFirst() {
        return facts.worlds().stream().sorted(Comparator.comparingLong(
                name -> -facts.world(name).map(RoundTrips::betweenNodes).orElse(Sample.EMPTY).longest())).toList();
    }

    FigureSet figures(CellResult configuration) {
        return facts.figures(configuration.cell());
    }

    int color(CellResult configuration) {
        return facts.color(configuration.cell());
    }

    /** Returns "us-eu-ap, 800-1200 ms" or "us-eu-ap, etcd", without the topology if the run has only one. */
    String name(Cell cell) {
        boolean several = facts.header().topologies().size() > 1 && !facts.header().onAnotherNetwork(cell);
        return (several ? ChoiceNames.topology(cell) + ", " : "") + setting(cell);
    }

    /** Returns the name of a configuration within its topology. */
    String setting(Cell cell) {
        return (facts.products() || cell.timersOnly() || !cell.fillLabel().isEmpty()
                ? new ChoiceNames(facts.header()).of(cell)
                : Setting.of(cell).text())
                + Words.protection(cell);
    }

    /** Returns the head of a grid row. A failed configuration is marked, so that nobody picks it for a good figure. */
    Value label(CellResult configuration) {
        return Value.of(name(configuration.cell())).note(rejection(configuration));
    }

    /** Returns "✕ Fail", "‼ Unsafe" or nothing. */
    String rejection(CellResult configuration) {
        Status status = facts.status(configuration);
        return status.rejects() ? status.text() : "";
    }

    /** Returns "node 1 (eu-west-1)". */
    String node(Cell cell, int node) {
        return facts.world(cell.world()).map(topology -> FaultText.node(node, topology, facts.header().services(cell)))
                .orElse("node " + node);
    }
}

package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.ViolationGroup;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.ViolationText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FaultText;
import dev.longhaul.results.page.text.RestartText;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/** The faults, exits, leader changes, manual steps and violations of a trial or a test, in the order of time. */
final class EventLog {
    private static final int VISIBLE = 12;
    private static final int LISTED = 500;

    private record Entry(long t, String text) {}

    private final RunHeader.WorldRecord topology;
    private final List<String> services;
    private final List<RunEvent> events;
    private final List<Entry> entries = new ArrayList<>();

    /**
     * @param included tests a record's cluster and time
     * @param scheduleEnd when the schedule ended and its remaining faults were healed; 0 if that did not happen
     */
    EventLog(Facts facts, RunHeader.WorldRecord topology, BiPredicate<String, Long> included, long scheduleEnd) {
        this.topology = topology;
        services = facts.analysis.cells().stream().map(CellResult::cell)
                .filter(cell -> cell.world().equals(topology.name()))
                .map(facts.header()::services).filter(names -> !names.isEmpty()).findFirst().orElse(List.of());
        Run run = facts.analysis.run();
        List<FaultRecord> faults = run.faults().stream()
                .filter(fault -> included.test(fault.cluster(), fault.inEffect())).toList();
        faults.forEach(fault -> add(fault, scheduleEnd));
        if (faults.stream().anyMatch(fault -> fault.activeAt(scheduleEnd))) {
            entries.add(new Entry(scheduleEnd, "The schedule ends, and Longhaul heals the remaining faults"));
        }
        run.steps().stream().filter(step -> step.needed() && included.test(step.cluster(), step.t()))
                .forEach(step -> entries.add(new Entry(step.t(), "Manual step: " + step.step())));
        events = run.events().stream().filter(event -> included.test(event.cluster(), event.t())).toList();
        addLeaders();
        ViolationGroup.of(facts.analysis.safety().violations()).stream()
                .filter(group -> included.test(group.violations().get(0).cluster(), group.exposedAt()))
                .forEach(group -> entries.add(
                        new Entry(group.exposedAt(), ViolationText.describe(group, false))));
    }

    private void add(FaultRecord fault, long scheduleEnd) {
        // The heal of a Compose service shows only that its container has started.
        boolean restart = !services.isEmpty() && fault.nature().leader() == FaultNature.Leader.ENDS;
        String healing = FaultText.duration(fault)
                .map(length -> (restart ? "; container restarted after " : "; healed after ") + length).orElse("");
        entries.add(new Entry(fault.inEffect(),
                FaultText.of(fault, topology, services)
                        + (fault.activeAt(scheduleEnd) ? "; lasts to the end" : healing)));
    }

    private void addLeaders() {
        Set<Integer> leaders = new HashSet<>();
        for (RunEvent event : events) {
            if (event instanceof RunEvent.RoleChanged change && change.role() == Role.Leader) {
                leaders.add(change.node());
                entries.add(new Entry(change.t(), Words.sentence(node(change.node())) + " becomes leader"
                        + (change.term() > 0 && services.isEmpty() ? " in term " + change.term() : "")));
            } else if (event instanceof RunEvent.RoleChanged change && leaders.remove(change.node())) {
                entries.add(new Entry(change.t(), Words.sentence(node(change.node())) + " steps down"));
            } else if (event instanceof RunEvent.Down || event instanceof RunEvent.Exited) {
                leaders.remove(event.node());
            } else if (event instanceof RunEvent.Note note && note.kind() == RunEvent.Note.Kind.CHANGE) {
                entries.add(new Entry(note.t(), note.text()));
            }
        }
    }

    private String node(int node) {
        return FaultText.node(node, topology, services);
    }

    /** Adds the first events and collapses the rest. The column {@code clock} counts from {@code origin}. */
    void addTo(Section section, String clock, long origin) {
        RestartText.of(events, topology, services, origin)
                .forEach(line -> entries.add(new Entry(line.t(), line.text())));
        entries.sort(Comparator.comparingLong(Entry::t));
        if (entries.isEmpty()) {
            return;
        }
        int visible = Math.min(entries.size(), VISIBLE);
        section.heading("What happened").table("Events", table(clock, 0, visible, origin));
        section.details("Later events", table(clock, visible, Math.min(entries.size(), LISTED), origin));
        if (entries.size() > LISTED) {
            section.note("The tables list the first " + LISTED + " of " + Numbers.count(entries.size())
                    + " events. The files events.ndjson and faults.ndjson have the rest.");
        }
    }

    private Table table(String clock, int from, int to, long origin) {
        Table table = new Table(clock, "Event");
        entries.subList(from, to).forEach(
                entry -> table.row(Table.Cell.of(ViolationText.seconds(entry.t() - origin), entry.t()), entry.text()));
        return table;
    }
}

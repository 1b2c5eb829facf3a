package dev.longhaul.results.report.run;

import dev.longhaul.results.chart.Table;
import dev.longhaul.results.record.FailedTest;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Figures;
import dev.longhaul.results.report.page.Html;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.section.ExampleWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apiguardian.api.API;

/** Of a test that failed: what it was told, and when who led, what was broken and what went wrong. */
@API(status = API.Status.INTERNAL)
public final class FailedTestSection {
    public static final String ID = "test";
    private static final int MOST = 500;
    private static final int VIOLATIONS = 20;

    /** Something that happened, at a time since the run's origin. */
    private record Happened(long t, String what) {}

    private FailedTestSection() {
    }

    public static String title(FailedTest test) {
        return test.test() + " failed";
    }

    public static void write(Html html, FailedTest test, Facts facts) {
        html.open("section", "id", ID).add("h2", "The test");
        html.add("pre", test.failure(), "class", "alert");
        List<Happened> all = happened(facts);
        Table table = table(all);
        if (!table.rows().isEmpty()) {
            Figures.table(html, "Faults and leaders of the test", table);
        }
        if (all.size() > MOST) {
            html.add("p", "The first " + MOST + " of " + all.size() + "; events.ndjson has all.", "class", "note");
        }
        html.close("section");
    }

    public static Table table(Facts facts) {
        return table(happened(facts));
    }

    private static Table table(List<Happened> all) {
        Table table = new Table("after, s", "what happened");
        all.stream().limit(MOST).forEach(one -> table
                .row(Table.Cell.of(String.format(Locale.ROOT, "%.3f", one.t() / 1e9), one.t()), one.what()));
        return table;
    }

    private static List<Happened> happened(Facts facts) {
        Run run = facts.analysis.run();
        WorldRecord world = run.header().worlds().get(0);
        List<Happened> all = new ArrayList<>();
        for (FaultRecord fault : run.faults()) {
            String name = fault.kind().replace('_', ' ') + " of "
                    + Words.list(fault.nodes().stream().map(node -> node(world, node)).toList());
            all.add(new Happened(fault.inEffect(), name));
            if (fault.healed() > 0) {
                all.add(new Happened(fault.healed(), name + " is over"));
            }
        }
        facts.analysis.safety().violations().stream().limit(VIOLATIONS)
                .forEach(violation -> all.add(new Happened(violation.t(), ExampleWords.name(violation.kind()))));
        Set<Integer> leaders = new HashSet<>();
        for (RunEvent event : run.events()) {
            if (event instanceof RunEvent.RoleChanged change) {
                if (change.role() == Role.Leader) {
                    leaders.add(change.node());
                    all.add(new Happened(change.t(), node(world, change.node()) + " leads, in term " + change.term()));
                } else if (leaders.remove(change.node())) {
                    all.add(new Happened(change.t(), node(world, change.node()) + " leads no more"));
                }
            } else if (event instanceof RunEvent.Down down) {
                leaders.remove(down.node());
            }
        }
        all.sort(Comparator.comparingLong(Happened::t));
        return all;
    }

    private static String node(WorldRecord world, int node) {
        return "node " + node + " (" + world.nodes().get(node) + ")";
    }
}

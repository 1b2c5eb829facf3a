package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.DistancePoint;
import dev.longhaul.results.page.chart.DistanceChart.Mark;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.section.DistanceCharts.Candidate;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.verdict.Applicability;
import dev.longhaul.results.verdict.DistanceCurve;
import java.util.Comparator;
import java.util.List;

/** What distance costs: election frequency, time to leader, split-brain and write latency against the RTT. */
public final class DistanceSection {

    /** The id of the section on every page. */
    public static final String ID = "distance";
    public static final String TITLE = "What distance costs";

    private DistanceSection() {
    }

    /** Writes the charts, or their sentences, without a heading and in few enough words for one printed page. */
    public static void write(Section section, Facts facts) {
        write(section, facts, true);
    }

    /** Writes the same with each chart's data, which is also kept as a file. */
    public static void writeWithData(Section section, Facts facts) {
        write(section, facts, false);
    }

    /** Returns one sentence on the RTT at which each candidate breaks; empty if no other distance was measured. */
    public static String summary(Facts facts) {
        return new DistanceText(candidates(facts)).summary();
    }

    private static void write(Section section, Facts facts, boolean brief) {
        List<Candidate> candidates = candidates(facts);
        if (candidates.isEmpty()) {
            section.text("This run did not measure other distances.");
            return;
        }
        DistanceCurve first = candidates.getFirst().curve();
        boolean several = facts.header().topologies().size() > 1;
        String own = several ? facts.world(first.cell().world()).orElseThrow().topology() : "today";
        DistanceText text = new DistanceText(candidates);
        if (brief && text.hasSeveral()) {
            section.grid(text.table());
        } else {
            section.text(text.summary());
        }
        section.note(legend(facts, candidates, several ? own : "your topology", several));
        new DistanceCharts(candidates, List.of(new Mark(first.ownRtt() / 1e6, own))).write(section, ID, brief);
    }

    private static String legend(Facts facts, List<Candidate> candidates, String topology, boolean several) {
        boolean lines = candidates.stream().anyMatch(one -> !one.curve().points(true).isEmpty());
        boolean byClients = candidates.stream().flatMap(one -> one.curve().points(false).stream())
                .anyMatch(DistancePoint::hidesLeader);
        boolean measured = candidates.stream().anyMatch(one -> one.curve().isMeasured());
        boolean products = candidates.stream().anyMatch(one -> !one.curve().cell().yardstick());
        String linesAre = products ? ", lines simulate only the timers" : ", lines are simulated";
        String dots = facts.header().backendDescription().simulated() ? "simulated trials" : "trials";
        return "All RTTs of " + topology + " change in proportion. Dots are " + dots
                + (several ? ", each at its topology’s longest RTT" : "") + (lines ? linesAre : "")
                + ", and ✕ marks a break."
                + (measured ? " To hold at another RTT is to miss no objective in brief writes and a partition." : "")
                + (byClients ? " Without a visible leader, write downtime stands for time to leader." : "");
    }

    private static List<Candidate> candidates(Facts facts) {
        Configurations names = new Configurations(facts, true);
        Applicability plan = new Applicability(facts.header());
        return facts.distances().stream()
                .map(curve -> new Candidate(names.setting(curve.cell()), facts.color(curve.cell()),
                        plan.isAddedControl(curve.cell()), curve))
                .sorted(Comparator.comparingInt(Candidate::color)).toList();
    }
}

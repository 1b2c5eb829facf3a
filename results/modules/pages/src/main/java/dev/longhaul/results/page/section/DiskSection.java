package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.DiskFigures;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FaultText;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SystemTrait;
import java.util.List;
import java.util.OptionalLong;

/** Answers whether a leader with a bad disk gives up leadership, or holds up the cluster. */
public final class DiskSection {
    /** A chaos run can have thousands of disk faults. */
    private static final int ANSWERS = 12;
    private static final int ROWS = 200;

    private final Facts facts;
    private final List<DiskFigures> faults;

    public DiskSection(Facts facts) {
        this.facts = facts;
        faults = DiskFigures.of(facts.analysis.figures());
    }

    /** Returns a sentence for each of the first disk faults that hit only the leader of a working cluster. */
    public List<String> answers() {
        return faults.stream().filter(one -> one.hitsLeader() && one.fault().nodes().size() == 1)
                .filter(one -> !one.overlapped() && !one.downBefore()).limit(ANSWERS)
                .map(one -> Words.sentence(FaultText.name(one.fault())) + " for " + Numbers.duration(one.length())
                        + configuration(one) + ": the leader " + reaction(one) + ". " + clients(one))
                .toList();
    }

    /** Adds the answers to a report's first screen. */
    public void summarize(Section top) {
        List<Prose> answers = answers().stream().map(Prose::of).toList();
        if (!answers.isEmpty()) {
            top.heading("Does a leader with a bad disk give up leadership?").list(answers);
        }
    }

    void write(Section section) {
        if (!ScenarioFigures.onlySchedules(facts.analysis.figures())) {
            summarize(section);
        }
        Table table = new Table("Trial", "Fault", "Reaction", "Longest write downtime", "Median write latency before",
                "During");
        Table evidence = new Table("Trial", "Fault", "Evidence");
        for (DiskFigures one : faults.subList(0, Math.min(ROWS, faults.size()))) {
            Cell cell = one.trial().cell();
            String trial = one.trial().trial() + configuration(one);
            String fault = FaultText.of(one.fault(), facts.world(cell.world()).orElseThrow(),
                    facts.header().services(cell)) + ", for " + Numbers.duration(one.length());
            table.row(trial, fault, outcome(one), one.downtime().isEmpty() ? "–" : ProbeText.downtime(one.downtime()),
                    latency(one.before()), latency(one.during()));
            evidence.row(trial, fault, one.fault().proof());
        }
        section.table("Disk faults", table).details("Evidence that the faults took effect", evidence);
        section.note(faults.isEmpty()
                ? ""
                : "Downtime here can count from the fault’s start, and so slightly exceed that of the whole schedule.");
        section.note(faults.size() > ROWS ? "The tables list the first " + ROWS + " disk faults." : "");
    }

    private String configuration(DiskFigures one) {
        return facts.analysis.cells().size() > 1 ? " (" + facts.label(one.trial().cell()) + ")" : "";
    }

    private String outcome(DiskFigures one) {
        String other = (one.leader().isEmpty() ? "No leader was known. The node " : "A follower, which ")
                + (one.exit().isPresent() ? "exited" + after(one.exit()) : "kept running");
        return (one.hitsLeader() ? "The leader " + reaction(one) : other) + "."
                + (one.overlapped() ? " Another fault was active too." : "")
                + (one.downBefore() ? " Writes were failing before the fault." : "");
    }

    private String reaction(DiskFigures one) {
        if (one.stepDown().isEmpty() && one.successor().isEmpty()) {
            // A poll that gets no response cannot show that a leader has stepped down.
            return (facts.header().has(one.trial().cell(), SystemTrait.HIDDEN_ELECTIONS)
                    ? "was not replaced"
                    : "kept its role") + (allDown(one) ? " and held up the cluster" : "");
        }
        if (one.stepDown().orElse(Long.MAX_VALUE) > one.successor().orElse(Long.MAX_VALUE)) {
            return "was replaced" + after(one.successor());
        }
        return (one.stepDown().equals(one.exit()) ? "exited" : "stepped down") + after(one.stepDown())
                + (one.successor().isPresent()
                        ? ", and was replaced" + after(one.successor())
                        : ", but no other node took over");
    }

    private static boolean allDown(DiskFigures one) {
        return one.regions() > 0 && one.regionsDown().size() == one.regions();
    }

    private static String clients(DiskFigures one) {
        if (one.downtime().isEmpty()) {
            return "Write downtime was not measured.";
        }
        if (!one.regionsDown().isEmpty()) {
            return "Writes " + (allDown(one) ? "in all regions" : "in " + Words.list(one.regionsDown()))
                    + " were still failing when the fault ended.";
        }
        return (one.downtime().longest() == 0
                ? "No outage"
                : "Longest write downtime " + ProbeText.downtime(one.downtime()))
                + (one.before().isEmpty() || one.during().isEmpty() || one.successor().isPresent()
                        ? "."
                        : "; median write latency " + latency(one.during()) + ", against " + latency(one.before())
                                + " before.");
    }

    private static String after(OptionalLong time) {
        return " after " + Numbers.duration(time.orElseThrow());
    }

    private static String latency(Sample sample) {
        return sample.isEmpty() ? "–" : Words.middle(sample) + " (n = " + Numbers.count(sample.n()) + ")";
    }
}

package dev.longhaul.results.report.page;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.MachineLoad;
import dev.longhaul.results.measure.Verdict;
import java.util.Optional;
import org.apiguardian.api.API;

/** What is to be said of a machine that was busy with something else: its doings are no setting's fault. */
@API(status = API.Status.INTERNAL)
public final class Busy {
    private Busy() {
    }

    /** In place of an advice by real trials; empty where the machine was idle enough for one. */
    public static Optional<String> title(Facts facts) {
        return facts.analysis.machine().busy() && facts.analysis.cells().stream().noneMatch(Busy::judged)
                ? Optional.of("No setting could be measured, for this machine was busy: run it again when it is idle")
                : Optional.empty();
    }

    /** By its real trials. */
    private static boolean judged(CellResult cell) {
        return cell.verdict().kind() != Verdict.Kind.NOT_ENOUGH_DATA && !cell.verdict().simulated();
    }

    /** How that shows, and what to do. */
    public static Optional<Prose> seen(Facts facts) {
        MachineLoad machine = facts.analysis.machine();
        return !machine.busy()
                ? Optional.empty()
                : Optional.of(Prose.of("This machine was busy with something else: ").add(how(machine))
                        .text(" Figures that this spoils are left out. End other programs and run it again, or run it in "
                                + "virtual time, which no other program disturbs: ")
                        .strong("-Dcluster=simulated").text("."));
    }

    private static Prose how(MachineLoad machine) {
        if (machine.late() == 0) {
            return Prose.of("planned trials were left out for it.");
        }
        return Prose.of("in ").figure(
                Numbers.count(machine.late()) + " of " + Words.count(machine.trials(), "trial", "trials"),
                "calibration")
                .text(" links took longer than they were told to, by up to " + Numbers.duration(machine.worst()) + "."
                        + (machine.leftOut() ? " Others were left out for it." : ""));
    }
}

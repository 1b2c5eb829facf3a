package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.DeadPod;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ServiceText;
import java.util.List;

/** The checks for outages that last until the heal, one for each target and fault. Their names must never change. */
final class TargetChecks {
    private TargetChecks() {
    }

    static List<Check> of(Subject subject) {
        Targets all = subject.assessment().figures().result().targets();
        Targets project = all.covered().roleFaults().isEmpty() ? all : all.byRole();
        return project.targets().stream().flatMap(target -> Targets.KINDS.stream().map(kind -> {
            List<FaultRow> faults = project.of(target, kind).stream().filter(FaultRow::conclusive).toList();
            List<FaultRow> stopped = faults.stream().filter(FaultRow::stoppedWrites).toList();
            Check check = Check.of("single-point-" + target.name() + "-" + Facts.slug(kind.name()), faults.size());
            return Targets.worst(stopped).map(worst -> found(subject, check, worst, stopped.size())).orElse(check);
        })).toList();
    }

    private static Check found(Subject subject, Check check, FaultRow worst, int stopped) {
        boolean partial = worst.partial().isPresent();
        Check explained = check.because(subject.assessment().figures().causes().ofTrial(worst.trial()));
        return explained.found((partial ? "Partial outage: " : "Single point of failure: ") + ServiceText.fault(worst),
                (partial ? "Some writes failed" : "Writes stopped") + " until the heal in " + stopped + " of "
                        + Words.count(check.trials(), "trial", "trials") + ". Worst case: "
                        + ServiceText.worstCase(worst) + ".",
                DeadPod.of(subject.facts(), subject.cell(), worst).map(DeadPod::text).orElse(""));
    }
}

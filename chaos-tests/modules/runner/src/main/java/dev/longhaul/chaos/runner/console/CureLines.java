package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.section.BeforeAfter;
import dev.longhaul.results.page.section.Prescription;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.section.Subject;
import dev.longhaul.results.page.text.CureText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ResumeCommand;
import dev.longhaul.results.page.text.WhyNot;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.verdict.Cure;
import dev.longhaul.results.verdict.CureFinder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The end of a run's output about missed faults: what a retest has shown, and what to change and run next. */
final class CureLines {
    private CureLines() {
    }

    /** Returns the faults that the baseline missed, before and after. */
    static Optional<String> retest(Facts facts, Path directory) {
        try {
            return BeforeAfter.grid(facts, RecordInputs.read(directory))
                    .map(grid -> "Retest of the faults that the baseline missed:" + System.lineSeparator()
                            + grid.terminal());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Returns the cause and the cure of each product that missed a fault, and the command that retests them. */
    static List<String> cures(Facts facts) {
        Run run = facts.analysis.run();
        List<String> lines = new ArrayList<>();
        for (Subject subject : facts.products() ? Subject.of(facts) : List.<Subject>of()) {
            Optional<WhyNot> miss = WhyNot.of(facts, subject.cell());
            if (miss.isEmpty() || EarlierVariant.isFormerCandidate(subject.cell().system())) {
                continue;
            }
            Cure cure = CureFinder.ofAll(run, subject.assessment());
            lines.add(TerminalText.paragraph(subject.name() + ": " + miss.get().fault() + ". Cause: "
                    + miss.get().cause() + ". " + CureText.whole(cure)));
            String study = Prescription.of(subject, cure).study();
            if (!study.isEmpty()) {
                lines.add("Replace its entry in the study with:");
                lines.addAll(study.lines().toList());
            }
        }
        if (!lines.isEmpty()) {
            // A wrapped command could not be pasted.
            ResumeCommand.retesting(run).ifPresent(command -> lines.addAll(
                    List.of("After the change, this runs the missed faults first:", "  " + command)));
        }
        return lines;
    }
}

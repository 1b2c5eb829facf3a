package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.cause.OutageCause;
import dev.longhaul.results.page.text.CureText;
import dev.longhaul.results.page.text.ResumeCommand;
import dev.longhaul.results.page.text.StudyLines;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.cure.StudyEntry;
import dev.longhaul.results.verdict.Cure;
import dev.longhaul.results.verdict.CureFinder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cure of a finding, as findings.json has it.
 *
 * @param causes those that it addresses; none if no cure is known
 * @param sites by process; that of the nodes is {@code nodes}
 * @param study the lines that replace the candidate's entry, with the cures of all its findings; may be empty
 * @param retest the command to run after the change; may be empty
 */
public record Prescription(List<OutageCause> causes, Map<String, String> settings, Map<String, List<String>> sites,
        String price, String study, String retest) {

    public static Prescription of(Subject subject, Cure cure) {
        Run run = subject.facts().analysis.run();
        Map<String, String> settings = new LinkedHashMap<>();
        cure.only(Cure.Settings.class).forEach(change -> settings.putAll(change.cure().settings()));
        Map<String, List<String>> sites = new LinkedHashMap<>();
        cure.only(Cure.Sites.class)
                .forEach(change -> sites.put(change.process().isEmpty() ? "nodes" : change.process(), change.sites()));

        Optional<StudyEntry> entry = run.header().cures(subject.cell()).entry();
        boolean canBePasted = entry.isPresent() && !(settings.isEmpty() && sites.isEmpty());
        String study = canBePasted
                ? StudyLines.of(entry.get(), cure.and(CureFinder.ofAll(run, subject.assessment())))
                : "";
        return new Prescription(cure.changes().stream().map(change -> change.phase().cause()).distinct().toList(),
                settings, sites, CureText.price(cure), study, ResumeCommand.retestingForPage(run).orElse(""));
    }
}

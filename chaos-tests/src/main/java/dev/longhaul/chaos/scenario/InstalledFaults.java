package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.system.InstallationFile;
import dev.longhaul.chaos.system.InstalledSystem;
import dev.longhaul.results.record.TrialKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What {@code -Dfaults} takes where a system already runs: what its file says how to bring about. */
final class InstalledFaults {
    private InstalledFaults() {
    }

    /**
     * The trials that are possible.
     *
     * @param chosen words of {@code -Dfaults}; empty: all that the file has
     * @throws BadChoice for a word that stands for no fault of the file
     */
    static Set<TrialKind> of(InstalledSystem system, Optional<List<String>> chosen) {
        List<String> there = system.supports().stream().sorted().map(InstallationFile::name).toList();
        List<String> words = chosen.orElse(there);
        Set<TrialKind> kinds = EnumSet.noneOf(TrialKind.class);
        for (String word : words) {
            if (there.isEmpty()) {
                throw new BadChoice("faults", word,
                        "the file for " + system.name()
                                + " has no 'faults' key. Add the commands that inject this fault, or remove -Dfaults.");
            }
            String right = Choices.oneOf("faults", word, there);
            system.supports().stream().filter(kind -> InstallationFile.name(kind).equals(right))
                    .forEach(kind -> kinds.add(TrialKind.valueOf(kind.name())));
        }
        return kinds;
    }
}

package dev.longhaul.chaos.product.tuning;

import dev.longhaul.text.BadFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the timing settings that can differ between the servers or the clusters that one file configures. */
final class Ambiguities {
    private final Tuning tuning;
    private final List<Entry> entries;
    private final long configurations;

    Ambiguities(Tuning tuning, List<Entry> entries) {
        this.tuning = tuning;
        this.entries = entries;
        Map<String, List<Entry>> identities = entries.stream()
                .filter(entry -> tuning.syntax.dialect().identity().matcher(entry.key()).matches())
                .collect(Collectors.groupingBy(Entry::key));
        configurations = identities.values().stream().mapToLong(Ambiguities::distinctValues).max().orElse(1);
    }

    private static long distinctValues(List<Entry> entries) {
        return entries.stream().map(Entry::value).distinct().count();
    }

    /** Only the timing settings are compared, so the configurations can still differ in others. */
    Optional<String> warning() {
        if (configurations == 1) {
            return Optional.empty();
        }
        return Optional.of("The file has several configurations, which Longhaul combines. If they differ, pass only"
                + " one.");
    }

    List<BadFile> doubts() {
        List<BadFile> doubts = new ArrayList<>();
        for (String name : tuning.knobs.keySet()) {
            List<Entry> mentions = entries.stream().filter(entry -> tuning.setBy(entry).equals(Optional.of(name)))
                    .toList();
            twoValues(name, mentions).or(() -> partlySet(name, mentions)).ifPresent(doubts::add);
        }
        return doubts;
    }

    private Optional<BadFile> twoValues(String name, List<Entry> mentions) {
        for (int i = 1; i < mentions.size(); i++) {
            Entry earlier = mentions.get(i - 1);
            Entry later = mentions.get(i);
            if (!earlier.value().equals(later.value()) && canBeAnotherServer(earlier, later)) {
                return Optional.of(earlier.error(name + " has another value in line " + later.line() + ". That one can"
                        + " replace this one, or belong to another server. Keep one of them."));
            }
        }
        return Optional.empty();
    }

    private boolean canBeAnotherServer(Entry earlier, Entry later) {
        boolean replaces = earlier.key().equals(later.key()) && earlier.scope().equals(later.scope());
        if (!replaces || earlier.scope() == Entry.FALLBACK || earlier.line() == later.line()) {
            return false;
        }
        // In its own file, the product takes the last value. A script can start several servers.
        return configurations > 1 || later.isFlag() || later.isVariable();
    }

    private Optional<BadFile> partlySet(String name, List<Entry> mentions) {
        if (mentions.isEmpty() || mentions.size() >= configurations) {
            return Optional.empty();
        }
        // The servers of one cluster often share the variables of a ConfigMap.
        if (mentions.stream().anyMatch(entry -> entry.scope() == Entry.FALLBACK)) {
            return Optional.empty();
        }
        return Optional.of(mentions.get(0).error("the file has several configurations, and not all of them set " + name
                + ". Your cluster can have this value or the default. Pass only one configuration."));
    }
}

package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.system.DescribedSystem;
import dev.longhaul.chaos.system.SystemFiles;
import dev.longhaul.chaos.system.Timing;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.UserPaths;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What {@code -Dsystems} takes, and the settings that each system has of those of {@code -Dtimeouts}. */
final class SystemChoices {
    static final String PROPERTY = "systems";
    /** Of {@code -Dtimeouts}: as the system is shipped. */
    static final String SHIPPED = "default";
    private static final String TIMEOUTS = "timeouts";

    private SystemChoices() {
    }

    /** What can be named without a path. */
    static List<String> names() {
        List<String> names = new ArrayList<>(List.of(Cell.OWN));
        names.addAll(SystemFiles.names());
        return names;
    }

    /**
     * Reads the choice.
     *
     * @param words names and paths
     * @param settings words of {@code -Dtimeouts}; empty: nobody gave any
     * @param matrix what they are then for Longhaul's own node where it stands alone
     * @throws BadChoice if there is no such system, or it cannot have one of the settings
     */
    static List<SystemChoice> of(List<String> words, Optional<List<String>> settings, List<String> matrix) {
        List<String> shipped = List.of(SHIPPED);
        List<SystemChoice> systems = new ArrayList<>();
        for (String word : words) {
            String name = UserPaths.isPath(word) ? word : Choices.oneOf(PROPERTY, word, names());
            if (name.equals(Cell.OWN)) {
                systems.add(SystemChoice.own(each(settings.orElse(words.size() == 1 ? matrix : shipped),
                        setting -> setting.equals(SHIPPED)
                                ? SystemChoice.OWN_SHIPPED
                                : Properties.timeouts(setting))));
            } else {
                DescribedSystem system = load(word, name);
                systems.add(new SystemChoice(Optional.of(system),
                        each(settings.orElse(shipped), setting -> setting(system, setting))));
            }
        }
        return systems;
    }

    /**
     * Returns what a simulated run has in place of these systems.
     *
     * @throws BadChoice if the built-in node cannot imitate the timers of a product
     */
    static List<SystemChoice> simulated(List<SystemChoice> systems) {
        for (SystemChoice system : systems) {
            if (!system.isOwnNode() && !system.hasRaftTimer()) {
                throw new BadChoice("cluster", "simulated", system.name() + " cannot be simulated. The simulation"
                        + " imitates only configurable Raft election timers, such as those of etcd, openbao and vault."
                        + " Use -Dcluster=containers.");
            }
        }
        return systems.stream().map(SystemChoice::simulated).toList();
    }

    private static DescribedSystem load(String word, String name) {
        DescribedSystem system = DescribedSystem.load(name);
        if (Cell.isOwn(system.name())) {
            throw new BadChoice(PROPERTY, word, "the system name '" + system.name()
                    + "' is reserved for the built-in node. Rename the descriptor file.");
        }
        if (system.usual().isEmpty()) {
            throw new BadChoice(PROPERTY, word,
                    "the descriptor has no 'timeouts' key, so Longhaul does not know how long to wait for"
                            + " a leader. Add the election timeout, for example timeouts: {usual: 1 s}");
        }
        return system;
    }

    private interface Setting {
        Timeouts of(String word);
    }

    /** Two words may be the same setting to one system, and others to the next. */
    private static List<Timeouts> each(List<String> words, Setting reader) {
        Set<Timeouts> settings = new LinkedHashSet<>();
        words.forEach(word -> settings.add(reader.of(word)));
        return List.copyOf(settings);
    }

    /** A word of {@code -Dtimeouts} as the system can have it. */
    static Timeouts setting(DescribedSystem system, String word) {
        Timing timing = system.descriptor().timing().orElseThrow();
        if (word.equals(SHIPPED)) {
            return timing.usual();
        }
        Timeouts wanted = Properties.timeouts(word);
        if (wanted.adaptive()) {
            throw new BadChoice(TIMEOUTS, word, "only the built-in Raft node supports adaptive timeouts. For "
                    + system.name() + ", use MIN-MAX or '" + SHIPPED + "'.");
        }
        try {
            return timing.of(system.name(), wanted);
        } catch (IllegalArgumentException impossible) {
            throw new BadChoice(TIMEOUTS, word, impossible.getMessage().replaceFirst("[.]$", "")
                    + ", or '" + SHIPPED + "' for the vendor's settings.");
        }
    }
}

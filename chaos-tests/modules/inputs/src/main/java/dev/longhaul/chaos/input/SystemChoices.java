package dev.longhaul.chaos.input;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
     * Returns the systems of {@code -Dsystems}, each with its timeouts, followed by those of {@code -Ddeployments}.
     *
     * @throws BadChoice if there is no such system, or it cannot have one of the timeouts
     */
    static List<SystemChoice> of(SettingValues values) {
        boolean onlyDeployments = values.has(Settings.OPTIONS) && !values.has(Settings.SYSTEMS);
        List<String> names = onlyDeployments ? List.of() : values.get(Settings.SYSTEMS);
        if (!names.equals(List.of(Cell.OWN))) {
            values.defaultTo(Settings.TIMEOUTS, SHIPPED);
        }
        List<String> timeouts = values.get(Settings.TIMEOUTS);
        List<SystemChoice> systems = new ArrayList<>();
        names.forEach(name -> systems.add(of(name, timeouts)));
        refuseSameName(names, systems);
        values.find(Settings.OPTIONS).ifPresent(words -> systems.addAll(OptionChoices.of(words)));
        TermChoices.apply(timeouts, systems);
        values.file.ifPresent(file -> systems.replaceAll(system -> SettingChoices.ofRun(system, file)));
        if (onlyDeployments) {
            values.ignore(Settings.SYSTEMS);
            if (timeouts.stream().noneMatch(Terms::is)) {
                values.ignore(Settings.TIMEOUTS);
            }
        }
        List<SystemChoice> all = FillChoices.apply(values, SysctlChoices.apply(values, systems));
        Parsers.refuseDuplicates(PROPERTY, all.stream().map(SystemChoice::name).toList());
        return values.get(Settings.CLUSTER).equals(Backend.SIMULATED) ? simulated(all) : all;
    }

    /** A chart or a Compose project often has the name of the shipped system with which a user compares it. */
    private static void refuseSameName(List<String> entries, List<SystemChoice> systems) {
        List<String> names = systems.stream().map(SystemChoice::name).toList();
        for (int index = 0; index < names.size(); index++) {
            String first = entries.get(names.indexOf(names.get(index)));
            if (!first.equals(entries.get(index))) {
                throw new BadChoice(PROPERTY, first + "," + entries.get(index), "both systems have the name '"
                        + names.get(index) + "'. Rename a YAML file to give its system another name.");
            }
        }
    }

    /** Two words may be the same timeouts for one system, and different timeouts for the next. */
    private static SystemChoice of(String name, List<String> timeouts) {
        if (name.equals(Cell.OWN)) {
            return SystemChoice.builtInRaft(TermChoices.words(Optional.empty(), timeouts).stream()
                    .map(word -> word.equals(SHIPPED) ? SystemChoice.OWN_SHIPPED : timeouts(TIMEOUTS, word)).distinct()
                    .toList());
        }
        DescribedSystem system = load(name);
        return new SystemChoice(Optional.of(system),
                TermChoices.words(Optional.of(system), timeouts).stream().map(word -> setting(system, word)).distinct()
                        .toList());
    }

    /** Parses {@code -Dtimeouts}. The entries stay text, because each system interprets them for itself. */
    static List<String> timeoutWords(String name, String text) {
        List<String> words = Parsers.words(name, text);
        Parsers.refuseDuplicates(name,
                words.stream().map(word -> word.equals(SHIPPED)
                        ? word
                        : Terms.is(word) ? Terms.text(TermChoices.parse(name, word)) : timeouts(name, word).label())
                        .toList());
        return words;
    }

    static Timeouts timeouts(String name, String word) {
        Parsers.doubtThousands(name, word);
        try {
            return TimeoutText.parse(word);
        } catch (IllegalArgumentException wrong) {
            throw new BadChoice(name, word, wrong.getMessage() + (word.contains("-")
                    ? ""
                    : " A product also takes its own settings, such as performance_multiplier=1 or"
                            + " election-timeout=900+heartbeat-interval=150."));
        }
    }

    /**
     * Returns what a simulated run has in place of these systems.
     *
     * @throws BadChoice if the built-in node cannot imitate the timers of a product
     */
    private static List<SystemChoice> simulated(List<SystemChoice> systems) {
        for (SystemChoice system : systems) {
            if (!system.isBuiltIn() && !system.hasRaftTimer()) {
                throw new BadChoice("cluster", Backend.SIMULATED, system.name() + " cannot be simulated. The simulation"
                        + " imitates only configurable Raft election timers, such as those of etcd, openbao, vault and"
                        + " consul. Use -Dcluster=containers.");
            }
            if (system.described().filter(product -> !product.descriptor().sysctls().isEmpty()).isPresent()) {
                throw new BadChoice("cluster", Backend.SIMULATED, system.name() + " sets sysctls, but the simulation"
                        + " has no kernel. Use -Dcluster=containers.");
            }
            String name = system.simulated().name();
            if (!system.isBuiltIn() && systems.stream().anyMatch(one -> one.isBuiltIn() && one.name().equals(name))) {
                throw new BadChoice(PROPERTY, name, "the simulation of " + system.name() + " has the same name as"
                        + " this system. Rename the descriptor file, or test the two in separate runs.");
            }
        }
        return systems.stream().map(SystemChoice::simulated).toList();
    }

    private static DescribedSystem load(String name) {
        DescribedSystem system = DescribedSystem.load(name);
        if (system.name().equals(Cell.OWN)) {
            throw new BadChoice(PROPERTY, name, "the system name '" + system.name()
                    + "' is reserved for the built-in node. Rename the descriptor file.");
        }
        if (system.usual().isEmpty()) {
            throw new BadChoice(PROPERTY, name,
                    "the descriptor has no 'timeouts' key, so Longhaul does not know how long to wait for"
                            + " a leader. Add the election timeout, for example timeouts: {usual: 1 s}");
        }
        return system;
    }

    /** A word of {@code -Dtimeouts} as the system can have it. */
    static Timeouts setting(DescribedSystem system, String word) {
        Timing timing = system.descriptor().timing().orElseThrow();
        if (word.equals(SHIPPED)) {
            return timing.usual();
        }
        if (system.descriptor().packaging().has(SystemTrait.OWN_TIMEOUTS)) {
            throw new BadChoice(TIMEOUTS, word, "the timeouts of " + system.name() + " are in its own files. Use '"
                    + SHIPPED + "', or compare two copies of the project.");
        }
        try {
            Timeouts chosen = Terms.is(word) ? timing.ofTerms(system.name(), word) : range(system, timing, word);
            system.descriptor().confirm(chosen);
            return chosen;
        } catch (IllegalArgumentException impossible) {
            throw new BadChoice(TIMEOUTS, word, impossible.getMessage());
        }
    }

    private static Timeouts range(DescribedSystem system, Timing timing, String word) {
        Timeouts wanted = timeouts(TIMEOUTS, word);
        if (wanted.adaptive()) {
            throw new BadChoice(TIMEOUTS, word, "only the built-in Raft node supports adaptive timeouts. For "
                    + system.name() + ", use MIN-MAX or '" + SHIPPED + "'.");
        }
        try {
            return timing.of(system.name(), wanted);
        } catch (IllegalArgumentException impossible) {
            throw new BadChoice(TIMEOUTS, word, impossible.getMessage().replaceFirst("[.]$", "")
                    + ", or '" + SHIPPED + "' for the vendor's settings."
                    + (timing.takesRanges() || timing.settings().isPresent()
                            ? ""
                            : " Longhaul cannot change the timeouts of this system."));
        }
    }

    /** Adds the variants of the shipped scenarios, which no listing shows. */
    static List<String> allNames() {
        return Stream.concat(names().stream(), SystemFiles.OF_SCENARIOS.packed().stream()).toList();
    }
}

package dev.longhaul.chaos.input;

import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.input.schedule.RecordedSchedule;
import dev.longhaul.chaos.input.schedule.Scenario;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.input.schedule.ScheduleReader;
import dev.longhaul.chaos.product.cluster.InstallationFile;
import dev.longhaul.chaos.product.cluster.InstalledSystem;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.text.UserPaths;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Interprets {@code -Dfaults}: kinds of trials, names of faults that stand for a schedule, {@code each},
 * {@code random} and files.
 */
public record FaultChoices(SettingValues values, List<World> worlds, List<SystemChoice> systems) {
    private static final String PROPERTY = "faults";
    /** Each fault that the backend and the worlds can have, one schedule each. */
    private static final String EACH = "each";
    private static final Map<String, Set<TrialKind>> KINDS = kindsByWord();

    private static Map<String, Set<TrialKind>> kindsByWord() {
        Map<String, Set<TrialKind>> faults = new LinkedHashMap<>();
        for (TrialChoice type : TrialChoice.ALL) {
            type.fault().ifPresent(
                    word -> faults.computeIfAbsent(word, first -> EnumSet.noneOf(TrialKind.class)).add(type.kind()));
        }
        return faults;
    }

    /** The chosen kinds of trials. */
    Set<TrialKind> kinds() {
        EnumSet<TrialKind> kinds = EnumSet.noneOf(TrialKind.class);
        for (String word : values.get(Settings.FAULTS)) {
            kinds.addAll(UserPaths.isPath(word) ? Set.of() : KINDS.getOrDefault(right(word), Set.of()));
        }
        return kinds;
    }

    /** The chosen schedules: every word that is not a kind of trial. */
    List<ScheduleChoice> schedules() {
        return values.get(Settings.FAULTS).stream()
                .filter(word -> UserPaths.isPath(word) || !KINDS.containsKey(right(word)))
                .flatMap(word -> choices(word, words())).toList();
    }

    /** Every word as a schedule; {@code kill} is then the schedule of that name. */
    List<ScheduleChoice> schedulesOnly() {
        List<String> right = new ArrayList<>(List.of(EACH, ScheduleChoice.RANDOM));
        right.addAll(ScheduleChoice.words());
        return values.get(Settings.FAULTS).stream().flatMap(word -> choices(word, right)).toList();
    }

    private Stream<ScheduleChoice> choices(String word, List<String> words) {
        String backend = values.get(Settings.CLUSTER);
        if (UserPaths.isPath(word)) {
            Scenario file = ScheduleReader.read(Parsers.path(PROPERTY, word), backend,
                    SystemChoice.placement(systems, worlds), Settings.IN_FILES);
            if (ApplicationSettings.ALL.stream().map(Setting::name).anyMatch(file.properties()::containsKey)) {
                throw new BadChoice(PROPERTY, word, "this file describes an application, which -Dfaults would ignore."
                        + " Use 'longhaul run " + ConfigurationFile.word(word) + "'.");
            }
            Differences.report(values, word, file);
            return modeled(word, new ScheduleChoice.Given(file.schedule()));
        }
        String right = Choices.oneOf(PROPERTY, word, words);
        if (right.equals(ScheduleChoice.RANDOM)) {
            // A random schedule draws its own workload only if the user chose none.
            return modeled(word, new ScheduleChoice.Drawn(!values.has(Settings.WORKLOAD)));
        }
        if (right.equals(RecordedSchedule.WORD)) {
            worlds.forEach(FaultChoices::announceReplay);
            return Stream.of(new ScheduleChoice.Recorded());
        }
        if (right.equals(EACH)) {
            Set<FaultKind> each = ProxyChoice.eachFault(values, backend, systems);
            return ScheduleChoice.words().stream().map(ScheduleChoice.Named::new)
                    .filter(named -> each.contains(named.kind()) && !named.kind().needsProduct()
                            && named.refusal(worlds, backend).isEmpty())
                    .map(ScheduleChoice.class::cast);
        }
        ScheduleChoice named = new ScheduleChoice.Named(right);
        named.refusal(worlds, backend).ifPresent(why -> {
            throw new BadChoice(PROPERTY, word, why);
        });
        return modeled(word, named);
    }

    /** If a requested fault were only skipped, the other faults could meet the objectives in its place. */
    private Stream<ScheduleChoice> modeled(String word, ScheduleChoice choice) {
        systems.forEach(system -> system.unmodeled(choice).ifPresent(why -> {
            throw new BadChoice(PROPERTY, word, why + ".");
        }));
        return Stream.of(choice);
    }

    private static void announceReplay(World world) {
        RecordedSchedule replay = new RecordedSchedule(world);
        if (replay.isEmpty()) {
            throw new BadChoice(PROPERTY, RecordedSchedule.WORD, world.exposure().recorded().isEmpty()
                    ? "topology " + world.name() + " has no recorded disturbance. Use -Dregions with a file that lists"
                            + " the output of 'longhaul record' under 'recordings', or record for longer."
                    : "there is nothing to replay. " + replay.summary() + " Record for longer.");
        }
        System.err.println(replay.summary());
    }

    /** By default, a replay is all that the run does. */
    static void imply(SettingValues values) {
        List<String> words = values.get(Settings.FAULTS);
        if (words.size() == 1 && RecordedSchedule.WORD.equalsIgnoreCase(words.get(0))) {
            values.defaultTo(Settings.SUITES, Suite.SAFETY.text());
        }
    }

    /** A product may never sync, and an engine may forbid tracing, so {@code each} spares the disks of products. */
    public static Optional<String> unwanted(SettingValues values, ScheduleChoice choice) {
        return choice instanceof ScheduleChoice.Named named && named.kind().nature().hits() == FaultNature.Hits.DISK
                && values.get(Settings.FAULTS).stream()
                        .noneMatch(word -> !UserPaths.isPath(word) && right(word).equals(named.word()))
                                ? Optional.of("a product gets the fault " + named.word() + " only if -Dfaults names it")
                                : Optional.empty();
    }

    private static String right(String word) {
        return Choices.oneOf(PROPERTY, word, words());
    }

    /** Kinds of trials first: {@code kill} is one. */
    static List<String> words() {
        List<String> words = new ArrayList<>(KINDS.keySet());
        words.add(EACH);
        words.add(ScheduleChoice.RANDOM);
        words.add(RecordedSchedule.WORD);
        ScheduleChoice.words().stream().filter(word -> !KINDS.containsKey(word.replace('_', '-'))).forEach(words::add);
        return words;
    }

    /** The kinds of trials on an existing cluster. The default is every fault that the cluster's file defines. */
    static Set<TrialKind> kinds(SettingValues values, InstalledSystem cluster) {
        List<String> defined = cluster.supports().stream().sorted().map(InstallationFile::name).toList();
        if (defined.isEmpty()) {
            values.refuse(Settings.FAULTS, "the file for " + cluster.name()
                    + " has no 'faults' key. Add the commands that inject this fault, or remove -Dfaults.");
            return Set.of();
        }
        List<String> chosen = values.has(Settings.FAULTS)
                ? values.get(Settings.FAULTS).stream().map(word -> Choices.oneOf(PROPERTY, word, defined)).toList()
                : defined;
        values.set(Settings.FAULTS, String.join(",", chosen));
        return cluster.supports().stream().filter(fault -> chosen.contains(InstallationFile.name(fault)))
                .map(fault -> TrialKind.valueOf(fault.name()))
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(TrialKind.class)));
    }
}

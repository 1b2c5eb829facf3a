package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.schedule.ScheduleChoice;
import dev.longhaul.chaos.schedule.ScheduleReader;
import dev.longhaul.regions.ProfileException;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.text.UserPaths;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What {@code -Dfaults} takes: kinds of trials, names of faults that stand for a schedule, {@code each}, {@code random}, and files. */
final class FaultChoices {
    private static final String PROPERTY = "faults";
    /** Each fault that the backend and the worlds can have, one schedule each. */
    private static final String EACH = "each";
    private static final Map<String, Set<TrialKind>> KINDS = kinds();

    private FaultChoices() {
    }

    private static Map<String, Set<TrialKind>> kinds() {
        Map<String, Set<TrialKind>> faults = new LinkedHashMap<>();
        for (TrialType type : TrialTypes.all()) {
            type.fault().ifPresent(
                    word -> faults.computeIfAbsent(word, first -> EnumSet.noneOf(TrialKind.class)).add(type.kind()));
        }
        return faults;
    }

    /** The kinds of trials among these words. */
    static Set<TrialKind> kinds(List<String> words) {
        EnumSet<TrialKind> kinds = EnumSet.noneOf(TrialKind.class);
        for (String word : words) {
            kinds.addAll(UserPaths.isPath(word) ? Set.of() : KINDS.getOrDefault(right(word), Set.of()));
        }
        return kinds;
    }

    /** The schedules among these words. The word {@code each} stands for the faults in {@code each}. */
    static List<ScheduleChoice> schedules(List<String> words, List<World> worlds, String backend,
            Set<FaultKind> each) {
        return words.stream().filter(word -> UserPaths.isPath(word) || !KINDS.containsKey(right(word)))
                .flatMap(word -> choices(word, words(), worlds, backend, each)).toList();
    }

    /** All of these words as schedules; {@code kill} is then the schedule of that name. */
    static List<ScheduleChoice> schedulesOnly(List<String> words, List<World> worlds, String backend,
            Set<FaultKind> each) {
        List<String> right = new ArrayList<>(List.of(EACH, ScheduleChoice.RANDOM));
        right.addAll(ScheduleChoice.words());
        return words.stream().flatMap(word -> choices(word, right, worlds, backend, each)).toList();
    }

    private static Stream<ScheduleChoice> choices(String word, List<String> words, List<World> worlds, String backend,
            Set<FaultKind> each) {
        if (UserPaths.isPath(word)) {
            return Stream.of(new ScheduleChoice.Given(
                    ScheduleReader
                            .read(ProfileException.told(() -> UserPaths.find(word)), backend, worlds, Settings.IN_FILES)
                            .schedule()));
        }
        String right = Choices.oneOf(PROPERTY, word, words);
        if (right.equals(ScheduleChoice.RANDOM)) {
            return Stream.of(new ScheduleChoice.Drawn(true));
        }
        if (right.equals(EACH)) {
            return ScheduleChoice.words().stream().map(ScheduleChoice.Named::new)
                    .filter(named -> each.contains(named.kind()) && named.refusal(worlds, backend).isEmpty())
                    .map(ScheduleChoice.class::cast);
        }
        ScheduleChoice named = new ScheduleChoice.Named(right);
        named.refusal(worlds, backend).ifPresent(why -> {
            throw new BadChoice(PROPERTY, word, why);
        });
        return Stream.of(named);
    }

    private static String right(String word) {
        return Choices.oneOf(PROPERTY, word, words());
    }

    /** Kinds of trials first: {@code kill} is one. */
    static List<String> words() {
        List<String> words = new ArrayList<>(KINDS.keySet());
        words.add(EACH);
        words.add(ScheduleChoice.RANDOM);
        ScheduleChoice.words().stream().filter(word -> !KINDS.containsKey(word.replace('_', '-'))).forEach(words::add);
        return words;
    }

}

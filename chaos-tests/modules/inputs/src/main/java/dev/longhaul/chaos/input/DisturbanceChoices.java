package dev.longhaul.chaos.input;

import dev.longhaul.regions.World;
import dev.longhaul.results.figure.tolerance.Effects;
import dev.longhaul.results.record.DisturbanceKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Interprets {@code -Ddisturbances}: the kinds of disturbance whose tolerance a configuration measures. */
public final class DisturbanceChoices {
    private static final String ALL = "all";
    private static final String NONE = "none";

    private DisturbanceChoices() {
    }

    static Setting<List<DisturbanceKind>> setting(String group) {
        return Setting.of(group, "disturbances", "NAMES", DisturbanceChoices::parse).shownDefault("silence")
                .listing(DisturbanceChoices::words).ignoredIn(Mode.SCENARIO)
                .refusedIn(Mode.CHAOS, "chaos mode runs only schedules. Use 'longhaul run'.")
                .refusedIn(Mode.EXISTING_CLUSTER, "a tolerance search causes many elections, so it never runs on an"
                        + " existing cluster. Test a copy with -Dsystems.")
                .help("The disturbances whose [tolerance](../explanation/tolerance.md) to measure: `silence`, `pause`,"
                        + " `disk-stall`, `follower-silence`, `loss`, `link-silence`, `all` or `none`. The default"
                        + " also includes those that the topology's exposure needs. Selects the ElectionFrequency"
                        + " suite.");
    }

    private static List<String> words() {
        return Stream.concat(Stream.of(DisturbanceKind.values()).map(DisturbanceKind::word), Stream.of(ALL, NONE))
                .toList();
    }

    private static List<DisturbanceKind> parse(String name, String text) {
        List<String> chosen = Parsers.words(name, text).stream().map(word -> Choices.oneOf(name, word, words()))
                .toList();
        if (chosen.contains(NONE) && chosen.size() > 1) {
            throw new BadChoice(name, text, "'none' cannot be combined with a disturbance. Remove one of them.");
        }
        return Stream.of(DisturbanceKind.values()).filter(kind -> chosen.contains(ALL) || chosen.contains(kind.word()))
                .toList();
    }

    static void implySuite(SettingValues values) {
        if (!chosen(values).isEmpty() && !values.get(Settings.SUITES).contains(Suite.ELECTION_FREQUENCY)) {
            values.set(Settings.SUITES, values.text(Settings.SUITES) + "," + Suite.ELECTION_FREQUENCY.text());
        }
    }

    /** Returns the disturbances that the user named. */
    public static List<DisturbanceKind> chosen(SettingValues values) {
        return values.find(Settings.DISTURBANCES).orElse(List.of());
    }

    /** Returns the disturbances that a topology gets by default. */
    public static List<DisturbanceKind> usual(World world) {
        Set<DisturbanceKind> kinds = EnumSet.of(DisturbanceKind.SILENCE);
        kinds.addAll(new Effects(WorldRecords.of(world)).needed());
        return List.copyOf(kinds);
    }
}

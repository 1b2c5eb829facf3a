package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.scenario.TrialType.Configuration;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.tolerance.Effects;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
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
    static List<DisturbanceKind> chosen(SettingValues values) {
        return values.find(Settings.DISTURBANCES).orElse(List.of());
    }

    /** Returns the disturbances that a topology gets by default. */
    public static List<DisturbanceKind> usual(World world) {
        Set<DisturbanceKind> kinds = EnumSet.of(DisturbanceKind.SILENCE);
        kinds.addAll(new Effects(WorldRecords.of(world)).needed());
        return List.copyOf(kinds);
    }

    /** Returns the disturbances that a configuration measures. */
    static List<DisturbanceKind> of(Configuration configuration) {
        return wanted(configuration).stream().filter(kind -> obstacle(kind, configuration).isEmpty()).toList();
    }

    /** Returns why a configuration cannot measure some disturbances that the user or the exposure asks for. */
    static List<LeftOut> skipped(Configuration configuration) {
        boolean asked = configuration.config().values().has(Settings.DISTURBANCES)
                || !configuration.world().exposure().disturbances().isEmpty();
        return wanted(configuration).stream().filter(any -> asked)
                .flatMap(kind -> obstacle(kind, configuration).map(why -> kind.label() + ": " + why).stream())
                .map(why -> new LeftOut(TrialKind.TOLERANCE, 1, why, SkipCause.OTHER)).toList();
    }

    private static List<DisturbanceKind> wanted(Configuration configuration) {
        RunConfig config = configuration.config();
        return config.installation().isPresent() || !config.suites().contains(Suite.ELECTION_FREQUENCY)
                ? List.of()
                : config.find(Settings.DISTURBANCES).orElseGet(() -> usual(configuration.world()));
    }

    private static Optional<String> obstacle(DisturbanceKind kind, Configuration configuration) {
        SystemChoice system = configuration.system();
        RunConfig config = configuration.config();
        Fault fault = Disturber.fault(kind, 1, Target.LEADER);
        if (system.traits().leaderless() && !system.traits().faultsServices()) {
            return Optional.of(system.name() + " has no leader");
        }
        if (system.traits().faultsServices() && (config.find(Settings.PROBE_RATE).orElse(0.0) == 0
                || configuration.world().clients().isEmpty())) {
            return Optional.of("only probes can show the failovers of " + system.name());
        }
        if (configuration.world().votingNodes().size() < 2) {
            return Optional.of("the topology has only one voter");
        }
        Effects effects = new Effects(WorldRecords.of(configuration.world()));
        if (kind == DisturbanceKind.LINK_SILENCE
                && configuration.world().nodes().stream().map(effects::spareSites).allMatch(List::isEmpty)) {
            return Optional.of("the topology has no link between sites that the quorum can spare");
        }
        if (fault.kind().nature().onLinks() && DirectLinks.chosen(config.values())) {
            return Optional.of("-Dlinks=none allows no network fault");
        }
        if (system.timersOnly() && !fault.kind().isModeledByTimers()) {
            return Optional.of("the imitated timers of a product do not model it. Use -Dcluster=containers");
        }
        return system.running().filter(product -> !product.supports().contains(fault.kind()))
                .map(product -> product.name() + " does not support " + fault.kind().text());
    }
}

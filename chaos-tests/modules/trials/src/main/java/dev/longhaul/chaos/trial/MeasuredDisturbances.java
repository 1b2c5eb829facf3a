package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.DirectLinks;
import dev.longhaul.chaos.input.DisturbanceChoices;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Suite;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.trial.TrialType.Configuration;
import dev.longhaul.results.figure.tolerance.Effects;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Optional;

/** Decides which disturbances the tolerance trials of a configuration use. */
public final class MeasuredDisturbances {
    private MeasuredDisturbances() {
    }

    /** Returns the disturbances that a configuration measures. */
    public static List<DisturbanceKind> of(Configuration configuration) {
        return wanted(configuration).stream().filter(kind -> obstacle(kind, configuration).isEmpty()).toList();
    }

    /** Returns why a configuration cannot measure some disturbances that the user or the exposure asks for. */
    public static List<LeftOut> skipped(Configuration configuration) {
        boolean asked = configuration.config().values().has(Settings.DISTURBANCES)
                || !configuration.world().exposure().disturbances().isEmpty();
        if (!asked) {
            return List.of();
        }
        return wanted(configuration).stream()
                .flatMap(kind -> obstacle(kind, configuration).map(why -> kind.label() + ": " + why).stream())
                .map(why -> new LeftOut(TrialKind.TOLERANCE, 1, Reason.own(why), SkipCause.OTHER)).toList();
    }

    private static List<DisturbanceKind> wanted(Configuration configuration) {
        RunConfig config = configuration.config();
        return config.installation().isPresent() || !config.suites().contains(Suite.ELECTION_FREQUENCY)
                ? List.of()
                : config.find(Settings.DISTURBANCES).orElseGet(() -> DisturbanceChoices.usual(configuration.world()));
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

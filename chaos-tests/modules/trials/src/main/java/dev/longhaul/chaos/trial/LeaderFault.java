package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Trouble;
import dev.longhaul.chaos.fault.Which;
import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.trial.TrialType.Configuration;
import dev.longhaul.chaos.trial.TrialType.Need;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.record.TrialKind;
import java.util.Set;
import java.util.function.Function;

/** The trial types that inject one fault. Each runs as a {@link FaultTrial} or a {@link ServiceFaultTrial}. */
final class LeaderFault {
    static final TrialType KILL = failover(TrialKind.KILL, Fault.Kill::new);
    static final TrialType CUT_OFF = failover(TrialKind.CUT_OFF, Fault.CutOff::new);
    static final TrialType REGION_LOSS = failover(TrialKind.REGION_LOSS, Fault.RegionLoss::new, Need.SEVERAL_REGIONS);
    static final TrialType DEAF = asymmetric(TrialKind.DEAF, Fault.Deaf::new, 1);
    static final TrialType MUTE = asymmetric(TrialKind.MUTE, Fault.Mute::new, 1);
    static final TrialType BRIDGE = asymmetric(TrialKind.BRIDGE, Fault.Bridge::new, 2,
            Need.LEADER);
    static final TrialType PAUSE = failover(TrialKind.PAUSE, Fault.Pause::new);
    static final TrialType POWER_CUT = failover(TrialKind.POWER_CUT, Fault.PowerCut::new);
    static final TrialType REFUSE = failover(TrialKind.REFUSE,
            target -> new Fault.OnLinks(Which.AROUND, target, new Trouble.Refuse()));

    /** The fewest that give a median its confidence interval, and two for each of three regions. */
    static final int DEFAULT_TRIALS = 6;
    /** Simulated trials are cheap, so more of them run. */
    private static final int SIMULATED_TRIALS = 10;
    private static final int SIMULATED_FOR_DECISION = 20;

    private LeaderFault() {
    }

    private static TrialType failover(TrialKind kind, Function<Target, Fault> fault, Need... needs) {
        return new TrialType(kind, Stage.FAILOVER, Set.of(needs),
                configuration -> failovers(kind, configuration), trials -> estimate(kind, trials),
                request -> trial(kind, fault, request));
    }

    private static TrialType asymmetric(TrialKind kind, Function<Target, Fault> fault, int count,
            Need... needs) {
        return new TrialType(kind, Stage.ASYMMETRIC, Set.of(needs),
                configuration -> configuration.middle() ? count : 0, trials -> estimate(kind, trials),
                request -> trial(kind, fault, request));
    }

    private static Trial trial(TrialKind kind, Function<Target, Fault> fault, TrialType.Request request) {
        return request.trials().traits().faultsServices()
                ? new ServiceFaultTrial(kind, fault, request.trials(), request.name(), request.index())
                : new FaultTrial(kind, fault, request.trials(), request.name(), request.index());
    }

    private static long estimate(TrialKind kind, Trials trials) {
        return trials.traits().faultsServices()
                ? ServiceFaultTrial.estimate(trials)
                : FaultTrial.estimate(kind, trials);
    }

    /** By default, a Compose project gets each required fault once. */
    private static int failovers(TrialKind kind, Configuration configuration) {
        return configuration.system().traits().faultsServices()
                ? configuration.config().trials().orElse(configuration.trials().targets(kind))
                : failovers(configuration);
    }

    /** Returns the number of trials of each failover type. By default, each node of a leaderless system fails. */
    static int failovers(Configuration configuration) {
        RunConfig config = configuration.config();
        int usual = DEFAULT_TRIALS;
        if (config.values().isIn(Mode.SIMULATED)) {
            boolean candidate = config.values().isIn(Mode.DECISION) && !configuration.system().isBuiltIn();
            usual = candidate ? SIMULATED_FOR_DECISION : SIMULATED_TRIALS;
        }
        int nodes = configuration.system().traits().leaderless() ? configuration.world().nodes().size() : 0;
        return config.trials().orElse(Math.max(usual, nodes));
    }
}

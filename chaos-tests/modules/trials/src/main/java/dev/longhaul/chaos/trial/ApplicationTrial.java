package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.application.Application;
import dev.longhaul.chaos.client.application.Session;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.input.ApplicationChoices;
import dev.longhaul.chaos.input.ApplicationSettings;
import dev.longhaul.chaos.input.ObjectiveSettings;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.TrialType.Need;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Measures the latency or the throughput of an application's operations, on a host that does nothing else. */
record ApplicationTrial(TrialKind kind, Trials trials) implements Trial {

    static final TrialType OPERATIONS = type(TrialKind.OPERATIONS);
    static final TrialType THROUGHPUT = type(TrialKind.THROUGHPUT);

    private static final int USUAL_STEPS = 11;

    private static TrialType type(TrialKind kind) {
        return new TrialType(kind, Stage.OPERATION, Set.of(Need.CLIENTS), any -> 1,
                trials -> new ApplicationTrial(kind, trials).estimate(),
                request -> new ApplicationTrial(kind, request.trials()));
    }

    private long estimate() {
        return kind == TrialKind.THROUGHPUT
                ? loads().size() * USUAL_STEPS
                        * (trials.settings().find(ApplicationSettings.STEP).orElse(0L) + Trials.OVERHEAD)
                : (operations().size() + 1) * (Trials.OVERHEAD
                        + (long) (ApplicationRun.MIN_REQUESTS / ApplicationRun.LIGHT_RATE * Trials.SECOND));
    }

    private Application application() {
        return trials.settings().find(ApplicationChoices.APPLICATION).orElse(Application.PLAIN);
    }

    private List<String> loads() {
        Optional<List<String>> chosen = trials.settings().find(ApplicationSettings.OPERATIONS);
        if (kind == TrialKind.OPERATIONS) {
            return chosen.orElse(application().names());
        }
        List<String> loads = chosen.orElse(List.of()).stream().filter(name -> !application().isWatch(name)).toList();
        return loads.isEmpty() || trials.settings().has(ObjectiveSettings.THROUGHPUT)
                ? Stream.concat(Stream.of(Measurement.MIX), loads.stream()).distinct().toList()
                : loads;
    }

    private List<String> operations() {
        return loads().stream().flatMap(load -> ApplicationRun.mix(application(), load).keySet().stream().sorted())
                .distinct().toList();
    }

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        TrialSteps steps = TrialSteps.start(cluster, trials);
        if (!steps.readiness().warm() || !placeLeader(cluster, steps)) {
            return steps.result();
        }
        try (ApplicationRun run = new ApplicationRun(cluster, trials, operations())) {
            cluster.suspendSpares(estimate());
            steps.begin();
            measure(run, steps);
            steps.end();
        } catch (Session.Unusable unusable) {
            steps.outcome().invalid(TrialCause.OPERATION_FAILED, Reason.of(unusable));
        }
        return steps.finish();
    }

    /** Systems and runs can be compared only with the leader in the same place. */
    private boolean placeLeader(Cluster cluster, TrialSteps steps) {
        List<Integer> first = cluster.world().nodesWith(NodeRole.VOTER).subList(0, 1);
        if (trials.rotatesLeader() && LeaderPlacement.betweenTrials(cluster, trials, first,
                cluster.now() + 3 * trials.leaderWait()) == LeaderPlacement.Result.DAMAGED) {
            steps.outcome().abandonCluster(Reason.own("the cluster did not recover after its leader was moved"));
            return false;
        }
        return true;
    }

    private void measure(ApplicationRun run, TrialSteps steps) {
        if (kind == TrialKind.THROUGHPUT) {
            try {
                loads().forEach(run::measureCapacity);
            } catch (Session.Unusable collapsed) {
                steps.outcome().collapsed(Reason.of(collapsed));
            }
            return;
        }
        run.session.logOutages();
        operations().forEach(name -> run.measureLatency(name, false));
        operations().stream().filter(name -> !run.application.isWatch(name) && run.session.controlsConnections())
                .min(Comparator.comparing(name -> !name.equals(Application.READ)))
                .ifPresent(name -> run.measureLatency(name, true));
        if (run.await(run.session.isDown()) && !run.recovers(operations().stream()
                .map(name -> run.application.isWatch(name) ? Application.WRITE : name).toList())) {
            steps.outcome().collapsed(Reason.own("it stopped serving under a light load"));
        }

    }
}

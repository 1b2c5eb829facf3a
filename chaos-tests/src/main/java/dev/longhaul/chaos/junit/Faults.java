package dev.longhaul.chaos.junit;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.schedule.FaultLine;
import dev.longhaul.chaos.input.schedule.Procedure;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.input.schedule.ScheduleReader;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.SchedulePlayer;
import dev.longhaul.chaos.trial.procedure.ProcedurePlayer;
import dev.longhaul.chaos.trial.procedure.StepFailure;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Breaks the cluster of a test and mends it. Each fault has to prove that it took effect; the first one on an unharmed cluster begins at a random
 * phase of the heartbeat interval, drawn from the seed, so that times to leader are not those of one phase. Targets are those of
 * {@link Target}: {@link Target#LEADER}, {@link Target#FOLLOWER}, {@link Target#node}, a {@link Target.Region}, ... One thread.
 */
public final class Faults {
    private final Cluster cluster;
    private final TestTrials trials;
    private final TestCluster nodes;
    private final Loads loads;
    private final Timeouts timeouts;
    private final Streams random;
    private final RandomGenerator phases;
    /** The faults whose heal showed that no node had met them. */
    private final List<String> ineffective = new ArrayList<>();
    private int played;

    Faults(Cluster cluster, TestTrials trials, TestCluster nodes, Loads loads, Streams random, Timeouts timeouts) {
        this.cluster = cluster;
        this.trials = trials;
        this.nodes = nodes;
        this.loads = loads;
        this.timeouts = timeouts;
        this.random = random;
        this.phases = random.named("phases").generator();
    }

    /** Ends a process without warning (SIGKILL). */
    public Effect kill(Target target) {
        return apply(new Fault.Kill(target));
    }

    /** Stops a process (SIGSTOP); its sockets stay. */
    public Effect pause(Target target) {
        return apply(new Fault.Pause(target));
    }

    /** Partitions the target from the other nodes and from the clients on their side, in both directions. */
    public Effect partition(Target target) {
        return apply(new Fault.CutOff(target));
    }

    /** Blocks traffic from the other nodes to the target. The target can still send. */
    public Effect inboundPartition(Target target) {
        return apply(new Fault.Deaf(target));
    }

    /** Blocks traffic from the target to the other nodes. The target can still receive. */
    public Effect outboundPartition(Target target) {
        return apply(new Fault.Mute(target));
    }

    /**
     * Brings any fault about, beside those that are in effect.
     *
     * @return whom it hit, and when
     * @throws IllegalStateException if it did not take effect: nobody was there to be hit, or this cluster cannot have it
     */
    public Effect apply(Fault fault) {
        loads.goOn();
        if (trials.inEffect().isEmpty()) {
            cluster.advanceTo(cluster.now() + phases.nextLong(timeouts.heartbeat()));
        }
        long term = cluster.view().recognisedTerm();
        windowEnds();
        trials.next(TrialKind.SCHEDULE);
        Effect effect = cluster.apply(fault);
        if (!effect.tookEffect()) {
            Reason why = refusal(effect);
            trials.open().faultFailed(why);
            throw new IllegalStateException(why.text());
        }
        trials.open().struck(trials.kind(effect), effect.inEffect());
        trials.struck(effect);
        if (trials.tookTheLeader(effect)) {
            nodes.lost(term);
        }
        return effect;
    }

    /**
     * Runs one operator step, with the words of {@code longhaul fault}: {@code step("stop", "leader", "grace=10s")}.
     *
     * @throws IllegalStateException if the step is mistaken
     * @throws AssertionError if a node does not become healthy after a correct step
     */
    public void step(String... words) {
        Procedure step = FaultLine.operatorStep(List.of(words), ProcedurePlayer.placement(cluster))
                .orElseThrow(() -> new IllegalStateException(
                        "'" + words[0] + "' is no operator step. See docs/reference/procedures.md."));
        loads.goOn();
        if (trials.open().kind() != TrialKind.SCHEDULE) {
            windowEnds();
            trials.next(TrialKind.SCHEDULE);
        }
        run("Operator steps", step);
    }

    private void run(String title, Procedure procedure) {
        trials.open().ranProcedure = true;
        try {
            new ProcedurePlayer(cluster, title, procedure, new ProcedurePlayer.Faults(fault -> {
                Effect effect = cluster.apply(fault);
                Optional.of(effect).filter(Effect::tookEffect).ifPresent(trials::struck);
                return effect;
            }, this::one), phases).play(trials.inEffect());
        } catch (StepFailure failure) {
            if (failure.isFinding()) {
                trials.open().outcome(Outcome.NOT_RECOVERED, failure.reason());
                throw new AssertionError(failure.getMessage(), failure);
            }
            trials.open().faultFailed(failure.reason());
            throw new IllegalStateException(failure.getMessage(), failure);
        }
    }

    private Reason refusal(Effect effect) {
        return Reason.own("the fault '" + effect.fault().kind().text() + "' on " + effect.fault().target().text()
                + " did not take effect: ").then(effect.reason());
    }

    /**
     * Executes a schedule (YAML; see docs/reference/faults.md) and heals the faults that it leaves active. The
     * schedule's workload runs for its duration, unless clients are already writing. Its topology, timeouts,
     * protection and seed are ignored.
     *
     * @throws dev.longhaul.text.yaml.ProfileException naming file, line, column and what would be right
     * @throws IllegalStateException if one of its faults did not take effect
     */
    public void execute(Path file) {
        loads.goOn();
        Schedule schedule = ScheduleReader
                .read(file, cluster.backend().name(), ProcedurePlayer.placement(cluster), Settings.IN_FILES).schedule();
        boolean own = loads.writing().isEmpty() && schedule.workload().isPresent();
        if (own) {
            loads.start(schedule.workload().get());
        }
        trials.next(TrialKind.SCHEDULE);
        List<Reason> failed = new ArrayList<>();
        if (schedule.procedure().isEmpty()) {
            playFaults(schedule, failed);
        } else {
            long end = cluster.now() + schedule.length();
            run(schedule.title(), schedule.procedure());
            cluster.advanceTo(end);
        }
        failed.forEach(trials.open()::faultFailed);
        heal();
        if (own) {
            loads.stop();
        }
        if (!failed.isEmpty()) {
            throw new IllegalStateException(Reason.join("; ", failed) + " (schedule " + schedule.name() + ")");
        }
    }

    private void playFaults(Schedule schedule, List<Reason> failed) {
        List<Effect> effects = new ArrayList<>();
        SchedulePlayer.play(schedule, cluster, timeouts.heartbeat(),
                random.named("schedule " + played++).generator(), new SchedulePlayer.Hands() {
                    @Override
                    public int apply(Fault fault, long planned) {
                        Effect effect = cluster.apply(fault).planned(planned);
                        effects.add(effect);
                        if (effect.tookEffect()) {
                            trials.struck(effect);
                        } else {
                            failed.add(refusal(effect));
                        }
                        return effects.size() - 1;
                    }

                    @Override
                    public void heal(int number) {
                        if (trials.inEffect().contains(effects.get(number))) {
                            one(effects.get(number));
                        }
                    }
                });
    }

    /**
     * Heals all faults, by probe, and waits until all nodes are up and one leads, and, if clients write, for an acknowledged write.
     *
     * @throws AssertionError if one of them does not come within max(10 s, 10 T_max)
     * @throws IllegalStateException if a disk fault on a product changed none of its calls
     */
    public void heal() {
        loads.goOn();
        if (trials.inEffect().isEmpty() && trials.open().kind() == TrialKind.QUIET) {
            return;
        }
        boolean links = mend();
        requireEffects();
        long deadline = cluster.now() + nodes.cap();
        boolean up = links && cluster.await(deadline, ClusterView::allUp);
        if (!up) {
            if (links) {
                trials.open().nodeDidNotRestart();
            }
            throw unhealed(Outcome.NOT_HEALED, links ? "a node did not restart" : "a link was not restored");
        }
        long healed = cluster.now();
        trials.open().healed(healed);
        boolean live = cluster.await(healed + nodes.cap(), nodes::isLed)
                && cluster.await(healed + nodes.cap(),
                        view -> loads.writing().map(load -> load.acknowledgedSince(healed)).orElse(true));
        if (!live) {
            throw unhealed(Outcome.NOT_RECOVERED, "the faults were healed, but the cluster did not elect a leader and"
                    + " acknowledge a write");
        }
        trials.open().live(cluster.now());
        trials.next(TrialKind.QUIET);
    }

    /** Begins to heal all; whether that could be verified where it shows at once. */
    private boolean mend() {
        boolean sound = true;
        windowEnds();
        cluster.control().ifPresent(control -> IntStream.range(0, cluster.world().nodes().size())
                .filter(control::isStopped).forEach(node -> cluster.apply(new Fault.Restart(node))));
        for (Effect effect : trials.inEffect()) {
            sound &= one(effect);
        }
        nodes.found();
        return sound;
    }

    /** Fails the test if a heal has shown that a fault did not take effect. */
    void requireEffects() {
        if (!ineffective.isEmpty()) {
            String why = String.join("; ", ineffective);
            ineffective.clear();
            throw new IllegalStateException(why);
        }
    }

    private void windowEnds() {
        OpenTrial open = trials.open();
        if (open.kind() != TrialKind.SCHEDULE && open.kind() != TrialKind.QUIET && !nodes.leads()) {
            open.outcome(Outcome.CENSORED, Reason.own("the fault was healed before a new leader was elected"));
        }
        open.windowEnds(cluster.now());
    }

    private boolean one(Effect effect) {
        Effect after = cluster.heal(effect);
        trials.healed(effect, after);
        if (!after.tookEffect()) {
            ineffective.add(refusal(after).text());
            trials.open().faultFailed(refusal(after));
        }
        return after.healed() > 0;
    }

    private AssertionError unhealed(Outcome outcome, String why) {
        String told = why + " within " + Numbers.duration(nodes.cap());
        trials.open().outcome(outcome, Reason.own(told));
        trials.next(TrialKind.SCHEDULE);
        return new AssertionError(told);
    }

    /** After a test: heals without waiting for a leader. */
    void healAtTheEnd() {
        if (!trials.inEffect().isEmpty()) {
            mend();
        }
    }
}

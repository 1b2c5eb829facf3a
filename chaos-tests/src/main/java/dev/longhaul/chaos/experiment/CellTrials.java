package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.ClusterView.NodeView;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.Rounds;
import dev.longhaul.chaos.scenario.Trial;
import dev.longhaul.chaos.scenario.TrialResult;
import dev.longhaul.chaos.scenario.Trials;
import dev.longhaul.chaos.schedule.Schedule;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.decision.Withdrawn.Meanwhile;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Runs the trials of one cell on one cluster: cold start, then faults in turn, quiet time, and writes. What a verdict hangs on comes first: kills
 * and cut-offs. Where there is time for all of them a window of writes comes whenever a node leads that has none yet, so that most leaders are
 * placed by the cut-offs that are wanted anyway.
 */
final class CellTrials {
    /**
     * After so many trials in a row without a leader the rest is left out, or the rest of a kind after so many of that kind: more of them would only say
     * the same.
     */
    private static final int HOPELESS = 2;
    /** So many trials with a fault run even where time is short: one of each way to lose the active node, or both cut-offs without protection. */
    private static final int AT_LEAST = 2;
    /** Kills and cut-offs of Longhaul's own nodes before the rarer faults, which show what its protections do. */
    private static final int BEFORE_RARER = 3;
    /** So much longer than a limit has to be looked to see that it is missed. */
    private static final long BEYOND = 2_000_000_000L;
    /** After so many trials in a row that the machine spoilt the rest is left out. */
    private static final int IN_VAIN = 2;
    /** So many times a median needs for its interval; who asks for fewer wants a look, not a figure. */
    static final int FOR_AN_INTERVAL = 6;
    private static final long SECOND = 1_000_000_000;
    private static final String NO_LEADER = HOPELESS + " consecutive trials ended without a leader";
    static final String NO_TIME = "no time left";
    private static final List<TrialKind> RARER = List.of(TrialKind.DEAF, TrialKind.MUTE, TrialKind.BRIDGE);

    private final Cluster cluster;
    private final CellPlan plan;
    private final Trials trials;
    private final TrialDurations pace;
    private final Streams random;
    private final CellTime time;
    private final long revocation;
    private final TrialLog log;
    private final ClusterRecorder flight;
    private final Set<Integer> written = new HashSet<>();
    private final Set<Integer> rewritten = new HashSet<>();
    private final Map<TrialKind, Integer> repeats = new EnumMap<>(TrialKind.class);
    /** Kinds that have a time-to-leader. */
    private final Set<TrialKind> timed = EnumSet.noneOf(TrialKind.class);
    /** Kinds of Longhaul's own nodes of which enough are asked for, on this cluster and before. */
    private final Set<TrialKind> forAFigure = EnumSet.noneOf(TrialKind.class);
    private final InexactTrials inexact = new InexactTrials();
    private int leaderless;
    /** Trials in a row without a leader, by kind. */
    private final Map<TrialKind, Integer> vain = new EnumMap<>(TrialKind.class);
    private boolean hopeless;
    private int begun;
    private boolean watched;
    private boolean withdrawing;
    /** Whether a leader that had changed was read as one. */
    private boolean proven;
    /** To open another cluster costs more than the first losses in this one, and says nothing without them. */
    private boolean keepsTurn = true;
    /** Lost leaders in a row that do not count because the machine was late, though nothing else of the run was at work. */
    private int strained;

    /**
     * @param time but for the first ones no trial begins that is expected to end after the cell's share of it
     * @param revocation how long a withdrawn secret may be honoured, ns: it is looked for a little longer
     */
    CellTrials(Cluster cluster, CellPlan plan, Streams random, CellTime time, long revocation, TrialLog log,
            ClusterRecorder flight) {
        this.cluster = cluster;
        this.plan = plan;
        this.trials = plan.in(cluster.world());
        this.pace = new TrialDurations(trials);
        this.random = random;
        this.time = time;
        this.revocation = revocation;
        this.log = log;
        this.flight = flight;
        Plan.LOSSES.stream()
                .filter(kind -> plan.cell().own()
                        && plan.count(kind) + log.counted(plan.cell(), kind) >= FOR_AN_INTERVAL)
                .forEach(forAFigure::add);
    }

    /** @param opened when the cluster's first node was started, ns since the run's origin */
    void run(long opened) {
        if (!plan.cell().own() && !isSeenToLead()) {
            log.notMeasured(plan.cell(),
                    "no leader was detected within " + trials.cap(TrialKind.KILL) / SECOND
                            + " s. Either no node was elected, or no log line matches"
                            + " the descriptor's 'role: Leader' pattern");
            return;
        }
        if (plan.count(TrialKind.COLD_START) > 0) {
            run(TrialKind.COLD_START, name -> trials.coldStart(opened, flight.lastUp()));
        }
        loseLeaders();
        writeUnderPresentLeader();
        for (int i = 0; i < plan.count(TrialKind.QUIET) && !isSpoilt() && isDue(Trials.LEAST_QUIET); i++) {
            run(TrialKind.QUIET, name -> trials.quietUntil(cluster.now(), time.spare().getAsLong()));
        }
        withdraw();
        playSchedules();
        writeUnderTheOthers();
    }

    /** Says what will not run, if anything, and why. */
    void end() {
        log.ended(plan.cell(), this::whyLeftOut);
    }

    /** Says which kinds more time would not help, and why; returns whether it would help the others. */
    boolean endWhatIsVain() {
        if (isOver()) {
            return false;
        }
        log.ended(plan.cell(), this::isVain, this::whyLeftOut);
        return true;
    }

    private boolean isSeenToLead() {
        return cluster.await(cluster.now() + trials.cap(TrialKind.KILL), Service.of(cluster)::isSeen);
    }

    private void loseLeaders() {
        Deque<TrialKind> faults = inTurn();
        int least = Math.max(AT_LEAST, (int) losses());
        keepsTurn = !faults.isEmpty();
        for (int i = 0; !faults.isEmpty() && !isOver()
                && (i < least || areTheLast(faults) ? ends(faults.peek()) : fits(faults.peek())); i++) {
            if (i >= least && fits(length(faults) + pace.of(TrialKind.WRITES)) && sparesWindow(length(faults))) {
                writeUnderPresentLeader();
            }
            keepsTurn = i + 1 < least;
            TrialKind kind = faults.remove();
            TrialResult result = run(kind, name -> trials.fault(kind, name, log.counted(plan.cell(), kind)));
            boolean late = result.late(plan.cell().timeouts());
            if (result.valid() && !late) {
                timed.add(kind);
            }
            // one that is late still counts in all else: it is made up for where there would be no time-to-leader at all, or where many are asked for
            boolean wanting = !result.valid() && strained == 0
                    || late && strained == 0 && !timed.contains(kind) && !faults.contains(kind)
                            && cluster.faultsAreCheap()
                    || strained == 0 && lacksExactOne(kind);
            if (isVain(kind)) {
                faults.removeIf(kind::equals);
            } else if (wanting && repeats.merge(kind, 1, Integer::sum) <= plan.count(kind)) {
                if (repeats.get(kind) == 1 && !timed.contains(kind)) {
                    // without any there is no verdict, and the time may end before its turn comes again
                    faults.addFirst(kind);
                    least++;
                } else {
                    faults.add(kind);
                }
                log.again(plan.cell(), kind);
            }
        }
        keepsTurn = false;
    }

    private long length(Deque<TrialKind> faults) {
        return faults.stream().mapToLong(pace::of).sum();
    }

    /** To go on with them later, on another cluster, would take longer than they do. */
    private boolean areTheLast(Deque<TrialKind> faults) {
        return forAFigure.contains(faults.peek()) && length(faults) < trials.opening();
    }

    /** Whether the latest trial has left one time to a leader fewer than are planned, by the rule of the report. */
    private boolean lacksExactOne(TrialKind kind) {
        return forAFigure.contains(kind) && cluster.faultsAreCheap()
                && flight.latest().filter(inexact::isOneMore).isPresent();
    }

    /** Whether there is time for a window of writes that may be an extra, after what takes so long. */
    private boolean sparesWindow(long before) {
        if (written.isEmpty() || !plan.cell().own()) {
            return true;
        }
        return written.size() < plan.count(TrialKind.WRITES)
                && (!trials.nodesAreNear() || time.spares(cluster.now(), before + pace.of(TrialKind.WRITES)));
    }

    /** One in quiet, one with a region cut off, one with the leader's region lost: what is left of the limit says whether it is kept. */
    private void withdraw() {
        withdrawing = true;
        for (int i = 0; i < plan.count(TrialKind.WITHDRAWAL) && !isOver() && ends(TrialKind.WITHDRAWAL); i++) {
            Meanwhile meanwhile = Meanwhile.values()[i];
            if (meanwhile != Meanwhile.REGION_LOST
                    || fits(pace.of(TrialKind.REGION_LOSS) + pace.of(TrialKind.WITHDRAWAL))) {
                run(TrialKind.WITHDRAWAL, name -> trials.withdrawal(name, meanwhile, revocation + BEYOND));
            }
        }
    }

    private void playSchedules() {
        Rounds rounds = plan.rounds();
        int played = 0;
        for (int round = 0; round < rounds.count(); round++) {
            List<Schedule> schedules = rounds.round(round);
            for (int i = 0; i < schedules.size(); i++) {
                Schedule schedule = schedules.get(i);
                long estimate = trials.estimate(schedule);
                boolean spare = played > 0 || !rounds.isNamed(i) && !timed.isEmpty();
                if (isOver() || !ends(estimate) || spare && !fits(estimate)) {
                    if (rounds.endless() && hopeless) {
                        log.brokenOff(plan.cell(), NO_LEADER);
                    }
                    return;
                }
                log.playing(schedule);
                run(TrialKind.SCHEDULE, name -> trials.schedule(schedule, name));
                played++;
            }
        }
    }

    /** One of each way to lose the active node in turn, so that a run cut short still has some of each. */
    private Deque<TrialKind> inTurn() {
        Deque<TrialKind> turns = new ArrayDeque<>();
        int most = Plan.LOSSES.stream().mapToInt(plan::count).max().orElse(0);
        int before = plan.cell().own() ? Math.min(BEFORE_RARER, most) : most;
        for (int round = 0; round <= most; round++) {
            if (round == before) {
                RARER.forEach(kind -> turns.addAll(Collections.nCopies(plan.count(kind), kind)));
            }
            for (TrialKind kind : Plan.LOSSES) {
                if (round < plan.count(kind)) {
                    turns.add(kind);
                }
            }
        }
        return turns;
    }

    private boolean isVain(TrialKind kind) {
        return vain.getOrDefault(kind, 0) >= HOPELESS;
    }

    /** How many ways to lose the active node are planned: where one of them leaves no leader, as the loss of the only database does, others may. */
    private long losses() {
        return Plan.LOSSES.stream().filter(kind -> plan.count(kind) > 0).count();
    }

    private boolean fits(TrialKind kind) {
        return fits(pace.of(kind));
    }

    /** Beside the quiet time, the window of writes and the withdrawals without which there is no verdict. */
    private boolean fits(long estimate) {
        long quiet = plan.count(TrialKind.QUIET) == 0 || watched ? 0 : Trials.LEAST_QUIET;
        long writes = plan.count(TrialKind.WRITES) == 0 || !written.isEmpty() ? 0 : pace.of(TrialKind.WRITES);
        long withdrawals = withdrawing ? 0 : plan.count(TrialKind.WITHDRAWAL) * pace.of(TrialKind.WITHDRAWAL);
        time.turns().take();
        return time.fits(cluster.now(), quiet + writes + withdrawals + estimate) && ends(estimate);
    }

    /** Whether a trial that has to run is over before the run has to be. */
    private boolean ends(TrialKind kind) {
        return ends(pace.of(kind));
    }

    private boolean ends(long estimate) {
        time.turns().take();
        return time.ends(cluster.now(), estimate);
    }

    /** What a verdict needs beside lost leaders may go beyond the cell's share, but not while other worlds wait for their first ones. */
    private boolean isDue(long estimate) {
        return ends(estimate) && (!time.turns().scarce() || time.fits(cluster.now(), estimate));
    }

    private boolean isSpoilt() {
        return strained >= IN_VAIN;
    }

    /** Whether more trials would say no more. */
    private boolean isOver() {
        return hopeless || isSpoilt();
    }

    private String whyLeftOut(TrialKind kind) {
        return isSpoilt() ? Spoilt.WHY : hopeless || isVain(kind) ? NO_LEADER : NO_TIME;
    }

    private void writeUnderPresentLeader() {
        ClusterView view = cluster.view();
        if (!isOver() && plan.count(TrialKind.WRITES) > 0
                && Service.of(cluster).isThere(view, Optional.empty(), cluster.now())
                && isDue(pace.of(TrialKind.WRITES)) && sparesWindow(0) && written.add(view.leader())) {
            write(view.leader());
        }
    }

    private void writeUnderTheOthers() {
        for (int node : cluster.world().nodesWith(NodeRole.VOTER)) {
            while (canPlaceLeaders() && plan.count(TrialKind.WRITES) > 0 && !isOver()
                    && ends(TrialKind.WRITES) && time.fits(cluster.now(), pace.of(TrialKind.WRITES))
                    && sparesWindow(0) && written.add(node)) {
                write(node);
            }
        }
    }

    private boolean canPlaceLeaders() {
        return cluster.faultsAreCheap() && !cluster.view().isLeaderless();
    }

    /** A window that is not valid is repeated once, when the node leads again or at the end. */
    private void write(int leader) {
        long until = time.share().getAsLong() - trials.estimate(TrialKind.WRITES);
        TrialResult result = run(TrialKind.WRITES, name -> trials.writes(leader, name, until));
        if (!result.valid() && strained == 0 && rewritten.add(leader)) {
            written.remove(leader);
            log.again(plan.cell(), TrialKind.WRITES);
        }
    }

    /** A node of another system may end by itself, or not start again: that is a result, and what came after it would be none. */
    private void refuseRemains(TrialResult result) {
        if (!plan.cell().own() && result.outcome() == Outcome.NOT_HEALED && !cluster.view().allUp()) {
            throw new ClusterFailure("a node of " + plan.cell().system() + " exited unexpectedly or did not restart: "
                    + cluster.view().nodes().stream().filter(node -> !node.up()).map(this::named)
                            .collect(Collectors.joining(", ")));
        }
    }

    private String named(NodeView node) {
        String words = cluster.lastWords(node.id());
        return "n" + node.id() + (words.isEmpty() ? "" : " with " + words);
    }

    private static boolean isLeaderless(TrialResult result) {
        return result.outcome() == Outcome.CENSORED || result.outcome() == Outcome.FAILED_TO_START;
    }

    /** The first leader that is lost also shows whether the next one is seen; before, nothing of the cluster is on record. */
    private void prove(TrialKind kind, TrialResult result) {
        if (!proven && Plan.LOSSES.contains(kind)) {
            cluster.compareLeaders();
            proven = !isLeaderless(result);
            flight.release();
        }
    }

    private TrialResult run(TrialKind kind, Function<String, Trial> made) {
        time.turns().take();
        long asked = System.nanoTime();
        String name = log.nextName();
        Streams streams = random.named(kind + "-" + begun++);
        cluster.trial(name);
        try {
            TrialResult result = made.apply(name).run(cluster, streams);
            prove(kind, result);
            log.ended(cluster, plan, kind, name, streams.seed(), flight, result);
            pace.took(kind, result.phases().end() - result.begun());
            strain(kind, result, time.turns().after(plan.cell().timeouts(), asked));
            watched |= kind == TrialKind.QUIET;
            boolean without = isLeaderless(result);
            leaderless = without ? leaderless + 1 : 0;
            vain.put(kind, without ? vain.getOrDefault(kind, 0) + 1 : 0);
            hopeless |= leaderless >= HOPELESS && (timed.isEmpty() || leaderless >= losses());
            refuseRemains(result);
            return result;
        } finally {
            cluster.trial("");
            if (!keepsTurn) {
                time.turns().pass();
            }
        }
    }

    /** A trial that does not count is repeated unless the machine would spoil that as well. */
    private void strain(TrialKind kind, TrialResult result, Turns.Strain strain) {
        if (kind == TrialKind.COLD_START) {
            return;
        }
        boolean counts = result.valid() && !result.late(plan.cell().timeouts());
        strained = !counts && strain == Turns.Strain.TOO_MUCH ? strained + 1 : 0;
        if (counts) {
            time.spoilt().wentWell(plan.cell().timeouts());
        } else if (strained == IN_VAIN) {
            time.spoilt().add(plan.cell().timeouts());
        }
    }
}

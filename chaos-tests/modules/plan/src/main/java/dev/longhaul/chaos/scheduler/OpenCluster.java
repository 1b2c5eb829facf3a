package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.trial.TrialType.Stage;
import java.util.Optional;

/**
 * A cluster as the {@link Scheduler} sees it. Its driver reports what it has done with the public methods, and the
 * scheduler answers by changing its state. Times are nanoseconds since the run's origin.
 */
public final class OpenCluster {
    /** A cluster passes from OPENING through the next four states for each step, and ends with CLOSING. */
    public enum State {
        OPENING,
        /** It waits for a step. */
        ASKING,
        /** It puts its leader where its step needs it, which takes little CPU time. */
        PREPARING,
        /** It waits for room on the host. The scheduler may take its step back, and it then asks again. */
        READY,
        RUNNING,
        CLOSING
    }

    /** A cluster without clients needs this share of the CPU time of a trial. */
    private static final double IDLE_SHARE = 0.25;

    public final Configuration configuration;
    /** Its number among the clusters of its configuration, from 1. */
    public final int number;
    public final long opened;

    State state = State.OPENING;
    long since;
    Optional<Step> step = Optional.empty();
    /** Whether its probes have stopped. */
    boolean quiet;
    /** How many steps it has run, and how many of them were failovers. */
    int steps;
    int failovers;
    /** Whether its links have been stretched to another distance, from which a cluster does not return. */
    boolean stretched;
    /** How long it took to prepare its step. */
    long preparation;

    OpenCluster(Configuration configuration, int number, long now) {
        this.configuration = configuration;
        this.number = number;
        opened = now;
        since = now;
    }

    OpenCluster copy(Configuration ofCopy) {
        OpenCluster copy = new OpenCluster(ofCopy, number, opened);
        copy.enter(state, since);
        copy.step = step;
        copy.quiet = quiet;
        copy.steps = steps;
        copy.failovers = failovers;
        copy.stretched = stretched;
        return copy;
    }

    public State state() {
        return state;
    }

    /** Returns the step that it prepares or runs. */
    public Step step() {
        return step.orElseThrow();
    }

    /** It wants its next step. A step that has no result stays wanted. */
    public void ask(long now) {
        if (state != State.CLOSING) {
            boolean finished = is(State.RUNNING) && !configuration.agenda().wanted().contains(step());
            failovers += finished && step().is(Stage.FAILOVER) ? 1 : 0;
            step = Optional.empty();
            enter(State.ASKING, now);
        }
    }

    /** Its probes have stopped, so it disturbs no other cluster until its next step starts. */
    public void rest() {
        quiet = !is(State.RUNNING) && !is(State.CLOSING);
    }

    public boolean isQuiet() {
        return quiet;
    }

    /** Its step can start. */
    public void ready(long now) {
        if (is(State.PREPARING)) {
            preparation = now - since;
            enter(State.READY, now);
        }
    }

    /** It takes no further step, and finishes its watch and its read-back. */
    public void leave(long now) {
        step = Optional.empty();
        quiet = false;
        enter(State.CLOSING, now);
    }

    void assign(Step next, long now) {
        step = Optional.of(next);
        enter(State.PREPARING, now);
        // A cold start is already under way.
        if (next.is(Stage.START)) {
            start(now);
        }
    }

    void start(long now) {
        quiet = false;
        steps++;
        stretched |= step().is(Stage.DISTANCE);
        enter(State.RUNNING, now);
    }

    private void enter(State next, long now) {
        state = next;
        since = now;
    }

    boolean is(State other) {
        return state == other;
    }

    boolean has(Stage stage) {
        return step.filter(one -> one.is(stage)).isPresent();
    }

    boolean needsIdleHost() {
        return step.filter(Step::alone).isPresent();
    }

    /** Returns whether it uses its whole share. A ready cluster does not, because it rests unless it may start. */
    boolean works() {
        return !quiet && !is(State.READY);
    }

    /** Returns how many cores it keeps busy now. */
    double load() {
        return configuration.cores() * (works() ? 1 : IDLE_SHARE);
    }
}

package dev.longhaul.chaos.simulator.fuzz;

import dev.longhaul.chaos.simulator.Timeline;
import dev.longhaul.chaos.simulator.Violation;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Plays cases and shrinks those that end badly. */
public final class Fuzzer {
    public static final long FIRST_SEED = 1;
    /** From this one on the nodes run Paxos. */
    public static final long FIRST_PAXOS_SEED = 1_000_000_000_000_000L;
    /** How many plays shrinking may take. */
    private static final int MOST_PLAYS = 1000;
    /** An exception that a core or the simulator threw by itself, or a heap that it filled. */
    private static final String ASSERTION = "assertion";

    private Fuzzer() {
    }

    /** Plays the case of a seed. */
    public static Finding play(long seed) {
        return play(Case.of(seed), Timeline.NONE);
    }

    /**
     * Plays the case of a seed and tells it.
     *
     * @param kept numbers of the steps that are done; empty: all
     * @throws IllegalArgumentException if there is no such step
     */
    public static Finding replay(long seed, Optional<List<Integer>> kept, Consumer<String> lines) {
        Case what = kept.map(Case.of(seed)::keeping).orElseGet(() -> Case.of(seed));
        lines.accept("seed " + seed + ": " + what.text());
        Finding found = play(what, new Timeline(lines));
        return new Finding(seed, found.invariant(), found.text(), found.events(), found.hash(), found.decided(), kept);
    }

    private static Finding play(Case what, Timeline timeline) {
        Played play = Played.of(what, timeline);
        String invariant = "";
        String text = "";
        try {
            play.run();
        } catch (Violation violated) {
            invariant = violated.invariant();
            text = violated.getMessage();
        } catch (RuntimeException | AssertionError | VirtualMachineError thrown) {
            invariant = ASSERTION;
            text = thrown.toString();
        }
        return new Finding(what.seed(), invariant, text, play.simulation.events(),
                Long.toHexString(play.simulation.traceHash()), play.decided(), Optional.empty());
    }

    /** The same violation with as few steps as can be found in bounded time; what has no end stays as it is. */
    public static Finding shrink(Finding found) {
        if (found.invariant().equals(Finding.ENDLESS)) {
            return found;
        }
        Case what = Case.of(found.seed());
        List<Integer> all = IntStream.range(0, what.steps().size()).boxed().toList();
        List<Integer> kept = new Shrinker(MOST_PLAYS).least(all,
                fewer -> play(what.keeping(fewer), Timeline.NONE).invariant().equals(found.invariant()));
        if (kept.size() == all.size()) {
            return found;
        }
        Finding least = play(what.keeping(kept), Timeline.NONE);
        return new Finding(found.seed(), least.invariant(), least.text(), least.events(), least.hash(),
                least.decided(), Optional.of(kept));
    }

    /** What is done in the case of a seed, line by line. */
    public static List<String> steps(long seed, Optional<List<Integer>> kept) {
        Case what = kept.map(Case.of(seed)::keeping).orElseGet(() -> Case.of(seed));
        return what.steps().stream().map(FuzzStep::text).toList();
    }

    /**
     * Plays seeds one after the other until one is violated. The tests of mutants call this by reflection.
     *
     * @param forNanos no seed is begun after so much processor time of this thread: on a busy machine others have the rest
     * @return null if none was, else {@code seed=.. invariant=.. events=.. text=..}
     */
    public static String firstViolation(long fromSeed, int seeds, long forNanos) {
        ThreadMXBean times = ManagementFactory.getThreadMXBean();
        long begun = times.getCurrentThreadCpuTime();
        for (int i = 0; i < seeds && times.getCurrentThreadCpuTime() - begun < forNanos; i++) {
            Finding found = play(fromSeed + i);
            if (!found.clean()) {
                return "seed=" + found.seed() + " invariant=" + found.invariant() + " events=" + found.events()
                        + " text=" + found.text();
            }
        }
        return null;
    }
}

package dev.longhaul.chaos.input;

import dev.longhaul.regions.Distances;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.text.Doubts;
import dev.longhaul.text.Durations;
import dev.longhaul.text.NumberText;
import dev.longhaul.text.WordList;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Interprets {@code -Ddistances}: the RTTs at which a run measures its clusters, apart from their own. */
public final class DistanceChoices {

    private static final String NONE = "none";
    private static final long MILLISECOND = 1_000_000;
    private static final long LONGEST = 2000 * MILLISECOND;
    /** About the RTT between opposite sides of the earth. */
    private static final long FAR = 300 * MILLISECOND;
    private static final int FURTHER = 3;

    private DistanceChoices() {
    }

    static Setting<List<Long>> setting(String group) {
        return Setting.of(group, "distances", "RTTS", DistanceChoices::parse).shownDefault("automatic")
                .ignoredIn(Mode.SCENARIO).refusedIn(Mode.CHAOS, "chaos mode runs only schedules. Use 'longhaul run'.")
                .refusedIn(Mode.EXISTING_CLUSTER, "Longhaul cannot change the RTTs of an existing cluster.")
                .refusedIn(Mode.NO_PROXY, "without a proxy, Longhaul cannot change the RTTs. Remove -Dproxy=none.")
                .help("[Further RTTs](../guides/tune-timeouts.md#what-distance-costs) in ms at which to measure each"
                        + " running cluster, such as `80,150,300`, or `none`. By default, a study measures three,"
                        + " and the default run simulates a range.");
    }

    /** Parses a list of RTTs in ms, or {@code none}, and returns nanoseconds in ascending order. */
    public static List<Long> parse(String name, String text) {
        if (text.equals(NONE)) {
            return List.of();
        }
        List<Long> rtts = WordList.list(text).stream().map(word -> rtt(name, text, word)).sorted().toList();
        if (rtts.stream().distinct().count() < rtts.size()) {
            throw new BadChoice(name, text, "an RTT is listed twice. Remove the duplicate.");
        }
        return rtts;
    }

    private static long rtt(String name, String text, String word) {
        NumberText.thousands(word).ifPresent(remark -> Doubts.raise(new BadChoice(name, text, remark)));
        long nanos;
        try {
            nanos = Durations.nanos(word, "ms");
        } catch (IllegalArgumentException wrong) {
            throw new BadChoice(name, text, "invalid RTT '" + word + "'. Use a list of RTTs in ms, such as 1,18,150.");
        }
        if (nanos < MILLISECOND || nanos > LONGEST || nanos % MILLISECOND != 0) {
            throw new BadChoice(name, text, "invalid RTT '" + word + "'. Use a whole number of milliseconds from 1 to "
                    + LONGEST / MILLISECOND + ".");
        }
        return nanos;
    }

    /** Returns whether the run stretches this topology, which it does only with its widest one. */
    public static boolean stretches(RunConfig config, World placed) {
        World widest = Collections.max(config.worlds(), Comparator.comparingLong(Distances::longest));
        boolean isWidest = placed.name().equals(widest.name()) || placed.name().startsWith(widest.name() + "/");
        boolean declined = config.find(Settings.DISTANCES).filter(List::isEmpty).isPresent();
        boolean supported = Stream.of(Mode.values()).filter(config.values()::isIn)
                .allMatch(Settings.DISTANCES::isUsedIn);
        return isWidest && !declined && supported && placed.sites().size() > 1
                && Distances.longest(placed) > 0 && !placed.clients().isEmpty();
    }

    /**
     * Returns the RTTs at which trials measure a system, in nanoseconds.
     *
     * @throws BadChoice if the user chose RTTs, and no topology has sites to move apart
     */
    public static List<Long> measured(RunConfig config, World placed, SystemChoice system) {
        Optional<List<Long>> chosen = config.find(Settings.DISTANCES).filter(rtts -> !rtts.isEmpty());
        if (chosen.isPresent() && config.worlds().stream().noneMatch(world -> stretches(config, world))) {
            throw config.values().error(Settings.DISTANCES,
                    "the topology needs clients and at least two sites. Choose another, or remove this property.");
        }
        if (!stretches(config, placed)) {
            return List.of();
        }
        long own = Distances.longest(placed);
        if (chosen.isPresent()) {
            return chosen.get().stream().filter(rtt -> Math.abs(rtt - own) >= MILLISECOND / 2).toList();
        }
        boolean partitions = config.faults().contains(TrialKind.CUT_OFF)
                && config.suites().contains(Suite.TIME_TO_LEADER);
        boolean candidate = config.values().has(Settings.STUDY) && !system.isBuiltIn() && system.fill().isEmpty();
        return candidate && partitions ? further(own) : List.of();
    }

    /** Returns RTTs in equal ratios up to {@link #FAR}, or up to three times an RTT that is already long. */
    static List<Long> further(long own) {
        double ratio = (double) Math.max(FAR, FURTHER * own) / own;
        return IntStream.rangeClosed(1, FURTHER).mapToObj(step -> round(own * Math.pow(ratio, (double) step / FURTHER)))
                .distinct().toList();
    }

    /** Rounds nanoseconds to whole milliseconds with two significant digits. */
    public static long round(double nanos) {
        long whole = Math.max(1, Math.round(nanos / MILLISECOND));
        return new BigDecimal(whole).round(new MathContext(2)).longValue() * MILLISECOND;
    }
}

package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Timeouts;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a system's own settings express an election timeout range and a heartbeat. All times in nanoseconds.
 *
 * @param usual what it does without any setting
 * @param shortest least MIN of a range
 * @param longest greatest MIN
 * @param step MIN is a whole multiple of it
 * @param spread MAX is so many times MIN, always
 * @param heartbeat share of MIN, where nobody chooses one; 0 if the heartbeat of {@code usual} holds for every MIN
 * @param leastHeartbeat least share of MIN that can be chosen
 * @param mostHeartbeat greatest share of MIN that can be chosen
 * @param arguments added to the command where a range is chosen
 * @param text stands for {@code ${timeouts}} in files where a range is chosen; nothing stands there else
 * @param timer how followers go by the range
 * @param unsupported what it takes beyond {@code longest}
 * @param settings the product's own settings; empty if the descriptor declares none
 */
public record Timing(Timeouts usual, long shortest, long longest, long step, double spread, double heartbeat,
        double leastHeartbeat, double mostHeartbeat, List<Template> arguments, Template text, FollowerTimer timer,
        Optional<Unsupported> unsupported, Optional<NodeTiming> settings) {
    /** Creates the timing of a system that declares no settings of its own. */
    public Timing(Timeouts usual, long shortest, long longest, long step, double spread, double heartbeat,
            double leastHeartbeat, double mostHeartbeat, List<Template> arguments, Template text, FollowerTimer timer,
            Optional<Unsupported> unsupported) {
        this(usual, shortest, longest, step, spread, heartbeat, leastHeartbeat, mostHeartbeat, arguments, text, timer,
                unsupported, Optional.empty());
    }

    /** What texts of a chosen range can name. */
    static final List<String> NAMES = List.of("timeout.min", "timeout.max", "timeout.heartbeat", "timeout.steps");
    private static final double ROUNDING = 1e-9;
    private static final long MILLISECOND = 1_000_000;

    /**
     * Settings that a product takes though its maker does not support them.
     *
     * @param longest greatest MIN of them, ns
     * @param source who says so, and where
     */
    public record Unsupported(long longest, String source) {}

    /**
     * The range as this system can have it: with its own heartbeat, unless another than the half of MIN was asked for.
     *
     * @param system its name, for the refusal
     * @throws IllegalArgumentException with the legal range and the nearest value, if it cannot have it
     */
    public Timeouts of(String system, Timeouts wanted) {
        if (!wanted.terms().isEmpty()) {
            return ofTerms(system, wanted.terms());
        }
        if (!takesRanges() && settings.isPresent() && !wanted.equals(usual)) {
            return inTerms(system, wanted, settings.get());
        }
        long stepped = Math.max(shortest, Math.round((double) wanted.min() / step) * step);
        long min = stepped <= longest || unsupported.filter(beyond -> stepped <= beyond.longest()).isPresent()
                ? stepped
                : longest;
        boolean chosen = wanted.heartbeat() != wanted.min() / 2;
        double share = chosen ? (double) wanted.heartbeat() / wanted.min() : heartbeat;
        double legal = Math.min(mostHeartbeat, Math.max(leastHeartbeat, share));
        Timeouts nearest = new Timeouts(min, Math.round(min * spread),
                heartbeat == 0 ? usual.heartbeat() : whole(min * legal));
        boolean same = nearest.min() == wanted.min() && nearest.max() == wanted.max()
                && (Math.abs(share - legal) < ROUNDING || wanted.heartbeat() == nearest.heartbeat());
        if (!same) {
            throw new IllegalArgumentException(system + " does not support the election timeout " + wanted.label()
                    + ": " + range() + ". The nearest supported setting is " + nearest.min() / MILLISECOND + "-"
                    + nearest.max() / MILLISECOND + (chosen ? "/" + milliseconds(nearest.heartbeat()) : ""));
        }
        return timer == FollowerTimer.TICKS ? inHeartbeats(nearest) : nearest;
    }

    /**
     * Returns the timeouts for settings in the product's terms, such as {@code ttl=60}.
     *
     * @throws IllegalArgumentException if the system cannot have them
     */
    public Timeouts ofTerms(String system, String terms) {
        return settings.orElseThrow(() -> new IllegalArgumentException("the descriptor of " + system + " declares no"
                + " timing settings. " + (takesRanges() ? "Use MIN-MAX." : "Longhaul cannot change its timeouts.")))
                .of(Terms.parse(terms));
    }

    /** A product that has only its own settings takes a range that some values of them give exactly. */
    private static Timeouts inTerms(String system, Timeouts wanted, NodeTiming own) {
        Timeouts nearest = own.of(own.tuning().ofRange(wanted));
        if (nearest.min() != wanted.min() || nearest.max() != wanted.max()
                || wanted.heartbeat() != wanted.min() / 2 && wanted.heartbeat() != nearest.heartbeat()) {
            throw new IllegalArgumentException("no setting of " + system + " gives the range " + wanted.label()
                    + ". The nearest one is " + nearest.label());
        }
        return nearest;
    }

    /** Whether the descriptor turns a range into a setting. */
    public boolean takesRanges() {
        return !arguments.isEmpty() || !text.text().isBlank();
    }

    /** The timeouts with the product's defaults. They differ from {@link #usual} if the descriptor sets others. */
    public Timeouts shipped() {
        return settings.map(NodeTiming::shipped).orElse(usual);
    }

    Timing with(Timeouts actual, NodeTiming own) {
        return new Timing(actual, shortest, longest, step, spread, heartbeat, leastHeartbeat, mostHeartbeat, arguments,
                text, timer, unsupported, Optional.of(own));
    }

    /** What stands for {@code ${timeouts}} in the files of nodes with these timeouts. */
    public String fileText(Timeouts chosen) {
        return chosen.terms().isEmpty()
                ? text.with(values(chosen))
                : settings.orElseThrow().tuning().text(Terms.parse(chosen.terms()));
    }

    /** What is added to the command of nodes with these timeouts. */
    public List<String> commandArguments(Timeouts chosen) {
        return chosen.terms().isEmpty()
                ? arguments.stream().map(word -> word.with(values(chosen))).toList()
                : settings.orElseThrow().tuning().arguments(Terms.parse(chosen.terms()));
    }

    /** What the product makes of it: as many heartbeats as there is room for. */
    private Timeouts inHeartbeats(Timeouts setting) {
        long min = setting.min() / setting.heartbeat() * setting.heartbeat();
        return new Timeouts(min, Math.round(min * spread), setting.heartbeat());
    }

    /** Returns the timeouts with which the built-in node's followers wait as long as this system's do. */
    public Timeouts builtInTimeouts(Timeouts setting) {
        return timer == FollowerTimer.TICKS
                ? new Timeouts(timer.shortest(setting), timer.longest(setting), setting.heartbeat(), false,
                        setting.terms())
                : setting;
    }

    /** Returns the election timer that goes with {@link #builtInTimeouts}. */
    public ElectionTimer builtInTimer() {
        return timer == FollowerTimer.LAST_CONTACT ? ElectionTimer.LAST_CONTACT : ElectionTimer.RESET;
    }

    /** What people have to know who chose this range. */
    public Optional<String> warning(String system, Timeouts chosen) {
        return unsupported.filter(beyond -> chosen.min() > longest)
                .map(beyond -> "the vendor of " + system + " does not support an election timeout of "
                        + chosen.range().label()
                        + " ms: " + beyond.source() + ". The supported minimum timeout is " + milliseconds(shortest)
                        + " to " + milliseconds(longest) + " ms");
    }

    /** Heartbeats are whole milliseconds, as settings of systems are. */
    private static long whole(double nanos) {
        return Math.max(1, (long) (nanos / MILLISECOND + ROUNDING)) * MILLISECOND;
    }

    private String range() {
        String heartbeats = leastHeartbeat == mostHeartbeat
                ? "the heartbeat interval must be " + (heartbeat == 0
                        ? milliseconds(usual.heartbeat()) + " ms"
                        : percent(heartbeat) + " of the minimum")
                : "the heartbeat interval must be " + percent(leastHeartbeat) + " to " + percent(mostHeartbeat)
                        + " of the minimum";
        return "the minimum must be " + milliseconds(shortest) + " to " + milliseconds(longest) + " ms in steps of "
                + milliseconds(step) + " ms, the maximum must be " + plain(BigDecimal.valueOf(spread))
                + " times the minimum, and " + heartbeats;
    }

    private static String percent(double share) {
        return plain(BigDecimal.valueOf(Math.round(share * 1000), 1)) + "%";
    }

    /** What sets a chosen range, in the product's own words; empty where nothing does. */
    public String words(Timeouts chosen) {
        return Stream.concat(commandArguments(chosen).stream(), Stream.of(fileText(chosen)))
                .map(words -> words.strip().replaceAll("\\s*\n\\s*", ", "))
                .filter(words -> !words.isEmpty()).collect(Collectors.joining(" "));
    }

    /** What the texts of a chosen range have for their names. */
    public Map<String, String> values(Timeouts chosen) {
        return Map.of("timeout.min", milliseconds(chosen.min()), "timeout.max", milliseconds(chosen.max()),
                "timeout.heartbeat", milliseconds(chosen.heartbeat()), "timeout.steps",
                Long.toString(chosen.min() / step));
    }

    private static String milliseconds(long nanos) {
        return plain(BigDecimal.valueOf(nanos, 6));
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}

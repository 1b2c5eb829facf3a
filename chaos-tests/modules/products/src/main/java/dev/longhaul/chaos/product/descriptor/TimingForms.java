package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads how election timeouts map to a system's own settings. */
final class TimingForms {
    static final String[] KEYS = {"usual", "shortest", "longest", "step", "spread", "heartbeat", "arguments", "text",
            "timer", "unsupported", TuningFiles.KEY};
    private static final long MILLISECOND = 1_000_000;
    private static final long LONGEST = 3600_000_000_000L;

    /** All that is said of a system whose timeouts stay as they are. */
    private static final List<String> FIXED = List.of("usual", "spread", "heartbeat", "timer", TuningFiles.KEY);
    private static final Map<String, FollowerTimer> TIMERS = new TreeMap<>(Map.of("reset", FollowerTimer.RESET,
            "last-contact", FollowerTimer.LAST_CONTACT, "ticks", FollowerTimer.TICKS));
    private static final double USUAL_SPREAD = 2;
    private static final double USUAL_HEARTBEAT = 0.1;

    private TimingForms() {
    }

    /** Of a system that has no setting, or one that the descriptor does not use. */
    private static Timing fixed(long usual, double spread, Heartbeat heartbeat, FollowerTimer timer) {
        Template nothing = Template.of("", Timing.NAMES);
        return new Timing(new Timeouts(usual, Math.round(usual * spread), heartbeat.usual()), usual, usual, usual,
                spread, heartbeat.share(), heartbeat.share(), heartbeat.share(), List.of(), nothing, timer,
                Optional.empty());
    }

    /** For a system that is known only by the time that it needs to fail over. */
    static Timing fixed(long failover) {
        return fixed(failover, 1, new Heartbeat(Math.round(failover * USUAL_HEARTBEAT), USUAL_HEARTBEAT, 0, 0),
                FollowerTimer.RESET);
    }

    /** The default interval, and the fractions of MIN. The fractions are 0 if the interval does not depend on MIN. */
    private record Heartbeat(long usual, double share, double least, double most) {}

    private static Heartbeat heartbeat(Fields timing, long usual, long shortest, String... keys) {
        if (timing.value("heartbeat") instanceof Yaml.Scalar) {
            return new Heartbeat(timing.duration("heartbeat", MILLISECOND, shortest - MILLISECOND), 0, 0, 0);
        }
        Fields heartbeat = timing.fields("heartbeat", keys);
        double share = heartbeat.share("usual", 0.001, 0.99);
        return new Heartbeat(Math.round(usual * share), share,
                heartbeat.has("least") ? heartbeat.share("least", 0.001, share) : 0.001,
                heartbeat.has("most") ? heartbeat.share("most", share, 0.99) : share);
    }

    static Timing read(Fields timing) {
        Timing declared = ranges(timing);
        return TuningFiles.read(timing).map(tuning -> declared.with(declared.usual(),
                new NodeTiming(tuning, declared.usual(), tuning.defaults(), List.of()))).orElse(declared);
    }

    private static Timing ranges(Fields timing) {
        long usual = timing.duration("usual", MILLISECOND, LONGEST);
        double spread = timing.has("spread") ? timing.number("spread", 1, 10) : USUAL_SPREAD;
        if (Stream.of(KEYS).filter(timing::has).allMatch(FIXED::contains)) {
            return fixed(usual, spread, timing.has("heartbeat")
                    ? heartbeat(timing, usual, usual, "usual")
                    : new Heartbeat(Math.round(usual * USUAL_HEARTBEAT), USUAL_HEARTBEAT, 0, 0), timer(timing));
        }
        long shortest = timing.duration("shortest", MILLISECOND, usual);
        Heartbeat heartbeat = heartbeat(timing, usual, shortest, "usual", "least", "most");
        long longest = timing.duration("longest", usual, LONGEST);
        return new Timing(new Timeouts(usual, Math.round(usual * spread), heartbeat.usual()), shortest, longest,
                timing.duration("step", MILLISECOND, usual), spread, heartbeat.share(), heartbeat.least(),
                heartbeat.most(), Forms.templates(timing, "arguments", Timing.NAMES),
                timing.has("text") ? Forms.template(timing, "text", Timing.NAMES) : Template.of("", Timing.NAMES),
                timer(timing),
                timing.has("unsupported") ? Optional.of(unsupported(timing, longest)) : Optional.empty());
    }

    private static FollowerTimer timer(Fields timing) {
        return timing.has("timer")
                ? TIMERS.get(timing.word("timer", List.copyOf(TIMERS.keySet())))
                : FollowerTimer.RESET;
    }

    private static Timing.Unsupported unsupported(Fields timing, long longest) {
        Fields beyond = timing.fields("unsupported", "longest", "source");
        return new Timing.Unsupported(beyond.duration("longest", longest, LONGEST), beyond.text("source"));
    }
}

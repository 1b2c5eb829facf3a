package dev.longhaul.chaos.input.schedule;

import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.regions.PacketEffects;
import dev.longhaul.text.yaml.Fields;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A number that a fault needs; the bounds keep a slip from becoming a run of its own kind. */
enum Parameter {
    /** One-way delay that is added. */
    DELAY(true, 1e6, 60e9),
    /** How long a delay grows. */
    OVER(true, 200e6, 3600e9),
    /** Mean of what jitter adds; it is uniform from 0 to twice this. */
    SPREAD(true, 1e6, 30e9),
    /** Of something that comes and goes. */
    PERIOD(true, 20e6, 3600e9),
    /** Between two of something that happens over and over. */
    EVERY(true, 50e6, 3600e9),
    /** Between the isolation of one node and that of the next. */
    STEP(true, 20e6, 600e9),
    /** Kilobytes (1000 bytes) a second. */
    RATE(false, 1, 1e6),
    /** A share of the packets, written as a percentage under the same key as {@link #RATE}. */
    SHARE(false, 0, 1),
    /** The mean number of packets lost in a row. */
    BURST(false, PacketEffects.SHORTEST_BURST, PacketEffects.LONGEST_BURST),
    /** An MTU in bytes. */
    SIZE(false, PacketEffects.SMALLEST_MTU, PacketEffects.LARGEST_MTU),
    /** Whether a link sends ICMP errors: 1, written as {@code true}, or 0. */
    ICMP(false, 0, 1),
    /** By how much a clock jumps. */
    BY(true, 1e6, 3600e9),
    /** Rate of a clock; 1 is right. */
    FACTOR(false, 0.5, 2);

    private final boolean time;
    private final double least;
    private final double most;

    Parameter(boolean time, double least, double most) {
        this.time = time;
        this.least = least;
        this.most = most;
    }

    String key() {
        return (this == SHARE ? RATE : this).name().toLowerCase(Locale.ROOT);
    }

    /** Reads the value from a step with a fault of this kind. */
    Number read(Fields step, FaultKind kind) {
        if (time) {
            return step.duration(key(), (long) least, (long) most);
        }
        return switch (this) {
            case SHARE -> kind == FaultKind.LOSS || kind == FaultKind.BURST_LOSS
                    ? step.packetLoss(key())
                    : step.percentage(key());
            case SIZE -> step.whole(key(), (long) least, (long) most);
            case ICMP -> step.flag(key()) ? 1 : 0;
            default -> step.number(key(), least, most);
        };
    }

    /** The inverse of {@link #read}. */
    String text(Number value) {
        return switch (this) {
            case SHARE -> BigDecimal.valueOf(value.doubleValue()).movePointRight(2).stripTrailingZeros()
                    .toPlainString() + "%";
            case ICMP -> Boolean.toString(value.intValue() == 1);
            default -> time ? Times.text(value.longValue()) : value.toString();
        };
    }

    double least() {
        return least;
    }

    static List<String> keys() {
        return Stream.of(values()).map(Parameter::key).distinct().toList();
    }
}

package dev.longhaul.chaos.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The host's CPU time in clock ticks, as {@code /proc/stat} reports it.
 *
 * @param nice the time of programs with a lowered priority
 * @param stolen the time that went to other virtual machines
 */
public record CpuTicks(long total, long idle, long nice, long stolen) {
    public static final CpuTicks ZERO = new CpuTicks(0, 0, 0, 0);

    public static CpuTicks parse(String stat) {
        long[] ticks = Arrays.stream(stat.lines().findFirst().orElse("").split(" +")).skip(1).limit(8)
                .mapToLong(Long::parseLong).toArray();
        return new CpuTicks(Arrays.stream(ticks).sum(), ticks[3] + ticks[4], ticks[1], ticks[7]);
    }

    public CpuTicks since(CpuTicks earlier) {
        return new CpuTicks(total - earlier.total, idle - earlier.idle, nice - earlier.nice, stolen - earlier.stolen);
    }

    /** Returns the share of the time that a further program of normal priority could not have had. */
    public double busy() {
        return 1 - (double) (idle + nice) / Math.max(1, total);
    }

    /** Returns the current totals, or {@link #ZERO} without {@code /proc}. Zero ticks count as saturation. */
    public static CpuTicks read() {
        try {
            return parse(Files.readString(Path.of("/proc/stat")));
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException unavailable) {
            return ZERO;
        }
    }
}

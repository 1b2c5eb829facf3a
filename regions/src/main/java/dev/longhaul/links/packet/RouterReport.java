package dev.longhaul.links.packet;

import java.util.ArrayList;
import java.util.List;

/**
 * The router's own errors since its last report. Times are nanoseconds on the router's clock.
 *
 * @param now when the router wrote the report
 * @param droppedPackets the packets that were lost because the router was overloaded, and not because of a link
 * @param stalls the periods in which the late packets waited, in order of time
 */
public record RouterReport(long now, long latePackets, long droppedPackets, List<Stall> stalls) {
    /** A period in which the router was behind. */
    public record Stall(long start, long length) {}

    String encode() {
        StringBuilder text = new StringBuilder().append(now).append(',').append(latePackets).append(',')
                .append(droppedPackets);
        for (Stall stall : stalls) {
            text.append(',').append(stall.start()).append(',').append(stall.length());
        }
        return text.toString();
    }

    static RouterReport decode(String text) {
        String[] part = text.split(",");
        List<Stall> stalls = new ArrayList<>();
        for (int at = 3; at < part.length; at += 2) {
            stalls.add(new Stall(Long.parseLong(part[at]), Long.parseLong(part[at + 1])));
        }
        return new RouterReport(Long.parseLong(part[0]), Long.parseLong(part[1]), Long.parseLong(part[2]), stalls);
    }
}

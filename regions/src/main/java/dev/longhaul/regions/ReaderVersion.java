package dev.longhaul.regions;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The rules by which measurements are read, newest first. A stored sweep resumes with the rules that it began with. */
public enum ReaderVersion {
    CURRENT(""),
    FACTOR_SPIKES("the built-in latency spikes multiply the delay, and are far larger than measured ones"),
    PING_LOGS("short outages count as packet loss, hops count as samples, and only 24-hour ISO times are read"),
    RTTS_ONLY("loss columns are ignored, and an RTT of 0 counts as a measurement");

    private final String difference;

    ReaderVersion(String difference) {
        this.difference = difference;
    }

    /** How these rules differ from the current ones. */
    public String difference() {
        return difference;
    }

    /** Whether these rules read tables and logs as the current ones do. */
    boolean readsCurrentLogs() {
        return compareTo(FACTOR_SPIKES) <= 0;
    }

    /** Gives a topology that Longhaul supplies the spikes and sources that it had under these rules. */
    World builtIn(World world) {
        if (this == CURRENT) {
            return world;
        }
        Map<String, String> sources = new LinkedHashMap<>(world.sources());
        sources.put("episodes", "assumed");
        sources.put("jitter", sources.get("jitter").replace("2019", "2020"));
        return new World(world.name(), world.title(), world.nodes(), world.clients(), world.oneWay(),
                world.jitterShare(), world.drift(), new Episodes(1, 10_000_000_000L, 1.2, 4), sources);
    }

    /** Loads a topology by these rules, as {@link World#load(String, Path)} does. */
    public World load(String nameOrPath, Path namedBy) {
        return World.load(nameOrPath, Optional.ofNullable(namedBy.toAbsolutePath().getParent()), this);
    }
}

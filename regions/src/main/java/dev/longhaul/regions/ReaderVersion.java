package dev.longhaul.regions;

import java.nio.file.Path;
import java.util.Optional;
import org.apiguardian.api.API;

/** The rules by which measurements are read, newest first. A stored sweep resumes with the rules that it began with. */
@API(status = API.Status.INTERNAL)
public enum ReaderVersion {
    CURRENT(""),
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

    /** Loads a topology by these rules, as {@link World#load(String, Path)} does. */
    public World load(String nameOrPath, Path namedBy) {
        return World.load(nameOrPath, Optional.ofNullable(namedBy.toAbsolutePath().getParent()), this);
    }
}

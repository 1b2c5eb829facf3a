package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.cluster.SystemUnderTest.Port;
import java.util.List;

/**
 * A process that a system needs beside its nodes, such as the database in which they keep their data. A fault hits it as a service, or
 * with its whole region.
 *
 * @param kind what its system calls processes like it
 * @param region of the world in which it is
 * @param ports on which it listens
 */
public record Companion(String kind, String region, List<Port> ports) {
    public Companion {
        ports = List.copyOf(ports);
    }
}

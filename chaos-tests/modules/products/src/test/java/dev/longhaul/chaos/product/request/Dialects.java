package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.product.descriptor.SystemFiles;
import java.util.Map;

/** The dialects of the shipped systems, for the tests of their transports. */
public final class Dialects {
    private Dialects() {
    }

    public static Dialect of(String system) {
        return new Dialect(SystemFiles.load(system).operations(), Map.of(), ClusterNames::nodeIn);
    }
}

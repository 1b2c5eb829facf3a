package dev.longhaul.results.record;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A trial records its faults when it ends. So that a killed run has them too, each injection and each heal also writes
 * a provisional line.
 */
public final class FaultLines {
    private FaultLines() {
    }

    /** Returns one final line per fault. In a trial that did not finish, that is the fault's latest line. */
    public static List<FaultRecord> settled(List<FaultRecord> lines, Collection<String> finishedTrials) {
        Map<Object, FaultRecord> faults = new LinkedHashMap<>();
        for (FaultRecord line : lines) {
            if (!finishedTrials.contains(line.trial()) && !line.trial().isEmpty()) {
                faults.put(List.of(line.cluster(), line.trial(), line.t(), line.kind(), line.nodes()),
                        line.withProvisional(false));
            } else if (!line.provisional()) {
                faults.put(faults.size(), line);
            }
        }
        return List.copyOf(faults.values());
    }
}

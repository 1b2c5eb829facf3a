package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.measure.Analysis;
import java.util.OptionalLong;

/** Wording for the clocks of a run, and for the facts about its backend and host. */
public final class Backends {
    private Backends() {
    }

    /** Returns a sentence on the accuracy of the nodes' timestamps. */
    public static String clocks(Analysis analysis) {
        OptionalLong error = analysis.figures().clockError();
        if (error.isEmpty()) {
            return "All timestamps come from one clock.";
        }
        return (analysis.run().header().backendDescription().existingCluster()
                ? "The time of a leader change is accurate to ± "
                : "The nodes’ timestamps are accurate to ± ")
                + Numbers.duration(error.getAsLong()) + ".";
    }

    /** Returns the label of a fact about the backend or the host, from its key in {@code run.json}. */
    public static String name(String key) {
        return switch (key) {
            case "engine" -> "container engine";
            case "kernel" -> "kernel of the nodes";
            case "links_image" -> "proxy image";
            case "toxiproxy_image" -> "Toxiproxy image";
            case "packets_image" -> "packet router image";
            case "why_no_packets" -> "reason for using a proxy";
            case "overhead_of_links" -> "link overhead";
            case "added_by_client_programs" -> "client program overhead";
            case "os" -> "OS";
            case "java" -> "Java";
            default -> key.replace('_', ' ');
        };
    }
}

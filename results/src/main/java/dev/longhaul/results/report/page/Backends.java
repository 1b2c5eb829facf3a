package dev.longhaul.results.report.page;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.summary.KeyFigures;
import dev.longhaul.results.record.RunHeader;
import java.util.OptionalLong;
import org.apiguardian.api.API;

/** Describes the backend of a run. */
@API(status = API.Status.INTERNAL)
public final class Backends {
    private Backends() {
    }

    /** Returns whether the run tested an existing cluster. */
    public static boolean installation(RunHeader run) {
        return KeyFigures.existingCluster(run);
    }

    /** Returns where the trials ran, as part of a sentence: "in containers". */
    public static String phrase(RunHeader run) {
        return switch (run.backend()) {
            case "processes" -> "on local processes";
            case "containers" -> "in containers";
            case "simulated" -> "in simulation";
            case "installation" -> "on an existing cluster";
            default -> "on " + run.backend();
        };
    }

    /** Returns a sentence on the accuracy of the nodes' timestamps. */
    public static String clocks(Analysis analysis) {
        OptionalLong error = analysis.clockError();
        if (error.isEmpty()) {
            return "All timestamps come from one clock.";
        }
        return (installation(analysis.run().header())
                ? "The time of a leader change is accurate to ± "
                : "The nodes used another kernel’s clock, so their timestamps are accurate to ± ")
                + Numbers.duration(error.getAsLong()) + ".";
    }

    /** Returns the label of a fact about the backend or the host, from its key in {@code run.json}. */
    public static String name(String key) {
        return switch (key) {
            case "engine" -> "container engine";
            case "kernel" -> "kernel of the nodes";
            case "links_image" -> "proxy image";
            case "toxiproxy_image" -> "Toxiproxy image";
            case "overhead_of_links" -> "proxy overhead";
            case "added_by_client_programs" -> "client program overhead";
            case "os" -> "OS";
            case "java" -> "Java";
            default -> key.replace('_', ' ');
        };
    }
}

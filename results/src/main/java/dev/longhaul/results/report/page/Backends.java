package dev.longhaul.results.report.page;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.RunHeader;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import org.apiguardian.api.API;

/** What a run ran on, in words for somebody who decides. */
@API(status = API.Status.INTERNAL)
public final class Backends {
    private static final String INSTALLATION = "installation";
    private static final String NODE_IMAGE = "node_image";

    private Backends() {
    }

    /** Whether the run has started nothing itself. */
    public static boolean installation(RunHeader run) {
        return run.backend().equals(INSTALLATION);
    }

    /** Returns where the trials ran, as part of a sentence: "in containers". */
    public static String phrase(RunHeader run) {
        return switch (run.backend()) {
            case "processes" -> "on local processes";
            case "containers" -> "in containers";
            case "simulated" -> "in simulation";
            case INSTALLATION -> "on an existing cluster";
            default -> "on " + run.backend();
        };
    }

    /** How nodes and links came about. */
    public static String explained(RunHeader run) {
        return switch (run.backend()) {
            case "processes" ->
                "Each node was a process of its own on one machine, with its own data on its disk. All that nodes and "
                        + "clients send each other ran through an emulator of links on the same machine, which holds bytes back for as long "
                        + "as the distance takes. Processes were really started, killed and cut off; the network between regions is emulated.";
            case "containers" ->
                "Each node was a container of its own under one container engine, started from the image that is "
                        + "shipped. All that nodes and clients send each other ran through "
                        + (run.backendFacts().containsKey("links_image")
                                ? "Longhaul’s own link server, which"
                                : "Toxiproxy, a proxy for tests that")
                        + " holds bytes back for as long as the distance takes. Containers were really started, killed and cut off; the network between regions is "
                        + "emulated.";
            case "simulated" ->
                "The same code of a node ran in a simulator that keeps the time, the network and the disks: nothing of "
                        + "a real machine or network is in these figures, and the seed repeats them to the last digit.";
            case INSTALLATION ->
                "The nodes ran already, and nothing of Longhaul stood between them: distances, disks and settings are those of "
                        + "the installation. Faults were brought about by command lines of its file, or by hand. Who led is what the "
                        + "nodes said when they were asked, 20 times a second.";
            default -> "The nodes ran on " + run.backend() + ".";
        };
    }

    /** How exact the nodes' stamps are. */
    public static String clocks(Analysis analysis) {
        if ("simulated".equals(analysis.run().header().backend())) {
            return "Virtual time: no error from clocks.";
        }
        OptionalLong error = analysis.clockError();
        if (installation(analysis.run().header()) && error.isPresent()) {
            return "Who led is known to within " + Numbers.duration(error.getAsLong()) + ".";
        }
        return error.isEmpty()
                ? "One kernel, one clock: no error from clocks."
                : "Times of nodes are exact to ± " + Numbers.duration(error.getAsLong()) + " (another kernel’s clock).";
    }

    /** " Configured is ...": a sentence on what the links were measured to add themselves; empty where that was not measured. */
    public static String overhead(RunHeader run) {
        String overhead = run.backendFacts().getOrDefault("overhead_of_links", "");
        return overhead.isEmpty()
                ? ""
                : " Configured is what was set and what the links add themselves, as measured before the first cluster started on them: "
                        + overhead + ".";
    }

    /** A sentence on what latencies have in them of programs that spoke for clients; empty where there were none. */
    public static String throughPrograms(RunHeader run) {
        String added = run.backendFacts().getOrDefault("added_by_client_programs", "");
        return added.isEmpty()
                ? ""
                : "Where clients ask through a program of the user’s own, the way to it and back is in each latency. It was measured to add: "
                        + added + ".";
    }

    /** What is said of the machine and of what ran there; an image that no node was started from is no part of it. */
    public static Map<String, String> facts(RunHeader run) {
        Map<String, String> facts = new LinkedHashMap<>(run.backendFacts());
        if (!run.systems().isEmpty()) {
            facts.entrySet().removeIf(fact -> fact.getKey().equals(NODE_IMAGE)
                    && run.systems().stream().noneMatch(system -> system.image().equals(fact.getValue())));
        }
        return facts;
    }

    /** The name of a fact as text. */
    public static String name(String fact) {
        return switch (fact) {
            case "engine" -> "container engine";
            case NODE_IMAGE -> "image of the nodes";
            case "toxiproxy_image" -> "image of the links (Toxiproxy)";
            case "kernel" -> "kernel of the nodes";
            default -> fact.replace('_', ' ').toLowerCase(Locale.ROOT);
        };
    }
}

package dev.longhaul.reference;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;

/** Reads the raw files of a run directory. */
public final class RawRun {
    private static final ObjectMapper JSON = new ObjectMapper();

    private RawRun() {
    }

    /** Returns the configurations in the order of the plan, which is also that of the rows in summary.csv. */
    public static List<Configuration> read(Path run) throws IOException {
        Line header = new Line(JSON.readTree(run.resolve("run.json").toFile()));
        Map<String, Long> stretched = new HashMap<>();
        for (Line line : lines(run, "measurements")) {
            if (line.is("type", "distance")) {
                stretched.merge(line.text("cluster"), line.t(), Math::min);
            }
        }
        Map<String, List<Line>> trials = byCluster(run, "trials", stretched);
        Map<String, List<Line>> faults = byCluster(run, "faults", stretched);
        Map<String, List<Line>> events = byCluster(run, "events", stretched);
        Map<String, List<Line>> history = byCluster(run, "history", stretched);
        Map<String, List<Line>> probes = byCluster(run, "probes", stretched);
        List<Configuration> configurations = new ArrayList<>();
        for (Line planned : header.objects("cells")) {
            Line cell = planned.object("cell");
            Line topology = named(header.objects("worlds"), cell.text("world"));
            Line system = named(header.objects("systems"), cell.text("system"));
            List<Cluster> clusters = new ArrayList<>();
            for (String name : trials.keySet()) {
                if (trials.get(name).get(0).object("cell").equals(cell)) {
                    List<Line> effective = inOrder(faults, name).stream()
                            .filter(fault -> fault.number("in_effect") > 0 && !fault.is("kind", "restart")).toList();
                    clusters.add(new Cluster(topology, system, inOrder(trials, name), effective, inOrder(events, name),
                            history.getOrDefault(name, List.of()), inOrder(probes, name)));
                }
            }
            configurations.add(new Configuration(clusters));
        }
        return configurations;
    }

    private static Line named(List<Line> entries, String name) {
        return entries.stream().filter(entry -> entry.is("name", name)).findFirst()
                .orElse(new Line(MissingNode.getInstance()));
    }

    private static List<Line> inOrder(Map<String, List<Line>> lines, String cluster) {
        return lines.getOrDefault(cluster, List.of()).stream().sorted(Comparator.comparingLong(Line::t)).toList();
    }

    /** @param stretched when each cluster left its own topology, after which it counts for no figure of the summary */
    private static Map<String, List<Line>> byCluster(Path run, String name, Map<String, Long> stretched)
            throws IOException {
        return lines(run, name).stream()
                .filter(line -> line.t() < stretched.getOrDefault(line.text("cluster"), Long.MAX_VALUE))
                .collect(Collectors.groupingBy(line -> line.text("cluster")));
    }

    private static List<Line> lines(Path run, String name) throws IOException {
        try (InputStream in = open(run, name + ".ndjson")) {
            return JSON.readerFor(JsonNode.class).<JsonNode>readValues(in).readAll().stream().map(Line::new).toList();
        }
    }

    private static InputStream open(Path run, String file) throws IOException {
        if (Files.exists(run.resolve(file))) {
            return Files.newInputStream(run.resolve(file));
        }
        Path packed = run.resolve(file + ".gz");
        return Files.exists(packed) ? new GZIPInputStream(Files.newInputStream(packed)) : InputStream.nullInputStream();
    }
}

package dev.longhaul.links.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * Runs all benchmarks of this package and leaves the figures in {@code target/jmh-links.json}; those of {@link CutSmear} and
 * {@link FirstSeconds} are printed.
 */
public final class LinkBenchmarks {

    private static final int TURNS = 9;

    private LinkBenchmarks() {
    }

    /**
     * @param arguments
     *            the directory of the jar and for the figures, and a regular expression of the benchmarks to run: CutSmear or FirstSeconds for
     *            that one alone
     */
    public static void main(String[] arguments) throws Exception {
        if (arguments[1].equals("FirstSeconds")) {
            firstSeconds(arguments[0]);
            return;
        }
        String server = System.getProperty("links.server", "");
        List<String> servers = new ArrayList<>(List.of("embedded"));
        List<String> targets = new ArrayList<>(List.of("direct", "embedded"));
        if (!server.isEmpty()) {
            servers.add(server);
            targets.add(server);
        }
        if (!arguments[1].equals("CutSmear")) {
            new Runner(new OptionsBuilder().include(arguments[1]).forks(1).warmupIterations(3)
                    .warmupTime(TimeValue.seconds(1)).measurementIterations(5)
                    .measurementTime(TimeValue.seconds(1)).param("server", servers.toArray(String[]::new))
                    .param("target", targets.toArray(String[]::new)).resultFormat(ResultFormatType.JSON)
                    .result(Path.of(arguments[0], "jmh-links.json").toString()).build()).run();
        }
        CutSmear.measure(servers);
        if (!arguments[1].equals("CutSmear")) {
            firstSeconds(arguments[0]);
        }
    }

    private static void firstSeconds(String directory) throws IOException, InterruptedException {
        Map<String, List<String>> servers = new LinkedHashMap<>();
        servers.put("longhaul-links",
                List.of("java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-jar",
                        Path.of(directory, "longhaul-links.jar").toString()));
        String toxiproxy = System.getProperty("links.toxiproxy", "");
        if (!toxiproxy.isEmpty()) {
            servers.put("toxiproxy", List.of(toxiproxy));
        }
        FirstSeconds first = new FirstSeconds(servers, TURNS);
        for (boolean busy : new boolean[]{false, true}) {
            for (int delay : new int[]{10, 75}) {
                for (int connections : new int[]{1, 8, 100}) {
                    first.measure(connections, delay, busy);
                }
            }
        }
    }
}

package dev.longhaul.chaos.suite;

import dev.longhaul.chaos.cli.Main;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.tool.distance.DistancePlan;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** What {@code mvn verify -Pdistance} runs. */
class DistanceJob {
    private static final Path RUNS = Path.of(System.getProperty("longhaul.runs", "../results/distance"));

    @Test
    void distances() {
        RunChecks.requireWritable(RUNS);
        List<String> words = new ArrayList<>(List.of("distance", "--runs", RUNS.toString()));
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> DistancePlan.takes(Settings.releasedName(name))).sorted()
                .forEach(name -> words.add("-D" + name + "=" + System.getProperty(name)));
        StringWriter refused = new StringWriter();
        CommandLine line = Main.line().setErr(new PrintWriter(refused, true));

        int code = line.execute(words.toArray(String[]::new));

        if (code != 0) {
            throw RunChecks.plain(refused.toString().isBlank()
                    ? "longhaul distance ended with exit code " + code + "; see its output above"
                    : refused.toString().strip());
        }
    }
}

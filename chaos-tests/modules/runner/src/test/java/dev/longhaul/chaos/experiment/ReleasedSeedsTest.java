package dev.longhaul.chaos.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement.Injection;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A simulated run repeats the trials that release 4da79282 ran with the same properties. Each file in
 * {@code released/seeds} has the properties in its first line, and then one line per trial. To add a file, write its
 * first line, and run this test against a release's jar with {@code -Dseeds=write}.
 */
class ReleasedSeedsTest {
    private static final Path STORED = Path.of("src/test/resources/released/seeds");

    static List<Path> storedRuns() throws IOException {
        try (Stream<Path> all = Files.list(STORED)) {
            return all.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("storedRuns")
    void aSeedGivesTheReleasedTrials(Path stored, @TempDir Path runs) throws IOException {
        String command = Files.readAllLines(stored).get(0);
        List<TrialRecord> trials = run(command, runs).trials();

        List<String> lines = Stream.concat(Stream.of(command), trials.stream()
                .sorted(Comparator.comparingInt(trial -> Integer.parseInt(trial.trial().substring(1))))
                .map(ReleasedSeedsTest::line)).toList();
        if ("write".equals(System.getProperty("seeds"))) {
            Files.write(stored, lines);
        }
        assertThat(stored).hasContent(String.join("\n", lines));
    }

    /** A forecast needs further injections. They prolong a cluster's last trial, and change nothing before it. */
    @Test
    void theReleasedInjectionsComeFirst(@TempDir Path runs) throws IOException {
        Path stored = STORED.resolveSibling("injections.txt");
        String command = Files.readAllLines(stored).get(0);
        Run run = run(command, runs);

        List<String> lines = run.trials().stream().flatMap(trial -> run.measurements().stream()
                .filter(one -> one instanceof Injection && one.trial().equals(trial.trial())).map(Injection.class::cast)
                .map(one -> String.join(" ", one.cluster(), one.trial(), one.disturbance().name(),
                        "after=" + (one.t() - trial.t()), "size=" + one.size(), "election=" + one.election())))
                .toList();
        if ("write".equals(System.getProperty("seeds"))) {
            Files.write(stored, Stream.concat(Stream.of(command), lines.stream()).toList());
        }
        for (String cluster : List.of("c1 ", "c2 ")) {
            assertThat(lines.stream().filter(line -> line.startsWith(cluster))).startsWith(Files.readAllLines(stored)
                    .stream().filter(line -> line.startsWith(cluster)).toArray(String[]::new));
        }
    }

    private static Run run(String command, Path runs) throws IOException {
        Map<String, String> properties = new HashMap<>();
        Stream.of(command.split(" ")).map(word -> word.substring("-D".length()).split("="))
                .forEach(property -> properties.put(property[0], property[1]));
        return new Experiment(new RunProperties(properties).run(0), new PrintStream(OutputStream.nullOutputStream()))
                .run(runs).analysis().run();
    }

    private static String line(TrialRecord trial) {
        Cell cell = trial.cell();
        TrialRecord.Phases phases = trial.phases();
        return Stream.of(trial.trial(), trial.cluster(), cell.world(), cell.system(),
                cell.timeouts().min() / 1_000_000 + "-" + cell.timeouts().max() / 1_000_000, cell.protection(),
                trial.kind(), "seed=" + trial.seed(), "leader=" + trial.leader(), trial.outcome(),
                trial.valid() ? "valid" : "invalid", "start=" + trial.t(), "from=" + phases.from(),
                "to=" + phases.to(), "end=" + phases.end()).map(String::valueOf).collect(Collectors.joining(" "));
    }
}

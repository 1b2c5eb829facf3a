package dev.longhaul.chaos.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.results.record.Cell;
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
        Map<String, String> properties = new HashMap<>();
        Stream.of(command.split(" ")).map(word -> word.substring("-D".length()).split("="))
                .forEach(property -> properties.put(property[0], property[1]));

        List<TrialRecord> trials = new Experiment(new RunProperties(properties).run(0),
                new PrintStream(OutputStream.nullOutputStream())).run(runs).analysis().run().trials();

        List<String> lines = Stream.concat(Stream.of(command), trials.stream()
                .sorted(Comparator.comparingInt(trial -> Integer.parseInt(trial.trial().substring(1))))
                .map(ReleasedSeedsTest::line)).toList();
        if ("write".equals(System.getProperty("seeds"))) {
            Files.write(stored, lines);
        }
        assertThat(stored).hasContent(String.join("\n", lines));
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

package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs Longhaul's trials, clients and analysis against a store whose true behavior is known, and prints the table of
 * errors. {@code -Dcalibration.cases=N} sets the number of cases. {@code -Dcalibration.seed=N} runs one case, and keeps
 * its run directory under {@code target}.
 */
class CalibrationTest {
    private static final Long SEED = Long.getLong("calibration.seed");
    private static final int PROBE_RATE = Integer.getInteger("calibration.rate", 10);
    private static final Map<Behavior, List<Comparison>> RESULTS = new EnumMap<>(Behavior.class);

    private static Stream<VirtualCase> cases() {
        return (SEED == null ? LongStream.range(0, Long.getLong("calibration.cases", 42)) : LongStream.of(SEED))
                .mapToObj(VirtualCase::draw);
    }

    static Stream<Behavior> behaviors() {
        return cases().map(one -> one.plant().behavior()).distinct();
    }

    @ParameterizedTest
    @MethodSource("behaviors")
    void figuresMatchTheTruth(Behavior behavior, @TempDir Path temporary) throws IOException {
        Path runs = SEED == null ? temporary : Files.createTempDirectory(Path.of("target"), "calibration-");
        List<String> wrong = new ArrayList<>();
        for (VirtualCase one : cases().filter(any -> any.plant().behavior() == behavior).toList()) {
            Comparison result = one.run(runs.resolve("case-" + one.seed()), PROBE_RATE);
            RESULTS.computeIfAbsent(behavior, first -> new ArrayList<>()).add(result);
            if (!result.mistakes().isEmpty()) {
                wrong.add(one + ": " + String.join("; ", result.mistakes()));
            }
        }
        assertThat(wrong).withFailMessage("Repeat a case with -Dcalibration.seed=N:%n%s", String.join("\n", wrong))
                .isEmpty();
    }

    @AfterAll
    static void printErrors() {
        System.out.println("| Behavior | Cases | Wrong | Write downtime (ms) | Read downtime (ms) | Stale leader (ms)"
                + " | Lost writes | Stale reads |\n" + "| --- ".repeat(8) + "|");
        RESULTS.forEach((behavior, results) -> System.out.printf("| %s | %d | %d | %s |%n",
                behavior.name().toLowerCase(Locale.ROOT).replace('_', ' '), results.size(),
                results.stream().filter(result -> !result.mistakes().isEmpty()).count(),
                Stream.of(Comparison.Quantity.values()).map(quantity -> range(results, quantity))
                        .collect(Collectors.joining(" | "))));
    }

    private static String range(List<Comparison> results, Comparison.Quantity quantity) {
        List<Long> errors = results.stream().flatMap(result -> Stream.ofNullable(result.errors().get(quantity)))
                .distinct().sorted().toList();
        return errors.isEmpty()
                ? "-"
                : errors.get(0) + (errors.size() == 1 ? "" : " to " + errors.get(errors.size() - 1));
    }
}

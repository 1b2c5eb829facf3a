package dev.longhaul.chaos.tool.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.cli.Main;
import dev.longhaul.chaos.tool.diagnosis.Cause;
import dev.longhaul.chaos.tool.diagnosis.Fixture;
import dev.longhaul.chaos.tool.diagnosis.LogFormat;
import dev.longhaul.chaos.tool.diagnosis.Period;
import dev.longhaul.chaos.tool.diagnosis.SeededRun;
import dev.longhaul.chaos.tool.diagnosis.Truth;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Judges {@code advise} on the logs of real seeded schedules, and prints the results: {@code .ci/full logs}.
 *
 * <p>The rules were written on seed 1. {@code -Dlogs.seed} selects another than 3.
 * {@code -Dlogs.runs=DIR} keeps the runs, and judges those that the directory already has without repeating them.
 */
class LogDiagnosisAcceptance {
    private static final long SEED = Long.getLong("logs.seed", 3);
    private static final int LONGER = 10_000;
    private static final long GIGABYTE = 1_000_000_000;
    private static final Pattern TERM = Pattern.compile("(?<=term:? )\\d+");

    private static Path runs;

    @TempDir
    private Path directory;

    @BeforeAll
    static void chooseDirectory(@TempDir Path temporary) throws IOException {
        runs = Files.createDirectories(Path.of(System.getProperty("logs.runs", temporary.toString())));
    }

    @ParameterizedTest
    @CsvSource({"etcd, 15, 0.8", "openbao, 12, 0.8", "patroni, 8, 0.8", "vault, 8, 0.5", "consul, 8, 0.5"})
    void everyPeriodIsFoundAndNoCauseIsWrongAndMostAreKnown(String system, int least, double share) throws IOException {
        SeededRun run = run(system, system);
        List<Truth> truth = run.truth();
        List<Path> logs = run.collect();
        List<Period> periods = Fixture.diagnose(system, logs);
        Files.write(logs.getFirst().resolveSibling("truth.csv"), truth.stream().map(Truth::line).toList());
        System.out.printf("%s: %d periods, %d found%n", system, truth.size(), periods.size());
        int explained = Truth.check(system, truth, periods);
        for (Cause cause : Cause.values()) {
            System.out.printf("  %s: %d of %d%n", cause, periods.stream().filter(one -> one.cause() == cause).count(),
                    truth.stream().filter(one -> one.cause(system) == cause).count());
        }

        assertThat(truth).hasSizeGreaterThanOrEqualTo(least);
        assertThat(explained).isGreaterThanOrEqualTo((int) Math.ceil(share * truth.size()));
    }

    @Test
    void aLongerTimeoutPreventsWhatItShould() throws IOException {
        JsonNode before = advise(run("etcd", "etcd").collect());
        JsonNode longer = before.get("longer").valueStream()
                .filter(one -> one.at("/values/election-timeout").asInt() == LONGER).findFirst().orElseThrow();
        int count = before.get("elections").size();
        int most = count - longer.get("prevented").asInt();
        // The prediction leaves out the periods without a known gap, which the timeout may prevent too.
        int least = count - longer.get("perhaps_prevented").asInt()
                - Stream.of("unknown", "follower", "quorum").mapToInt(cause -> before.at("/causes/" + cause).asInt())
                        .sum();
        List<Truth> after = run("etcd", "longer", "-Dtimeouts=election-timeout=" + LONGER).truth();
        System.out.printf("election-timeout=%d: %d periods before, %d to %d predicted, %d after (%s)%n", LONGER, count,
                least, most, after.size(), after.stream().map(Truth::incident).collect(Collectors.joining(", ")));

        assertThat(most).isLessThan(count);
        assertThat(after).hasSizeBetween(least, most);
    }

    /** Repeats the etcd fixture with later times and terms, among lines about slow requests. */
    @Test
    void aGigabyteFitsInASmallHeap() throws IOException {
        Fixture fixture = new Fixture("etcd");
        String request = "{\"level\":\"warn\",\"caller\":\"txn/util.go:93\",\"msg\":\"apply request took too long\","
                + "\"took\":\"1.2s\",\"request\":\"key:/registry/leases/kube-system/kube-controller-manager\"}\n";
        int rounds = 400;
        List<Path> files = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            files.add(directory.resolve("n" + node + ".log"));
            List<Fixture.Line> lines = fixture.lines(node);
            try (Writer out = Files.newBufferedWriter(files.get(node))) {
                for (int round = 0; round < rounds; round++) {
                    String text = shifted(lines, round);
                    out.write(text
                            + request.repeat((int) (GIGABYTE / 3 / rounds - text.length()) / request.length() + 1));
                }
            }
        }
        long start = System.nanoTime();
        JsonNode logs = advise(files);
        long size = files.stream().mapToLong(file -> file.toFile().length()).sum();
        System.out.printf("%d bytes, %d elections: %d s%n", size, logs.get("elections").size(),
                Duration.ofNanos(System.nanoTime() - start).toSeconds());

        assertThat(size).isGreaterThanOrEqualTo(GIGABYTE);
        // Each later round also begins with an election.
        assertThat(logs.get("elections")).hasSize(rounds * (fixture.truth().size() + 1) - 1);
    }

    private static String shifted(List<Fixture.Line> lines, int round) {
        String text = lines.stream().map(line -> LogFormat.ETCD_JSON.render(line, Duration.ofHours(round)) + "\n")
                .collect(Collectors.joining());
        return TERM.matcher(text).replaceAll(term -> Integer.toString(Integer.parseInt(term.group()) + 100 * round));
    }

    /** Ends a run at its last marker. It would otherwise recover, and on a busy host repeat its trial. */
    private SeededRun run(String system, String name, String... options) throws IOException {
        Path parent = runs.resolve(name + "-" + SEED);
        if (!Files.exists(parent)) {
            Path scenario = Files.writeString(directory.resolve(name + ".yaml"), SeededSchedule.scenario(system, SEED));
            // More requests would make etcd log more than a run keeps.
            Process run = longhaul("-Xmx1g", Stream.concat(Stream.of("run", scenario, "--runs", parent,
                    "-Dclient.rate=2", "-Dprobe.rate=0.5", "-Dsimulation=off"), Stream.of(options)));
            try {
                await().atMost(Duration.ofMinutes(20)).pollInterval(Duration.ofSeconds(1))
                        // The run's files appear only after some time.
                        .ignoreExceptions()
                        .until(() -> !run.isAlive() || hasEnded(parent));
            } finally {
                run.destroy();
                finish(run);
            }
        }
        return new SeededRun(newest(parent));
    }

    private static boolean hasEnded(Path parent) throws IOException {
        return Files.readString(newest(parent).resolve("steps.ndjson")).contains("incident end");
    }

    private JsonNode advise(List<Path> logs) throws IOException {
        Path parent = directory.resolve("advice");
        assertThat(finish(longhaul("-Xmx256m", Stream.concat(Stream.of("advise", "--runs", parent), logs.stream()))))
                .isZero();
        return new ObjectMapper().readTree(newest(parent).resolve("advice.json").toFile()).get("logs");
    }

    private static Path newest(Path parent) throws IOException {
        try (Stream<Path> all = Files.list(parent)) {
            return all.filter(one -> one.getFileName().toString().matches("[\\d-]+")).max(Path::compareTo)
                    .orElseThrow();
        }
    }

    private Process longhaul(String heap, Stream<?> arguments) throws IOException {
        List<String> command = Stream.concat(Stream.of(Path.of(System.getProperty("java.home"), "bin", "java"), heap,
                "-cp", System.getProperty("java.class.path"), Main.class.getName()), arguments).map(Object::toString)
                .toList();
        return new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(directory.resolve("output.txt").toFile()).start();
    }

    private int finish(Process process) throws IOException {
        int code = process.onExit().join().exitValue();
        System.out.print(Files.readString(directory.resolve("output.txt")));
        return code;
    }
}

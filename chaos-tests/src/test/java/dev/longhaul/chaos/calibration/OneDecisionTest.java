package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.cli.Main;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every command, export and page gives a run the same verdicts, the same recommendation and the same exit code. */
@Tag("long")
class OneDecisionTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long SECOND = Plant.SECOND;
    private static final Pattern RECOMMENDED = Pattern.compile("<small>Recommended</small>");

    @TempDir
    private Path folder;

    /** @param reason the line that explains the exit code */
    private record Command(int exit, String reason) {}

    /** @param verdicts the status of each configuration, and whether it is recommended */
    private record Decision(int exit, List<String> verdicts) {}

    static List<Path> storedRuns() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../results/src/test/resources"), 3)) {
            return files.filter(file -> file.endsWith("run.json")).map(Path::getParent).sorted().toList();
        }
    }

    static LongStream seeds() {
        return RandomProgramsTest.seeds();
    }

    @ParameterizedTest
    @MethodSource("storedRuns")
    void aStoredRun(Path stored) throws IOException {
        Path copy = folder.resolve("run");
        try (Stream<Path> files = Files.walk(stored)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(stored.relativize(file)));
            }
        }
        agreed(copy);
    }

    @Tag("extended")
    @Test
    void thePublishedRun() throws Exception {
        Process tar = new ProcessBuilder("tar", "-xf", "../results/example/openbao/run.tar.xz", "--strip-components=1",
                "-C", Files.createDirectory(folder.resolve("run")).toString()).start();

        assertThat(tar.waitFor()).isZero();
        assertThat(agreed(folder.resolve("run")).verdicts()).containsOnlyOnce("provisional true");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aRandomProgram(long seed) throws IOException {
        RandomGenerator random = new Streams(seed).named("decision").generator();
        List<Effect> effects = List.of(Effect.DOWN, Effect.DOWN, Effect.READS_DOWN, Effect.LOSE, Effect.OVERLOAD);
        // The longest episode outlasts Longhaul's wait for the recovery.
        List<Long> lengths = List.of(SECOND, 3 * SECOND, 15 * SECOND, 300 * SECOND);
        Program program = new Program(Stream.generate(() -> new Episode(effects.get(random.nextInt(effects.size())),
                random.nextBoolean() ? Anchor.FAULT : Anchor.HEAL, 1, random.nextLong(SECOND, 4 * SECOND),
                lengths.get(random.nextInt(lengths.size())))).limit(random.nextInt(3)).toList(),
                seed % 5 == 0 ? 0.15 : 0);
        ProgramRun run = ProgramRun.of(ProgramRun.spec(VirtualCase.Style.values()[random.nextInt(4)], "three-az",
                TrialKind.KILL, Plant.Symptom.values()[random.nextInt(4)]), program, 2, seed % 2 == 0 ? 6 : 600,
                "watch=5s", "objective.enforce=" + (random.nextBoolean() ? "on" : "off")).whole();

        assertThat(agreed(run.write(folder.resolve("run"))).exit())
                .isEqualTo(run.analysis().evaluation().ending(false).code());
    }

    @ParameterizedTest
    @CsvSource({"off, 0", "on, 3"})
    void aLiveRunWithASettingThatFails(String enforced, int exit) throws IOException {
        Command run = execute("run", "--runs", folder.resolve("runs").toString(), "-Dcluster=simulated", "-Dseed=1",
                "-Dregions=us-eu-ap", "-Dtimeouts=50-100,800-1200", "-Dsuites=ElectionFrequency", "-Dsimulation=off",
                "-Dobjective.enforce=" + enforced);

        try (Stream<Path> runs = Files.list(folder.resolve("runs"))) {
            Path directory = runs.filter(one -> !Files.isSymbolicLink(one) && Files.isDirectory(one)).findFirst()
                    .orElseThrow();
            assertThat(List.of(run.exit(), printed(directory).exit(), agreed(directory).exit())).containsOnly(exit);
        }
    }

    private Decision agreed(Path run) throws IOException {
        Command report = execute("report", run.toString());
        Decision decision = printed(run);
        assertThat(decision.exit()).isEqualTo(report.exit());
        assertThat(execute("recheck", run.toString())).isEqualTo(report);

        // Merge refuses to combine a combined run with nothing.
        if (!RunReader.header(run).earlierRuns().isEmpty()) {
            return decision;
        }
        Path merged = folder.resolve("merged");
        Command merge = execute("merge", run.toString(), "--out", merged.toString());
        assertThat(printed(merged)).isEqualTo(new Decision(merge.exit(), decision.verdicts()));
        // A shard lacks the other shards only once it is merged.
        if (Shard.of(RunReader.header(run)).isEmpty()) {
            assertThat(merge).isEqualTo(report);
        }
        return decision;
    }

    /** Returns what {@code metrics.json} says, and checks every other file against it. */
    private static Decision printed(Path run) throws IOException {
        JsonNode metrics = JSON.readTree(run.resolve("metrics.json").toFile());
        int exit = metrics.at("/run/exitCode").asInt();
        List<JsonNode> cells = metrics.get("cells").valueStream().toList();
        List<String> verdicts = cells.stream().map(cell -> cell.get("status").asText() + " " + cell.get("recommended"))
                .toList();
        assertThat(summary(run)).isEqualTo(verdicts);

        boolean products = Files.exists(run.resolve(PageFiles.DECISION));
        String junit = Files.readString(run.resolve("junit.xml"));
        assertThat(junit.contains("<failure")).as(junit).isEqualTo(exit == 1 || exit == 3
                || cells.stream().anyMatch(cell -> products && cell.get("status").asText().equals("fail")));
        assertThat(exit == 1 || exit == 3 || junit.contains("<error") == (exit != 0)).as(junit).isTrue();
        String report = Files.readString(run.resolve(PageFiles.REPORT));
        assertThat(report).containsPattern("Exit code</dt>\\s*<dd>" + exit);
        if (products) {
            assertPagesAgree(run, report, cells);
        }
        return new Decision(exit, verdicts);
    }

    private static void assertPagesAgree(Path run, String report, List<JsonNode> cells) throws IOException {
        String page = Files.readString(run.resolve(PageFiles.DECISION));
        long winners = cells.stream().filter(cell -> cell.get("recommended").asBoolean()).count();
        assertThat(RECOMMENDED.matcher(page).results().count()).isEqualTo(winners);
        Matcher advice = Pattern.compile("<title>Longhaul: (Run [^.]*)").matcher(page);
        assertThat(advice.find()).isEqualTo(winners > 0);
        if (winners > 0) {
            assertThat(report).contains(advice.group(1));
            // Below the first screen, a single objective may still be undecided.
            assertThat(page.substring(0, page.indexOf("<section"))).contains("<h1").doesNotContain("Undecided");
        }
        for (JsonNode cell : cells) {
            String label = Status.valueOf(cell.get("status").asText().toUpperCase(Locale.ROOT)).label();
            assertThat(List.of(page, report, Files.readString(run.resolve(PageFiles.RECORD))))
                    .allMatch(text -> text.contains(label), label);
        }
    }

    private static List<String> summary(Path run) throws IOException {
        List<List<String>> rows = Files.readAllLines(run.resolve("summary.csv")).stream()
                .map(line -> List.of(line.split(",(?=(?:[^\"]*+\"[^\"]*+\")*+[^\"]*+$)", -1))).toList();
        return rows.stream().skip(1).map(row -> row.get(rows.get(0).indexOf("status")) + " "
                + row.get(rows.get(0).indexOf("recommended"))).toList();
    }

    private static Command execute(String... words) {
        PrintStream console = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            int exit = Main.line().execute(words);
            return new Command(exit, printed.toString(StandardCharsets.UTF_8).lines()
                    .filter(line -> line.startsWith("Exit code")).findFirst().orElse(""));
        } finally {
            System.setOut(console);
        }
    }
}

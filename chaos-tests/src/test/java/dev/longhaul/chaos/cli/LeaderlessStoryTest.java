package dev.longhaul.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The story of a write with a leader and without one: made by the command that its page names, and true to the run's own lines. */
class LeaderlessStoryTest {
    private static final Path KEPT = Path.of("../results/example");
    private static final String FILE = "without-leader";
    private static final Pattern MOMENT = Pattern.compile("<li data-t=\"(\\d+)\" data-s=\"([\\d.]+)\"><button>"
            + "[^<]* s</button><p>([^<]*)</p>(?:<details><summary>Raw records</summary><pre>([^<]*)</pre>)?");
    private static final Pattern TIME = Pattern.compile("([\\d.]+) ms");
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private static Path folder;
    private static Path run;

    /** A sentence, and the writes that it is about. */
    private record Told(String text, List<JsonNode> writes) {
        double time(int number) {
            Matcher time = TIME.matcher(text);
            for (int i = 0; i <= number; i++) {
                assertTrue(time.find(), text);
            }
            return Double.parseDouble(time.group(1));
        }

        double took(int write) {
            return (writes.get(write).path("end").asLong() - writes.get(write).path("sent").asLong()) / 1e6;
        }
    }

    @BeforeAll
    static void runs() throws IOException {
        Matcher command = Pattern.compile("longhaul (run .*longhaul-paxos.*)").matcher(page("README.md"));
        assertTrue(command.find(), "the page of the stories names the command that makes the run of this one");
        List<String> words = new ArrayList<>(List.of(command.group(1).split(" ")));
        words.add("--runs=" + folder.resolve("runs"));
        Main.line().setOut(new PrintWriter(new StringWriter())).execute(words.toArray(String[]::new));
        try (var all = Files.list(folder.resolve("runs"))) {
            run = all.findFirst().orElseThrow();
        }
        Main.line().execute("play", "--stories=" + folder.resolve("stories"), run.toString());
    }

    private static String page(String name) throws IOException {
        return Files.readString(KEPT.resolve(name));
    }

    private static List<Told> told() throws IOException {
        List<Told> all = new ArrayList<>();
        for (Matcher moment = MOMENT.matcher(page(FILE + ".html")); moment.find();) {
            List<JsonNode> writes = new ArrayList<>();
            for (String line : moment.group(4) == null ? new String[0] : moment.group(4).split("\n")) {
                writes.add(JSON.readTree(line.replace("&quot;", "\"")));
            }
            all.add(new Told(moment.group(3), writes));
        }
        return all;
    }

    @Test
    void itIsWhatItsCommandMakes() throws IOException {
        try (var made = Files.list(folder.resolve("stories"))) {
            assertEquals(2, made.count());
        }
        for (String file : List.of(FILE + ".html", FILE + ".svg")) {
            assertTrue(Files.readString(folder.resolve("stories/" + file)).equals(page(file)),
                    file + " is out of date. Regenerate it as described in results/example/README.md.");
        }
    }

    @Test
    void eachWriteIsALineOfTheRunAndTookAsLongAsItIsSaid() throws IOException {
        List<String> history = Files.readAllLines(run.resolve("history.ndjson"));
        List<JsonNode> lines = new ArrayList<>();
        for (String line : history) {
            lines.add(JSON.readTree(line));
        }
        List<Told> all = told();
        for (Told one : all) {
            one.writes().forEach(write -> assertTrue(lines.stream().anyMatch(line -> line.path("sent").equals(
                    write.path("sent")) && line.path("end").equals(write.path("end"))
                    && line.path("key").equals(write.path("key"))), () -> "not in the run: " + write));
        }
        List<Told> timed = all.stream().filter(one -> one.writes().size() == 1 && TIME.matcher(one.text()).find())
                .toList();
        assertEquals(4, timed.size());
        for (Told one : timed) {
            assertEquals(one.took(0), one.time(0), Math.max(0.6, 0.006 * one.took(0)), one.text());
        }
    }

    /** By the round trips of the world alone: 70 ms from Virginia to Ireland, 150 ms to Tokyo, 202 ms between these. */
    @Test
    void theTimesAreThoseOfTheProtocols() throws IOException {
        double[] took = told().stream().filter(one -> one.writes().size() == 1 && TIME.matcher(one.text()).find())
                .mapToDouble(one -> one.took(0)).sorted().toArray();
        double[] trips = {150, 150 + 70, 150 + 70, 2 * 150};
        for (int i = 0; i < trips.length; i++) {
            assertEquals(trips[i], took[i], 0.12 * trips[i], Arrays.toString(took));
        }
    }

    @Test
    void itTakesLessThanAMinuteAndIsSmall() throws IOException {
        double seconds = MOMENT.matcher(page(FILE + ".html")).results()
                .mapToDouble(moment -> Double.parseDouble(moment.group(2))).sum();
        assertTrue(seconds > 20 && seconds < 62, seconds + " s");
        assertTrue(Files.size(KEPT.resolve(FILE + ".html")) < 100_000);
    }
}

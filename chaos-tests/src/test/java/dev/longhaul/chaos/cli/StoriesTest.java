package dev.longhaul.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The four stories in {@code results/example}: made by the command that their page names, short, and true to the letter. */
@Tag("long")
class StoriesTest {
    private static final Path KEPT = Path.of("../results/example");
    private static final Pattern MOMENT = Pattern.compile("<li data-t=\"(\\d+)\" data-s=\"([\\d.]+)\"><button>"
            + "([^<]*) s</button><p>([^<]*)</p>");
    private static final List<String> STORIES = List.of("election", "failover", "two-leaders", "distance");

    @TempDir
    private static Path folder;
    private static Path run;

    @BeforeAll
    static void runs() throws IOException {
        String page = Files.readString(KEPT.resolve("README.md"));
        Matcher command = Pattern.compile("longhaul (run .*)").matcher(page);
        assertTrue(command.find(), "the page of the stories names the command that makes their run");
        List<String> words = new ArrayList<>(List.of(command.group(1).split(" ")));
        words.add("--runs=" + folder.resolve("runs"));
        Main.line().setOut(new PrintWriter(new StringWriter())).execute(words.toArray(String[]::new));
        try (var all = Files.list(folder.resolve("runs"))) {
            run = all.findFirst().orElseThrow();
        }
        Main.line().execute("play", "--stories=" + folder.resolve("stories"), run.toString());
    }

    @Test
    void theyAreWhatTheirCommandsMake() throws IOException {
        for (String story : STORIES) {
            for (String file : List.of(story + ".html", story + ".svg")) {
                assertTrue(Files.readString(folder.resolve("stories/" + file))
                        .equals(Files.readString(KEPT.resolve(file))),
                        file + " is out of date. Regenerate it as described in results/example/README.md.");
            }
        }
    }

    @Test
    void everySentenceIsTrueOfItsTrial() throws IOException {
        List<String> wrong = new ArrayList<>();
        int sentences = 0;
        for (String story : STORIES) {
            String page = Files.readString(KEPT.resolve(story + ".html"));
            Matcher name = Pattern.compile("trial (t\\d+)").matcher(page);
            assertTrue(name.find());
            RecordedTrial trial = new RecordedTrial(run, name.group(1));
            StorySentences told = new StorySentences(trial);
            for (Matcher moment = MOMENT.matcher(page); moment.find(); sentences++) {
                double t = zero(story, page, trial) + 1000 * Double.parseDouble(moment.group(3).replace('−', '-'));
                String found = told.wrong(moment.group(4), t);
                if (!found.isEmpty()) {
                    wrong.add(story + " " + moment.group(3) + " " + found);
                }
            }
        }
        assertEquals(List.of(), wrong);
        assertTrue(sentences > 35, sentences + " moments");
    }

    @Test
    void whatStandsAboveEachStoryIsTrueOfItsTrial() throws IOException {
        Pattern head = Pattern.compile("trial (t\\d+).*?<h1>([^<]*)</h1><p class=\"lead\">([^<]*)</p>");
        for (String story : STORIES) {
            Matcher said = head.matcher(Files.readString(KEPT.resolve(story + ".html")));
            assertTrue(said.find(), story);
            RecordedTrial trial = new RecordedTrial(run, said.group(1));
            assertEquals("", StoryLessons.wrong(story, said.group(2), said.group(3), trial), story);
        }
    }

    @Test
    void whatIsNotTrueOfTheTrialIsFound() throws IOException {
        StorySentences told = new StorySentences(new RecordedTrial(run, "t6"));
        double kill = new RecordedTrial(run, "t6").struck();
        String votes = "Tokyo becomes leader in term 6, 1.35 s after the kill. Its own vote and Virginia’s make a "
                + "quorum (2 of 3 nodes).";
        assertEquals("", told.wrong(votes, kill + 1348));
        for (String lie : List.of(votes.replace("Virginia", "Ireland"), votes.replace("Tokyo", "Ireland"),
                votes.replace("term 6", "term 7"), votes.replace("1.35 s", "1.25 s"))) {
            assertTrue(told.wrong(lie, kill + 1348).startsWith("untrue: "), lie);
        }
        assertTrue(told.wrong(votes, kill + 1250).startsWith("untrue: "), "too early");
        assertTrue(told.wrong(votes + " Nobody knows why.", kill + 1348).startsWith("not known: "));
    }

    @Test
    void aTrialThatIsNotThereIsToldInOneLine() {
        StringWriter err = new StringWriter();
        assertEquals(2, Main.line().setErr(new PrintWriter(err, true)).execute("play", run.toString(), "t99"));
        assertEquals("longhaul: " + run + " has no trial t99. Choose a trial from t1 to t15.\n", err.toString());
    }

    /** What the page counts from, in ms: the fault; the first moment; the far client's write. */
    private static double zero(String story, String page, RecordedTrial trial) {
        return switch (story) {
            case "failover", "two-leaders" -> trial.struck();
            case "election" -> RecordedTrial.time(trial.trial, "t");
            default -> {
                Matcher sent = Pattern.compile("ap-northeast-1.{0,400}?sent&quot;:(\\d+)").matcher(page);
                assertTrue(sent.find());
                yield Long.parseLong(sent.group(1)) / 1e6;
            }
        };
    }

    @Test
    void eachTakesLessThanAMinuteAndIsSmall() throws IOException {
        for (String story : STORIES) {
            Path file = KEPT.resolve(story + ".html");
            double seconds = MOMENT.matcher(Files.readString(file)).results()
                    .mapToDouble(moment -> Double.parseDouble(moment.group(2))).sum();
            assertTrue(seconds > 20 && seconds < 60, story + " takes " + seconds + " s");
            assertTrue(Files.size(file) < 100_000, story + " has " + Files.size(file) + " bytes");
        }
    }
}

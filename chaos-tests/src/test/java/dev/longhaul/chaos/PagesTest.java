package dev.longhaul.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cli.Main;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.schedule.ScheduleReader;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.Question;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the pages for people show can be done, and where they point there is something. */
class PagesTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");

    private static final Pattern CODE = Pattern.compile("`([a-z]+(?:\\.[a-z]+)*(?:\\.[A-Z]\\w*)?)`");

    @TempDir
    private Path directory;

    @Test
    void everyLinkLeadsToAFileAndAHeading() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages()) {
            for (Matcher link = LINK.matcher(Files.readString(page)); link.find();) {
                Path file = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)).normalize();
                if (!Files.exists(file) || link.group(2) != null && !anchors(file).contains(link.group(2))) {
                    broken.add(page + ": " + link.group());
                }
            }
        }
        assertEquals(List.of(), broken);
    }

    @Test
    void theReleaseArchiveHasTheDocsAndEveryFileThatTheyLinkTo() throws IOException {
        List<PathMatcher> includes = Pattern.compile("<include>(.*)</include>")
                .matcher(Files.readString(Path.of("src/assembly/release.xml"))).results()
                .map(include -> ROOT.getFileSystem().getPathMatcher("glob:" + include.group(1))).toList();
        Predicate<Path> shipped = file -> includes.stream()
                .anyMatch(glob -> glob.matches(ROOT.relativize(Files.isDirectory(file) ? file.resolve("any") : file)));
        List<Path> pages = pages().stream().filter(shipped).toList();
        assertTrue(pages.containsAll(List.of(ROOT.resolve("CONTRIBUTING.md"), ROOT.resolve("docs/guides/install.md"))));

        List<String> missing = new ArrayList<>();
        for (Path page : pages) {
            LINK.matcher(Files.readString(page)).results().map(link -> link.group(1))
                    .filter(link -> !link.isEmpty() && !shipped.test(page.resolveSibling(link).normalize()))
                    .forEach(link -> missing.add(page + ": " + link));
        }
        assertEquals(List.of(), missing, "link targets that release.xml does not include");
    }

    @Test
    void theWorldsOfThePageOfRegionsCanBeRead() throws IOException {
        Path page = ROOT.resolve("docs/guides/define-a-topology.md");
        List<String> worlds = blocks(page, "yaml");
        List<String> matrices = blocks(page, "csv");
        Path world = Files.writeString(directory.resolve("three-cities.yaml"),
                worlds.get(0) + block(worlds, "jitter") + block(worlds, "loss"));
        for (String matrix : matrices) {
            Files.writeString(directory.resolve("pings.csv"), matrix);
            assertEquals(3, World.load(world.toString()).nodes().size(), matrix);
        }
        Path offices = Files.writeString(directory.resolve("offices.yaml"), worlds.get(1));
        assertEquals(1, World.load(offices.toString()).clients().size());
        Files.writeString(directory.resolve("fra-ams.txt"), "64 bytes from 192.0.2.11: icmp_seq=1 time=8 ms");
        Files.writeString(directory.resolve("fping.txt"), "192.0.2.10 : 21.0 21.0\n192.0.2.11 : 25.0 25.0");
        Path logs = Files.writeString(directory.resolve("logs.yaml"),
                "title: t\nnodes: [fra, ams, waw]\nclients: []\n" + block(worlds, "matrix"));
        assertEquals(8_000_000, World.load(logs.toString()).commitBound(0));
    }

    @Test
    void theStudiesOfTheGuidesCanBeRead() throws IOException {
        Path study = directory.resolve("study.yaml");
        Map<String, String> properties = Map.of("study", study.toString());
        Files.writeString(study, blocks(ROOT.resolve("docs/guides/study.md"), "yaml").getFirst());
        assertEquals(2, new RunProperties(properties).decision(1).systems().size());

        Files.writeString(study, blocks(ROOT.resolve("docs/guides/ci.md"), "yaml").getFirst());
        assertEquals(1, new RunProperties(properties).decision(1).systems().size());
    }

    private static String block(List<String> blocks, String key) {
        return blocks.stream().filter(block -> block.startsWith(key + ":")).findFirst().orElseThrow();
    }

    @Test
    void theSchedulesOfThePageOfFaultsCanBeRead() throws IOException {
        List<World> worlds = List.of(World.load("us-eu-ap"));
        for (String example : blocks(ROOT.resolve("docs/reference/faults.md"), "yaml")) {
            Path file = Files.writeString(directory.resolve("example.yaml"), example);
            assertTrue(ScheduleReader.read(file, "simulated", worlds, Settings.IN_FILES).schedule().length() > 0);
        }
    }

    @Test
    void theHistoryOfThePageOfChecksIsToldAsItSays() throws IOException {
        Path page = ROOT.resolve("docs/guides/check-histories.md");
        Path file = Files.writeString(directory.resolve("history.json"), blocks(page, "json").get(0));
        StringWriter out = new StringWriter();

        assertEquals(1, Main.line().setOut(new PrintWriter(out, true)).execute("check", file.toString()));

        List<String> told = out.toString().lines().skip(1).toList();
        String shown = Files.readString(page);
        assertEquals(List.of(), told.stream().filter(line -> !shown.contains("    " + line + "\n")).toList());
    }

    @Test
    void thePackagesOfThePageOfJavaHaveTheTypesToBeginWith() throws IOException, ClassNotFoundException {
        List<String> rows = Files.readAllLines(ROOT.resolve("docs/guides/junit.md")).stream()
                .filter(line -> line.startsWith("| `dev.longhaul.")).toList();
        assertFalse(rows.isEmpty());
        for (String row : rows) {
            String[] cells = row.replace("`", "").split(" *\\| *");
            String type = cells[1] + "." + cells[4];
            assertTrue(Modifier.isPublic(Class.forName(type).getModifiers()), row);
            assertTrue(Modules.in(ROOT).stream().filter(module -> module.startsWith(ROOT.resolve(cells[2]))).anyMatch(
                    module -> Files.exists(module.resolve("src/main/java/" + type.replace('.', '/') + ".java"))), row);
        }
    }

    /** The guide has each column's key for the file of documented products, and explains each column. */
    @Test
    void thePagesKnowEveryColumnOfTheDecisionPage() throws IOException {
        String guide = Files.readString(ROOT.resolve("docs/guides/compare-systems.md"));
        for (Question question : Question.values()) {
            assertTrue(guide.contains("`" + question.key() + "`"), question.key());
            assertTrue(guide.contains("| " + question.head().split(",")[0]), question.head());
        }
    }

    /** Whatever it names in {@code dev.longhaul} is a package or a type. */
    @Test
    void theMapNamesEachPackageOnce() throws IOException {
        Set<String> there = new TreeSet<>();
        Set<String> types = new TreeSet<>();
        for (Path sources : sources()) {
            try (Stream<Path> files = Files.find(sources, 20, (file, is) -> file.toString().endsWith(".java"))) {
                files.map(file -> sources.relativize(file).toString().replace(".java", "").replace('/', '.'))
                        .forEach(name -> (name.endsWith(".package-info") ? there : types)
                                .add(name.replace(".package-info", "")));
            }
        }
        String page = Files.readString(ROOT.resolve("CONTRIBUTING.md"));
        String map = page.substring(page.indexOf("## Source map"), page.indexOf("## Releases"))
                .replace("`system.schema.json`", "");
        String way = map.substring(map.indexOf("| Stage |"), map.indexOf("The modules from"));
        List<String> named = CODE.matcher(way).results().map(name -> name.group(1)).sorted().toList();
        assertEquals(List.copyOf(there), named);
        assertEquals(List.of(), CODE.matcher(map).results().map(name -> name.group(1))
                .filter(name -> !there.contains(name) && !types.contains(name)).toList());
    }

    /** As the map promises. */
    @Test
    void eachPackageSaysWhereToBeginToRead() throws IOException {
        List<Path> silent = new ArrayList<>();
        for (Path sources : sources()) {
            try (Stream<Path> files = Files.find(sources, 20, (file, is) -> file.endsWith("package-info.java"))) {
                for (Path file : files.toList()) {
                    if (!Files.readString(file).contains("{@link dev.longhaul.")) {
                        silent.add(file);
                    }
                }
            }
        }
        assertEquals(List.of(), silent);
    }

    private static List<Path> sources() {
        return Modules.in(ROOT).stream().map(module -> module.resolve("src/main/java/dev/longhaul")).toList();
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Stream.concat(Files.walk(ROOT, 3), Files.walk(ROOT.resolve("docs")))) {
            return files.filter(file -> file.toString().endsWith(".md") && !file.toString().contains("target"))
                    .distinct().sorted().toList();
        }
    }

    /** Of its headings, as web pages of repositories make them. */
    private static List<String> anchors(Path page) throws IOException {
        return Files.readString(page).lines().filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\d _-]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static List<String> blocks(Path page, String language) throws IOException {
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL).matcher(Files.readString(page))
                .results().map(block -> block.group(1)).toList();
    }
}

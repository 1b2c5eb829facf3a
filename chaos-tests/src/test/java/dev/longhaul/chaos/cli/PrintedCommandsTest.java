package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.Setting;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.results.page.text.CommandText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The commands in Longhaul's messages and pages work as they stand, and use the manual's names. */
class PrintedCommandsTest {
    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\\n]|\\\\.)*+)\"");
    private static final Pattern COMMAND = Pattern.compile("(?:^ *|['`“]|: )longhaul ([a-z]+)((?: [^ '`”]+)*)");
    private static final Pattern PROPERTY = Pattern.compile("(?<![\\w-])-D([a-z][\\w.-]*\\w)");
    /** Those of Maven, the JVM and the JUnit extension, and placeholders. */
    private static final Pattern FOREIGN = Pattern
            .compile("(java|jna|user|maven|mdep|longhaul)\\b.*|skipTests|test|includeScope"
                    + "|outputDirectory|(objective|app|client)(\\.NAME|\\.p)?");
    /** The manual says -Dlinks for packet links, and -Dproxy for a proxy. */
    private static final String ALSO_IN_THE_MANUAL = "links";

    @TempDir
    private Path folder;

    /** Returns the texts in the product's sources and resources, each with the name of its file. */
    private static List<Map.Entry<String, String>> texts() throws IOException {
        List<Map.Entry<String, String>> texts = new ArrayList<>();
        for (String module : List.of("src", "modules", "../results/modules", "../regions/src")) {
            try (Stream<Path> files = Files.walk(Path.of(module))) {
                for (Path file : files.filter(one -> one.toString().matches("(.*/)?src/main/.*\\.(java|yaml|txt)"))
                        .toList()) {
                    String source = Files.readString(file).replaceAll("\"\\s*\\+\\s*\"|(?s)/\\*\\*.*?\\*/", "");
                    (file.toString().endsWith(".java")
                            ? LITERAL.matcher(source).results().map(match -> match.group(1))
                            : source.lines())
                            .forEach(text -> texts.add(Map.entry(file.getFileName().toString(), text)));
                }
            }
        }
        return texts;
    }

    private static boolean isManualName(String name) {
        return name.equals(ALSO_IN_THE_MANUAL)
                || Settings.named(name).filter(setting -> setting.spellings().get(0).equals(name)).isPresent();
    }

    @Test
    void everyPropertyInAMessageExistsUnderThatNameInTheManual() throws IOException {
        List<String> named = texts().stream().flatMap(text -> PROPERTY.matcher(text.getValue()).results()
                .map(match -> text.getKey() + " " + match.group(1))).toList();

        assertThat(named).hasSizeGreaterThan(100).filteredOn(
                one -> !isManualName(one.split(" ")[1]) && !FOREIGN.matcher(one.split(" ")[1]).matches()).isEmpty();
    }

    @Test
    void everyCommandInAMessageExistsWithItsFlags() throws IOException {
        Map<String, CommandLine> commands = Main.line().getSubcommands();
        List<String> wrong = new ArrayList<>();
        List<MatchResult> found = texts().stream().flatMap(text -> COMMAND.matcher(text.getValue()).results()).toList();
        for (MatchResult match : found) {
            CommandLine command = commands.get(match.group(1));
            if (command == null || command.getCommandSpec().aliases().length > 0
                    && !command.getCommandSpec().aliases()[0].equals(match.group(1))
                    || !Stream.of(match.group(2).split(" -- ")[0].split("[ =]"))
                            .filter(word -> word.matches("--[\\w.-]+"))
                            .map(word -> word.substring(2))
                            .allMatch(flag -> Flags.names(command.getCommandSpec()).contains(flag)
                                    && (Settings.named(flag).isEmpty() || isManualName(flag)))) {
                wrong.add(match.group());
            }
        }

        assertThat(found).hasSizeGreaterThan(100);
        assertThat(wrong).isEmpty();
    }

    @Test
    void aStoredCommandIsShownWithTheManualsNameOfEveryProperty() {
        for (Setting<?> setting : Settings.all()) {
            String shown = CommandText.shown("longhaul run -D" + setting.name() + "='a -Dtwin=b'");

            assertThat(shown).endsWith("='a -Dtwin=b'");
            assertThat(shown.split("-D|=")[1]).matches(PrintedCommandsTest::isManualName);
        }
    }

    @Test
    void theCommandOnThePagesOfARunRepeatsIt() throws IOException {
        Path topology = Files.writeString(folder.resolve("my sites.yaml"),
                "title: T\nnodes: [a, a, a]\nlocal: {roundTrip: 1, source: assumed}");
        Path first = folder.resolve("first");
        Main.execute("run", "-Dcluster=simulated", "-Dregions=" + topology, "-Dtimeouts=150-300", "-Dsimulation=off",
                "-Dsuites=TimeToLeader",
                "-Dfaults=kill", "-Dtrials=1", "--runs=" + first);
        Path run = onlyRun(first);
        String command = Files.readAllLines(run.resolve("report.md")).stream().map(String::strip)
                .filter(line -> line.startsWith("longhaul run")).findFirst().orElseThrow();

        assertThat(command).contains(" -Dsimulation=off");
        assertThat(run.resolve("report.html")).content().contains("-Dsimulation=off").doesNotContain("-Dtwin");
        Path second = folder.resolve("second");
        Main.execute(Stream.concat(Pattern.compile("(?:[^ ']|'[^']*')+").matcher(command).results().skip(1)
                .map(word -> word.group().replace("'", "")), Stream.of("--runs=" + second)).toArray(String[]::new));
        assertThat(onlyRun(second).resolve("faults.ndjson")).hasSameTextualContentAs(run.resolve("faults.ndjson"))
                .isNotEmptyFile();
    }

    private static Path onlyRun(Path runs) throws IOException {
        try (Stream<Path> files = Files.walk(runs, 2)) {
            return files.filter(file -> file.endsWith("run.json")).findFirst().orElseThrow().getParent();
        }
    }
}

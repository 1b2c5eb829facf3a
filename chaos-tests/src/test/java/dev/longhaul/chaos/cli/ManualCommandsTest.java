package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.tool.sweep.SweepPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Every command line in the manual parses. Simulations are also planned, and quick commands run. */
@Isolated("captures the console")
class ManualCommandsTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern COMMAND = Pattern.compile("(?m)^ *(?:chaos-tests/bin/)?longhaul ([a-z].*)");
    private static final Pattern WORD = Pattern.compile("(?:[^ \"']|\"[^\"]*\"|'[^']*')+");
    private static final Pattern SAVED_FILE = Pattern.compile("(?s)cat > (\\S+) <<'END'\n(.*?\n)END\n");

    @TempDir
    Path folder;

    static List<String> commands() throws IOException {
        String joinedLines = manual().replaceAll("\\\\\n *", "");
        String withoutWorkflowVariables = joinedLines.replaceAll("\\$\\{\\{.*?}}", "1");
        return COMMAND.matcher(withoutWorkflowVariables).results()
                .map(match -> match.group(1).replaceFirst(" +[#>|] .*", "")).distinct().toList();
    }

    static Stream<String> simulatedRuns() throws IOException {
        return commands().stream().filter(command -> command.matches("run .*cluster[ =]simulated.*"));
    }

    static Stream<String> shippedSweeps() throws IOException {
        return commands().stream().filter(command -> command.startsWith("sweep chaos-tests/"));
    }

    static Stream<String> quickCommands() throws IOException {
        return commands().stream().filter(command -> command.startsWith("topologies --sites"));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("commands")
    void aCommandHasOnlyKnownOptionsAndProperties(String command) {
        CommandSpec parsed = parse(command);

        if (parsed.userObject() instanceof RunOptions) {
            properties(parsed).refuseUnknown();
        }
    }

    @ParameterizedTest
    @MethodSource("simulatedRuns")
    void aSimulatedRunHasAPlan(String command) throws IOException {
        CommandSpec parsed = parse(withFiles(command));

        RunConfig config = ((RunOptions) parsed.userObject()).config(properties(parsed), 1);

        assertThat(Plan.of(config).cells()).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("shippedSweeps")
    void aSweepHasAPlan(String command) throws IOException {
        Path file = parse(withFiles(command)).positionalParameters().get(0).getValue();

        assertThat(SweepPlan.read(file).cells()).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("quickCommands")
    void aQuickCommandSucceeds(String command) {
        assertThat(Console.run(folder, 0, command)).isNotBlank();
    }

    /** Saves the files that the manual tells users to write, and points the command at them and at the checkout. */
    private String withFiles(String command) throws IOException {
        String located = command.replace("chaos-tests/", "../chaos-tests/");
        for (var saved : SAVED_FILE.matcher(manual()).results().toList()) {
            Path file = Files.writeString(folder.resolve(saved.group(1)), saved.group(2));
            located = located.replace(" " + saved.group(1), " '" + file + "'");
        }
        return located;
    }

    private static CommandSpec parse(String command) {
        String[] words = WORD.matcher(command).results().map(word -> word.group().replaceAll("[\"']", ""))
                .toArray(String[]::new);
        return Main.line().parseArgs(words).subcommand().commandSpec();
    }

    private static RunProperties properties(CommandSpec command) {
        OptionSpec option = command.findOption("-D");
        return RunProperties.ofCommandLine(option.<Map<String, String>>getValue());
    }

    private static String manual() throws IOException {
        List<String> pages = new ArrayList<>(List.of(Files.readString(ROOT.resolve("README.md"))));
        try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md")).sorted().toList()) {
                pages.add(Files.readString(page));
            }
        }
        return String.join("\n", pages);
    }
}

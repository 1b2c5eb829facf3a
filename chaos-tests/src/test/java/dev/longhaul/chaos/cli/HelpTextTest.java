package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.Setting;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.runner.host.Machine;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.text.Aliases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class HelpTextTest {
    private static final Path REFERENCE = Path.of("../docs/reference/cli.md");

    private final CommandLine main = Main.line();

    private List<CommandLine> commands() {
        return main.getSubcommands().values().stream().distinct()
                .filter(command -> !command.getCommandName().equals("help")).toList();
    }

    private static String shownName(CommandLine command) {
        String[] aliases = command.getCommandSpec().aliases();
        return aliases.length == 0 ? command.getCommandName() : aliases[0];
    }

    @Test
    void theMainHelpListsEveryCommandOnce() {
        List<String> lines = main.getUsageMessage().lines().toList();
        for (CommandLine command : commands()) {
            assertThat(lines).filteredOn(line -> line.startsWith("  " + shownName(command) + " ")).hasSize(1);
        }
    }

    @Test
    void theMainHelpBeginsWithTheCommandsOfAStudy() {
        assertThat(main.getUsageMessage().lines().dropWhile(line -> !line.startsWith("  init ")).limit(3))
                .map(line -> line.strip().split(" ")[0]).containsExactly("init", "run", "report");
    }

    @Test
    void theHelpOfRunAndDecisionFitsOneScreenAndNamesOnlyRealOptions() {
        for (String name : List.of("run", "decision")) {
            CommandLine command = main.getSubcommands().get(name);
            List<String> lines = command.getUsageMessage().lines().toList();

            assertThat(lines).hasSizeLessThanOrEqualTo(32)
                    .anyMatch(line -> line.contains("longhaul " + name + " --help-all"));
            assertThat(lines.stream().filter(line -> line.startsWith("  --")))
                    .map(line -> line.substring("  --".length()).split(" ")[0]).isNotEmpty()
                    .isSubsetOf(Flags.names(command.getCommandSpec()));
        }
    }

    @Test
    void everyHelpFitsATerminalAndHasExamplesThatParse() {
        for (CommandLine command : commands()) {
            List<String> lines = HelpText.all(command).lines().toList();
            assertThat(lines).allMatch(line -> line.length() <= 100);
            assertThat(lines.subList(lines.indexOf("Examples:") + 1, lines.size())).isNotEmpty()
                    .allSatisfy(example -> assertThat(Main.line()
                            .parseArgs(example.replace("  longhaul ", "").replace("SEED", "1").split(" ")).subcommand()
                            .commandSpec().name()).isEqualTo(command.getCommandName()));
        }
    }

    @Test
    void theHelpOfRunHasEveryPropertyWithItsDefault() {
        String help = HelpText.all(main.getSubcommands().get("run"));
        for (Setting<?> property : Settings.all()) {
            String entry = help.substring(help.indexOf("\n  --" + property.spellings().get(0) + " "));
            assertThat(entry.split("Default:\\s+")[1].lines().findFirst()).contains(property.shownDefault());
        }
    }

    @Test
    void theReferenceHasEveryCommandFlagAliasAndExitCode() throws IOException {
        String page = Files.readString(REFERENCE);
        for (CommandLine command : commands()) {
            assertThat(page).contains("| `" + shownName(command));
            command.getCommandSpec().options().stream().filter(option -> !option.hidden())
                    .forEach(option -> assertThat(page).contains(option.longestName()));
        }
        for (Aliases aliases : Aliases.values()) {
            aliases.all().forEach(alias -> assertThat(page).contains("`" + alias + "`"));
        }
        for (ExitCode exit : ExitCode.values()) {
            assertThat(page).contains("\n| " + exit.code() + " |");
        }
    }

    @Test
    void everyCommandPrintsTheVersionAndTheBuild() {
        String version = "longhaul 0.1.0 (build " + Machine.versions().get("build") + ")";
        assertThat(main.getCommandSpec().version()).containsExactly(version);
        assertThat(commands()).allMatch(command -> List.of(command.getCommandSpec().version()).contains(version));
    }
}

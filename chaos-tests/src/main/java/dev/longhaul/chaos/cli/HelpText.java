package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.input.Setting;
import dev.longhaul.results.page.document.TerminalText;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The parts of {@code --help} that picocli does not write: commands by task, and properties. */
final class HelpText {
    private static final int WIDTH = 100;
    private static final int COMMAND_COLUMN = 12;
    private static final int FLAG_COLUMN = 35;
    private static final List<List<String>> TASKS = List.of(
            List.of("Test a cluster", "run", "decision", "chaos"),
            List.of("Try a cluster by hand", "up", "fault", "exec"),
            List.of("Choose timeouts and regions", "record", "advise", "distance", "sweep"),
            List.of("Examine results", "report", "merge", "compare", "protocols", "play", "recheck", "check"),
            List.of("Prepare a run", "doctor", "init", "regions", "systems", "steps"),
            List.of("Validate Longhaul itself", "fuzz", "replay", "agree", "published"));

    private HelpText() {
    }

    /** Adds the sections to a command. They are rendered only if somebody asks for help. */
    static void install(CommandLine line) {
        CommandSpec command = line.getCommandSpec();
        command.usageMessage().width(WIDTH).abbreviateSynopsis(true).sortOptions(false).longOptionsMaxWidth(28)
                .descriptionHeading("%n").optionListHeading("%nOptions:%n").parameterListHeading("%nArguments:%n")
                .footerHeading("%nExamples:%n").commandListHeading("");
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                help -> command.subcommands().isEmpty() ? properties(Flags.properties(command)) : commands(command));
    }

    private static String commands(CommandSpec main) {
        StringBuilder text = new StringBuilder();
        for (List<String> task : TASKS) {
            text.append(String.format("%n%s:%n", task.get(0)));
            for (String name : task.subList(1, task.size())) {
                CommandSpec command = main.subcommands().get(name).getCommandSpec();
                text.append(entry(command.aliases().length == 0 ? name : command.aliases()[0], COMMAND_COLUMN,
                        command.usageMessage().description()[0]));
            }
        }
        return text.toString();
    }

    private static String properties(List<Setting<?>> properties) {
        if (properties.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder(String.format("%nSet each property below with --NAME VALUE, "
                + "--NAME=VALUE or -DNAME=VALUE.%nUse --NAME help to see a property's description and valid "
                + "values.%n"));
        String group = "";
        for (Setting<?> property : properties) {
            if (!property.group().equals(group)) {
                group = property.group();
                text.append(String.format("%n%s:%n", group));
            }
            List<String> names = property.spellings();
            String aliases = names.stream().skip(1).map(name -> "--" + name).collect(Collectors.joining(", "));
            text.append(entry("--" + names.get(0) + " " + property.label(), FLAG_COLUMN, property.help()
                    + "\nDefault: " + property.shownDefault() + (aliases.isEmpty() ? "" : "\nAlso: " + aliases)));
        }
        return text.toString();
    }

    private static String entry(String term, int column, String description) {
        return String.format("  %-" + column + "s%s%n", term, String.join(
                System.lineSeparator() + " ".repeat(column + 2), TerminalText.wrap(description, WIDTH - column - 2)));
    }
}

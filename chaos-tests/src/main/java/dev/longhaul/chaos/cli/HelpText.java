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
            List.of("Start here", "init", "run", "report", "advise", "doctor"),
            List.of("Run other tests", "decision", "distance", "chaos", "sweep"),
            List.of("Describe your sites and systems", "regions", "record", "systems", "steps"),
            List.of("Examine results", "compare", "merge", "protocols", "play", "recheck", "check"),
            List.of("Try a cluster by hand", "up", "fault", "exec"),
            List.of("Develop Longhaul", "fuzz", "replay", "agree", "published"));
    private static final int BRIEF_COLUMN = 22;
    /** What most runs need. Each description fits one line. */
    private static final List<List<String>> COMMON_OPTIONS = List.of(
            List.of("--plan", "Prints the trials and their duration, and starts nothing."),
            List.of("--regions NAMES", "Topologies to test: names from 'longhaul topologies', or YAML files."),
            List.of("--systems NAMES", "Systems to test: names from 'longhaul systems', or YAML files."),
            List.of("--deployments NAMES", "Deployments to compare: names, YAML files or 'all'."),
            List.of("--faults NAMES", "Faults to inject, such as 'kill,partition,region'."),
            List.of("--trials N", "The number of trials of each fault."),
            List.of("--budget TIME", "A deadline, at which the run stops and writes its pages."),
            List.of("--objective.rto TIME", "The longest acceptable downtime, such as '30s'."),
            List.of("--runs DIR", "Parent of the new run directory. Default: results/runs"));

    private HelpText() {
    }

    /** Adds the sections to a command. They are rendered only if somebody asks for help. */
    static void install(CommandLine line) {
        installAll(line);
        CommandSpec command = line.getCommandSpec();
        if (isBrief(command)) {
            line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, _ -> commonOptions(command));
            line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> "");
        }
    }

    private static void installAll(CommandLine line) {
        CommandSpec command = line.getCommandSpec();
        command.usageMessage().width(WIDTH).abbreviateSynopsis(true).sortOptions(false).longOptionsMaxWidth(28)
                .descriptionHeading("%n").optionListHeading("%nOptions:%n").parameterListHeading("%nArguments:%n")
                .footerHeading("%nExamples:%n").commandListHeading("");
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, CommandLine.Help::optionList);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                help -> command.subcommands().isEmpty() ? properties(Flags.properties(command)) : commands(command));
    }

    /** Returns whether {@code --help} shows only a command's common options, so that it fits one screen. */
    private static boolean isBrief(CommandSpec command) {
        return command.userObject() instanceof RunCommand || command.userObject() instanceof RunCommand.Decision;
    }

    private static String commonOptions(CommandSpec command) {
        return COMMON_OPTIONS.stream().map(option -> entry(option.get(0), BRIEF_COLUMN, option.get(1)))
                .collect(Collectors.joining())
                + String.format("%n'%s --help-all' lists all options and their defaults.%n", command.qualifiedName());
    }

    /** Returns a command's help with all its options and properties. */
    static String all(CommandLine line) {
        installAll(line);
        String text = line.getUsageMessage();
        install(line);
        return text;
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

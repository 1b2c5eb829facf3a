package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Setting;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.results.page.document.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Rewrites {@code --NAME VALUE} as {@code -DNAME=VALUE}, and an alias of a flag as that flag, before parsing. */
final class Flags implements IParameterPreprocessor {
    /** A command that takes properties. */
    interface TakesProperties {
        /** The properties that its help lists. */
        List<Setting<?>> properties();

        /** @throws BadChoice if the user gave a property that the command's help does not list */
        default void refuseOthers(String command, Map<String, String> given, String hint) {
            List<String> names = properties().stream().map(Setting::name).toList();
            List<String> shown = properties().stream().map(setting -> "-D" + setting.spellings().get(0)).toList();
            given.forEach((name, value) -> {
                if (!names.contains(Settings.releasedName(name))) {
                    throw new BadChoice(Settings.typedName(name), value,
                            "'longhaul " + command + "' takes only " + Words.list(shown) + "." + hint);
                }
            });
        }
    }

    @Override
    public boolean preprocess(Stack<String> arguments, CommandSpec command, ArgSpec none, Map<String, Object> info) {
        List<String> rewritten = new ArrayList<>();
        while (!arguments.isEmpty() && !arguments.peek().equals("--")) {
            String argument = arguments.pop();
            rewritten.add(argument.startsWith("--") ? rewrite(argument, arguments, command) : argument);
        }
        if (command.userObject() instanceof TakesProperties) {
            rewritten.forEach(argument -> refuseStoredName(argument, command));
        }
        Collections.reverse(rewritten);
        arguments.addAll(rewritten);
        return false;
    }

    private static void refuseStoredName(String argument, CommandSpec command) {
        if (!argument.startsWith("-D")) {
            return;
        }
        String[] parts = argument.substring(2).split("=", 2);
        try {
            RunProperties.refuseStoredName(parts[0], parts.length == 2 ? parts[1] : "");
        } catch (BadChoice wrong) {
            throw new ParameterException(command.commandLine(), wrong.getMessage());
        }
    }

    private static String rewrite(String argument, Stack<String> rest, CommandSpec command) {
        String[] parts = argument.substring(2).split("=", 2);
        List<String> options = options(command);
        String option = options.contains(parts[0]) ? parts[0] : Settings.releasedName(parts[0]);
        if (options.contains(option)) {
            return "--" + option + (parts.length == 2 ? "=" + parts[1] : "");
        }
        // All properties are recognized, so that a command can explain why it does not take one.
        Setting<?> property = properties(command).isEmpty()
                ? null
                : Stream.concat(properties(command).stream(), Settings.all().stream())
                        .filter(known -> known.name().equals(option)).findFirst().orElse(null);
        if (property == null) {
            return argument;
        }
        if (parts.length == 2 || property.label().isEmpty()) {
            return "-D" + argument.substring(2);
        }
        if (rest.isEmpty() || rest.peek().startsWith("--") || rest.peek().startsWith("-D")) {
            throw new ParameterException(command.commandLine(),
                    argument + " needs a value: " + argument + " " + property.label());
        }
        return "-D" + parts[0] + "=" + rest.pop();
    }

    /** Every long flag of a command, with properties and aliases, without the dashes. */
    static List<String> names(CommandSpec command) {
        Stream<String> options = options(command).stream()
                .flatMap(option -> Settings.named(option).map(Setting::spellings).orElse(List.of(option)).stream());
        return Stream.concat(options, properties(command).stream().flatMap(property -> property.spellings().stream()))
                .toList();
    }

    static List<Setting<?>> properties(CommandSpec command) {
        return command.userObject() instanceof TakesProperties taker ? taker.properties() : List.of();
    }

    private static List<String> options(CommandSpec command) {
        return command.options().stream().map(OptionSpec::names).flatMap(Stream::of)
                .filter(name -> name.startsWith("--")).map(name -> name.substring(2)).toList();
    }
}

package dev.longhaul.chaos.cli;

import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.text.Nearest;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports a wrong command line in two lines: the mistake, and where to find help. */
final class BadUsage implements IParameterExceptionHandler {
    @Override
    public int handleParseException(ParameterException wrong, String[] arguments) {
        CommandLine line = wrong.getCommandLine();
        if (arguments.length == 0 && !line.getSubcommands().isEmpty()) {
            line.usage(line.getErr());
        } else {
            line.getErr().println("longhaul: " + (wrong instanceof UnmatchedArgumentException unmatched
                    ? unknown(unmatched.getUnmatched().get(0), line.getCommandSpec())
                    : wrong.getMessage().replaceFirst("is not an? (int|long)$", "is not a whole number")));
            line.getErr().println("Run '" + line.getCommandSpec().qualifiedName() + " --help' for usage.");
        }
        return ExitCode.UNKNOWN.code();
    }

    private static String unknown(String argument, CommandSpec command) {
        if (argument.startsWith("-")) {
            String flag = argument.split("=", 2)[0];
            return "unknown option " + flag
                    + Nearest.hint(flag, Flags.names(command).stream().map(name -> "--" + name).toList());
        }
        return command.subcommands().isEmpty()
                ? "unexpected argument '" + argument + "'"
                : "unknown command '" + argument + "'" + Nearest.hint(argument, command.subcommands().keySet());
    }
}

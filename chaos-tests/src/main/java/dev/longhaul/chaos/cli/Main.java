package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.runner.StopSignal;
import dev.longhaul.chaos.runner.host.BuildId;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.Durations;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.Warnings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.TypeConversionException;

/** The {@code longhaul} command. Exit codes: {@link dev.longhaul.results.verdict.ExitCode}; 2 also for bad usage. */
@Command(name = "longhaul", mixinStandardHelpOptions = true, description = {
        "Longhaul is a chaos and latency testbed for multi-region clusters."}, footer = {
                "  longhaul init --study                                  Describe your sites and candidates",
                "  longhaul run study.yaml                                Test the candidates against your RTO",
                "  longhaul run --cluster simulated --regions us-eu-ap    Take a first look, without Docker",
                "  longhaul advise --regions us-eu-ap                     See which failures a layout survives",
                "", "Run 'longhaul COMMAND --help' for the options of a command."}, subcommands = {
                        RunCommand.class, RunCommand.Decision.class, RunCommand.Chaos.class, ReportCommand.class,
                        MergeCommand.class, RecheckCommand.class,
                        CompareCommand.class, ProtocolsCommand.class, PlayCommand.class,
                        AgreeCommand.class, CheckCommand.class, AdviseCommand.class, DistanceCommand.class,
                        DoctorCommand.class, RegionsCommand.class, SystemsCommand.class, StepsCommand.class,
                        InitCommand.class, RecordCommand.class,
                        FuzzCommand.class, ReplayCommand.class, SweepCommand.class, PublishedCommand.class,
                        UpCommand.class, FaultCommand.class, ExecCommand.class,
                        HelpCommand.class}, synopsisSubcommandLabel = "COMMAND")
public final class Main {
    private Main() {
    }

    public static void main(String[] args) {
        System.setProperty("java.awt.headless", "true");
        // else it looks for Groovy in all of the jar, and for each command at types that no option has
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java[.](sql|time)[.].*");
        Printable.everywhere();
        System.exit(StopSignal.during(() -> execute(args), () -> Printable.lastLine("longhaul: stopped by a signal")));
    }

    /** Runs a command line and returns its exit code; errors are told on standard error in one line. */
    static int execute(String... args) {
        Optional<CommandLine> command = args.length == 0 ? Optional.empty() : command(args[0]);
        CommandLine line = command.orElseGet(Main::line);
        try {
            return line.execute(command.isEmpty() ? args : Arrays.copyOfRange(args, 1, args.length));
        } catch (OutOfMemoryError full) {
            line.getErr().println("longhaul: out of memory (" + full.getMessage()
                    + "). Set a larger heap with JAVA_TOOL_OPTIONS=-XmxSIZE.");
            return ExitCode.UNKNOWN.code();
        } catch (Error broken) {
            broken.printStackTrace(line.getErr());
            return ExitCode.HARNESS_FAILED.code();
        }
    }

    /** The command line, ready to be run. */
    public static CommandLine line() {
        return dressed(new CommandLine(new Main()));
    }

    /** One command alone, as it is under {@link #line()}: to look at all of them takes most of the time of a short one. */
    private static Optional<CommandLine> command(String name) {
        return Stream.of(Main.class.getAnnotation(Command.class).subcommands())
                .filter(type -> type != HelpCommand.class && isNamed(type.getAnnotation(Command.class), name))
                .findFirst().map(type -> dressed(new CommandLine(type).setCommandName("longhaul " + name)));
    }

    private static boolean isNamed(Command command, String name) {
        return command.name().equals(name) || List.of(command.aliases()).contains(name);
    }

    private static CommandLine dressed(CommandLine line) {
        Warnings.clear();
        line.registerConverter(Path.class, text -> read(UserPaths::of, text));
        line.registerConverter(Duration.class, text -> read(Durations::limit, text));
        line.setParameterExceptionHandler(new BadUsage());
        HelpText.install(line);
        String version = "longhaul 0.1.0 (build " + BuildId.current() + ")";
        line.getCommandSpec().version(version);
        for (CommandLine command : line.getSubcommands().isEmpty() ? List.of(line) : line.getSubcommands().values()) {
            HelpText.install(command);
            command.getCommandSpec().version(version).preprocessor(new Flags());
        }
        line.setExecutionExceptionHandler((failure, command, parsed) -> {
            command.getErr().println("longhaul: " + ErrorLine.of(failure));
            return ErrorLine.code(failure);
        });
        return line;
    }

    private static <T> T read(Function<String, T> reader, String text) {
        try {
            return reader.apply(text);
        } catch (BadFile | IllegalArgumentException wrong) {
            throw new TypeConversionException(wrong.getMessage());
        }
    }
}

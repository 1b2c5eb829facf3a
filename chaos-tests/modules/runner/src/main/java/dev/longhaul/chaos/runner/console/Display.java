package dev.longhaul.chaos.runner.console;

import dev.longhaul.chaos.container.Host;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * How a run shows its progress.
 *
 * @param verbose whether every trial gets a line
 * @param terminal where the progress bar is drawn; empty if the output is a log
 */
public record Display(boolean verbose, Optional<PrintStream> terminal) {
    /** One line per configuration. */
    public static final Display LOG = new Display(false, Optional.empty());
    /** One line per trial. */
    public static final Display VERBOSE = new Display(true, Optional.empty());

    private static final List<String> MAVEN_LOGS = List.of("-B", "--batch-mode", "-l", "--log-file");

    /** For a command whose unfiltered standard output is {@code out}. */
    public static Display ofCommand(boolean verbose, PrintStream out) {
        return of(verbose, out, System.getenv(),
                () -> Host.isLinux() ? writesToTerminal(ProcessHandle.current()) : hasTerminalConsole());
    }

    /** For a JVM that Maven forked. Its output is a pipe, so Maven's own output decides; only Linux reveals that. */
    public static Display underMaven(boolean verbose) {
        return of(verbose, System.out, System.getenv(), () -> Stream
                .iterate(ProcessHandle.current().parent(), Optional::isPresent, child -> child.get().parent())
                .map(Optional::get).filter(process -> process.info().command().orElse("").endsWith("/java"))
                .findFirst().filter(Display::writesToTerminal)
                .filter(maven -> maven.info().arguments().stream().flatMap(Stream::of).noneMatch(MAVEN_LOGS::contains))
                .isPresent());
    }

    static Display of(boolean verbose, PrintStream out, Map<String, String> environment, BooleanSupplier isTerminal) {
        boolean plain = verbose || "dumb".equals(environment.get("TERM"))
                || !environment.getOrDefault("NO_COLOR", "").isEmpty() || !environment.getOrDefault("CI", "").isEmpty();
        return new Display(verbose, !plain && isTerminal.getAsBoolean() ? Optional.of(out) : Optional.empty());
    }

    private static boolean writesToTerminal(ProcessHandle process) {
        try {
            Optional<Path> output = Host.proc(process.pid() + "/fd/1");
            return output.isPresent()
                    && Files.readSymbolicLink(output.get()).toString().matches("/dev/(pts/\\d+|tty.*)");
        } catch (IOException unknown) {
            return false;
        }
    }

    private static boolean hasTerminalConsole() {
        java.io.Console console = System.console();
        return console != null && console.isTerminal();
    }
}

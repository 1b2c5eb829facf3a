package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.runner.host.OutputDirectory;
import java.nio.file.Files;
import java.nio.file.Path;

/** Refuses a place that a command cannot write to, before the command does its work, and names the fix. */
final class Writable {
    private Writable() {
    }

    /** Checks the directory that an option names, or its default. */
    static void directory(String option, Path directory) {
        check(option, directory, directory, "choose another directory with " + option + " DIR");
    }

    /** Checks the file that an option names, or its default. */
    static void file(String option, Path file) {
        Path parent = file.toAbsolutePath().getParent();
        check(option, file, parent == null ? file : parent, "choose another file with " + option + " FILE");
    }

    /** Checks a directory that a command reads and adds files to. Whoever reads it reports one that is missing. */
    static void input(Path directory) {
        if (Files.isDirectory(directory)) {
            check("DIR", directory, directory, "copy the directory to a writable location and use the copy");
        }
    }

    private static void check(String option, Path value, Path directory, String fix) {
        OutputDirectory.problem(directory).ifPresent(problem -> {
            throw new BadOption(option, value.toString(), problem + "; " + fix);
        });
    }
}

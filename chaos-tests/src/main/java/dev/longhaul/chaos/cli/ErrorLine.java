package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.tool.published.BadTable;
import dev.longhaul.results.page.animation.NothingToWatch;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.safety.history.HistoryFormatException;
import dev.longhaul.text.BadFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Turns a failure into a line for a person: no stack trace for what a person can mend, such as a full disk. */
final class ErrorLine {
    private ErrorLine() {
    }

    static String of(Exception failure) {
        if (persons(failure)) {
            return failure.getMessage();
        }
        if (failure instanceof UncheckedIOException inside) {
            return of(inside.getCause());
        }
        return failure instanceof IOException lost ? of(lost) : failure.toString();
    }

    private static String of(IOException lost) {
        if (lost instanceof NoSuchFileException) {
            return lost.getMessage() + ": no such file or directory. Check the path.";
        }
        if (lost instanceof AccessDeniedException) {
            return lost.getMessage() + ": permission denied. Change the file's permissions, or use another path.";
        }
        if (lost instanceof FileAlreadyExistsException) {
            return lost.getMessage()
                    + ": expected a directory, but found a file. Remove the file, or use another path.";
        }
        if (lost instanceof FileSystemException named && named.getReason() != null) {
            return named.getMessage() + cure(named.getReason());
        }
        return lost.getMessage() == null ? lost.toString() : lost.getMessage();
    }

    /** As the systems that we run on word it; without one the reason has to do. */
    private static String cure(String reason) {
        return switch (reason) {
            case "No space left on device", "Disk quota exceeded" -> ". Free some disk space and try again.";
            case "Is a directory" -> ". Use the path of a file.";
            case "Not a directory" -> ". Part of that path is a file, so use another path.";
            case "Read-only file system" -> ". Use a writable path.";
            default -> "";
        };
    }

    static int code(Exception failure) {
        return persons(failure) || failure instanceof IOException || failure instanceof UncheckedIOException
                ? ExitCode.UNKNOWN.code()
                : ExitCode.HARNESS_FAILED.code();
    }

    private static boolean persons(Exception failure) {
        return failure instanceof BadChoice || failure instanceof BadFile
                || failure instanceof RunFormatException || failure instanceof HistoryFormatException
                || failure instanceof BadOption || failure instanceof BadTable
                || failure instanceof NothingToWatch;
    }
}

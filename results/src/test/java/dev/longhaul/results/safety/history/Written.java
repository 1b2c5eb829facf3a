package dev.longhaul.results.safety.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads histories that stand in a test as a person's files are read: with the format told from them. */
public final class Written {
    private Written() {
    }

    public static History read(String text) throws IOException {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    static History read(byte[] bytes) throws IOException {
        Path file = Files.createTempFile("history", ".txt");
        try {
            Files.write(file, bytes);
            return HistoryFormat.guess(file).read(file);
        } finally {
            Files.delete(file);
        }
    }
}

package dev.longhaul.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** How far the log of a node that has lost its data must go before it votes, over a restart; there is none where nothing was lost. */
final class VotesFromFile {
    private static final String NAME = "votes-from";

    private VotesFromFile() {
    }

    /** @throws CannotStart when it is damaged */
    static long read(DataDirectory directory) throws IOException {
        Path file = directory.path().resolve(NAME);
        if (!Files.exists(file)) {
            return 0;
        }
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        try {
            return Long.parseLong(text.strip());
        } catch (NumberFormatException e) {
            throw FileStorage.corrupt(file, 0, "the file does not contain a valid log index");
        }
    }

    /** Durable on return. */
    static void write(DataDirectory directory, long index) throws IOException {
        directory.replace(directory.path().resolve(NAME),
                ByteBuffer.wrap((index + "\n").getBytes(StandardCharsets.US_ASCII)));
    }
}

package dev.longhaul.results.record.store;

import dev.longhaul.results.record.FileFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Protects the user's files where the user chooses the place of an output. Only earlier output may be replaced. */
public final class GeneratedFile {
    private static final int START_BYTES = 8192;
    /** How all releases begin a page or a picture, comparison.json, and the page of {@code longhaul published}. */
    private static final List<Pattern> STARTS = List.of(
            Pattern.compile("(?s)<.*:root\\{color-scheme:light dark;--bg:.*--follower:"),
            Pattern.compile("\\{\\s*\"format\" : \\d+,\\s*\"first\" : .*\\s*\"second\" : .*\\s*\"different\" : "),
            Pattern.compile("# Published results, reproduced\n"));

    private GeneratedFile() {
    }

    /** Throws if the file has content other than a page, picture or comparison of Longhaul. */
    public static void requireReplaceable(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) == 0) {
            return;
        }
        try (InputStream content = Files.newInputStream(file)) {
            String start = new String(content.readNBytes(START_BYTES), StandardCharsets.UTF_8);
            if (STARTS.stream().noneMatch(form -> form.matcher(start).lookingAt())) {
                throw new IOException(file + " already exists, and is not a page or picture that Longhaul generated."
                        + " Move it, or choose another place for the output.");
            }
        }
    }

    /** Writes a page or picture, unless that would destroy another kind of file. */
    public static Path write(Path file, String text) throws IOException {
        requireReplaceable(file);
        return FileFailure.write(file, text);
    }
}

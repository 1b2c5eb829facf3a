package dev.longhaul.results.figure;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.longhaul.results.record.FileFailure;
import dev.longhaul.results.record.RunFormatException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Something that can be chosen and was not measured, as its vendor or somebody else describes it: an enterprise edition, a cloud's service.
 *
 * @param source who says so, and when
 * @param figures words by the names of {@link #FIGURES}; what is missing is not documented either
 */
public record Documented(String name, String source, Map<String, String> figures) {
    /** What more there is to say on running it. */
    public static final List<String> MORE = List.of("steps", "traffic", "recovery", "redundancy");
    /** The sentence on what it costs. */
    public static final String COST = "cost";
    /** What can be said: an answer to each {@link Question}, and more. */
    public static final List<String> FIGURES = Stream.of(Arrays.stream(Question.values()).map(Question::key),
            MORE.stream(), Stream.of(COST)).flatMap(all -> all).toList();
    /** Where a run directory has them. */
    private static final String FILE = "documented.json";
    private static final JsonMapper JSON = new JsonMapper();

    public Documented {
        figures = Map.copyOf(figures);
    }

    /**
     * Those that were added to a run.
     *
     * @throws RunFormatException if there is something else
     */
    public static List<Documented> read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (!Files.isRegularFile(file)) {
            return List.of();
        }
        try {
            return List.of(JSON.readValue(Files.readAllBytes(file), Documented[].class));
        } catch (JsonProcessingException wrong) {
            throw new RunFormatException(
                    "Cannot read " + file + ": " + wrong.getOriginalMessage()
                            + ". Check that the file was copied completely.");
        }
    }

    /** Adds them to a run, in place of earlier ones. */
    public static void write(Path directory, List<Documented> rows) throws IOException {
        FileFailure.write(directory.resolve(FILE), JSON.writerWithDefaultPrettyPrinter().writeValueAsString(rows));
    }
}

package dev.longhaul.results.record;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The test whose run it was, where that failed.
 *
 * @param test its class and method
 * @param failure what it was told
 */
public record FailedTest(String test, String failure) {
    /** Where a run directory has it. */
    private static final String FILE = "failed-test.json";
    private static final int MOST = 4_000;
    private static final JsonMapper JSON = new JsonMapper();

    public FailedTest {
        failure = Masking.apply(failure);
        failure = failure.length() > MOST ? failure.substring(0, MOST) + " ..." : failure;
    }

    /** @throws RunFormatException if there is something else */
    public static Optional<FailedTest> read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(JSON.readValue(Files.readAllBytes(file), FailedTest.class));
        } catch (JsonProcessingException wrong) {
            throw new RunFormatException(
                    file + " cannot be read: " + wrong.getOriginalMessage() + ". The file may be truncated.");
        }
    }

    public void write(Path directory) throws IOException {
        FileFailure.write(directory.resolve(FILE), JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this));
    }
}

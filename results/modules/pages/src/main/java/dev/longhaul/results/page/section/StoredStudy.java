package dev.longhaul.results.page.section;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.longhaul.results.page.document.AtomicFile;
import dev.longhaul.results.record.RunFormatException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * {@code study.json}: what {@code acceptance.yaml} needs of a study beyond {@code run.json}, in the study's own syntax.
 * The run directory keeps it, so that the file can be written again after the study has changed.
 *
 * @param topology a built-in name, or keys that refer to no file
 * @param load the stated rates, such as reads: 40/s
 * @param loadObjective the objective that follows from those; 0 if none does
 * @param budget empty for none
 * @param systems by the name of each candidate's system
 */
public record StoredStudy(JsonNode topology, Map<String, String> load, long loadObjective, String budget,
        Map<String, Source> systems) {
    public static final String FILE = "study.json";
    private static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES).build();

    /**
     * What a candidate runs.
     *
     * @param system the name of a shipped descriptor, or the absolute path of the user's file
     * @param shipped whether it is such a name
     * @param timeouts as a study writes them; empty if they are the defaults, or if its settings give them
     */
    public record Source(String system, boolean shipped, String timeouts) {}

    /**
     * Returns nothing for a run without a study, and for an older one.
     *
     * @throws RunFormatException if the file is damaged
     */
    public static Optional<StoredStudy> read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(JSON.readValue(file.toFile(), StoredStudy.class));
        } catch (JsonProcessingException wrong) {
            throw new RunFormatException("Cannot read " + file + ": " + wrong.getOriginalMessage()
                    + ". Copy the file again, or delete it to get the pages without acceptance.yaml.");
        }
    }

    public void write(Path directory) throws IOException {
        AtomicFile.write(directory.resolve(FILE), JSON.valueToTree(this).toPrettyString() + "\n");
    }
}

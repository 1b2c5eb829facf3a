package dev.longhaul.results.page.section;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.longhaul.results.page.document.AtomicFile;
import dev.longhaul.results.page.section.FindingList.Baseline;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.RunHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a test record needs besides the run's measurements. The run directory keeps it, so that the record can be
 * rebuilt after the baseline's directory is gone.
 *
 * @param author empty for none
 * @param endedAt when the trials had ended, in ISO 8601; empty if unknown
 * @param baselines none or one
 */
public record RecordInputs(String author, String endedAt, List<Baseline> baselines) {
    public static final RecordInputs NONE = new RecordInputs("", "", List.of());
    private static final String FILE = "record-inputs.json";
    private static final long MAX_BYTES = 16 << 20;
    private static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .addModule(new Jdk8Module()).enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .addModule(new Jdk8Module()).enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES).build();

    public RecordInputs {
        baselines = List.copyOf(baselines);
    }

    /** @throws RunFormatException if the file is damaged */
    public static RecordInputs read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (!Files.isRegularFile(file)) {
            return NONE;
        }
        String fix = ". Copy the file again, or delete it and repeat --author and --baseline.";
        if (Files.size(file) > MAX_BYTES) {
            throw new RunFormatException("Cannot read " + file + ": it is too large" + fix);
        }
        try {
            return Optional.ofNullable(JSON.readValue(Files.readAllBytes(file), RecordInputs.class)).orElse(NONE);
        } catch (JsonProcessingException wrong) {
            throw new RunFormatException("Cannot read " + file + ": " + wrong.getOriginalMessage() + fix);
        }
    }

    public void write(Path directory) throws IOException {
        AtomicFile.write(directory.resolve(FILE), JSON.valueToTree(this).toPrettyString() + "\n");
    }

    /** Returns these inputs with the given ones in place of the earlier ones. */
    public RecordInputs with(Optional<String> newAuthor, Optional<Baseline> newBaseline) {
        return new RecordInputs(newAuthor.orElse(author), endedAt, newBaseline.map(List::of).orElse(baselines));
    }

    public Optional<Baseline> baseline() {
        return baselines.stream().findFirst();
    }

    /** Returns whether the user asked for a record, which a run without products otherwise does not get. */
    public boolean requested() {
        return !author.isEmpty() || !baselines.isEmpty();
    }

    /** Returns the text of {@code findings.json}. */
    public String json(RunHeader run, FindingList findings) {
        ObjectNode root = JSON.createObjectNode().put("run", run.id()).put("started_at", run.startedAt())
                .put("baseline", baseline().map(Baseline::run).orElse(null));
        root.putArray("findings").addAll(findings.entries().stream()
                .map(entry -> JSON.<ObjectNode>valueToTree(entry.finding())
                        .put("status", entry.status().label().replace(' ', '_')).put("retest", entry.retest()))
                .toList());
        return root.toPrettyString() + "\n";
    }
}

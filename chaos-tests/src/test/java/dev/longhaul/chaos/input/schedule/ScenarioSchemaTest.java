package dev.longhaul.chaos.input.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.Schemas;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The schemas of scenarios and applications agree with the shipped files, and that of scenarios with the reader. */
class ScenarioSchemaTest {
    @ParameterizedTest
    @CsvSource({"scenario, scenarios", "scenario, schedules", "application, systems/applications",
            "scenario, ../results/src/test/resources/stored-runs/scenario/schedules"})
    void theSchemaAcceptsTheShippedFiles(String schema, Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.filter(file -> file.toString().endsWith(".yaml"))).isNotEmpty()
                    .allSatisfy(file -> Schemas.check(schema, file));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {zzz: 1}                                        | ''
            {schedule: [{do: heal, zzz: 1}]}                | /properties/schedule/items
            {schedule: [{do: heal}], workload: {zzz: 1}}    | /properties/workload
            {schedule: [{do: heal}], application: {zzz: 1}} | /properties/application
            {schedule: [{do: heal}], remedy: {zzz: 1}}      | /properties/remedy
            """)
    void theReaderTakesTheKeysOfTheSchemaAndNoOthers(String file, String place) throws IOException {
        JsonNode schema = new ObjectMapper().readTree(Schemas.DIRECTORY.resolve("scenario.schema.json").toFile());

        String refusal = assertThrows(ProfileException.class, () -> ScheduleReader.parse("f", file)).getMessage();

        // The reader lists no aliases.
        assertThat(schema.at(place + "/properties").fieldNames()).toIterable()
                .filteredOn(key -> !key.equals("topology"))
                .as("Extend docs/schemas/scenario.schema.json")
                .containsExactlyInAnyOrder(refusal.replaceAll("(?s).*\\(valid keys: (.*)\\)$", "$1").split(", "));
    }
}

package dev.longhaul.chaos.product.descriptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The schema and the reader know the same keys. */
class SystemSchemaTest {
    private static final Path SCHEMA = Path.of("systems", "system.schema.json");
    private static final YAMLMapper YAML = new YAMLMapper();

    private static JsonNode schema() throws IOException {
        return new ObjectMapper().readTree(Files.readString(SCHEMA));
    }

    private static JsonNode descriptor(String name) throws IOException {
        return YAML.readTree(Files.readString(Path.of("systems", name + ".yaml")));
    }

    static List<String> ofTheProject() throws IOException {
        try (Stream<Path> systems = Files.list(Path.of("systems"));
                Stream<Path> clients = Files.list(Path.of("clients"))) {
            return Stream.concat(systems, clients).map(file -> Path.of("systems").relativize(file).toString())
                    .filter(file -> file.endsWith(".yaml")).map(file -> file.replace(".yaml", "")).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("ofTheProject")
    void theSchemaAcceptsEveryDescriptorOfTheProject(String name) throws IOException {
        Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(schema());

        assertEquals(List.of(), schema.validate(descriptor(name)));
    }

    /** Another protocol has to be in the pattern of {@code ask}, and on the page. */
    @Test
    void theSchemaAndThePageHaveTheMethodsOfEveryProtocol() throws IOException {
        Pattern ask = Pattern.compile(schema().at("/$defs/ask/pattern").asText());
        String page = Files.readString(Path.of("../docs/reference/descriptor.md"));
        for (Protocol protocol : Protocols.all()) {
            String example = protocol.example().replaceAll("^'|'$", "");
            for (String method : protocol.methods()) {
                String asked = method + example.substring(example.indexOf(' '));
                assertTrue(ask.matcher(asked).find(), "system.schema.json does not take " + asked);
            }
            assertTrue(page.contains(protocol.name()), "descriptor.md does not speak of " + protocol.name());
        }
    }

    @Test
    void theSchemaTakesRolesOrTheWordThatThereAreNone() throws IOException {
        Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(schema());
        ObjectNode system = (ObjectNode) descriptor("etcd");

        assertEquals(List.of(), schema.validate(system.put("roles", "none")));
        assertFalse(schema.validate(system.put("roles", "some")).isEmpty());
    }

    @Test
    void theSchemaRefusesAKeyThatIsNone() throws IOException {
        Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(schema());
        JsonNode wrong = descriptor("etcd");
        ((ObjectNode) wrong).put("license", "none");

        assertFalse(schema.validate(wrong).isEmpty());
    }

    /** A place in OpenBao's descriptor, and where the schema has its keys. */
    @ParameterizedTest
    @CsvSource({"'', ''", "/processes/openbao, /$defs/process", "/lists/others, /properties/lists/additionalProperties",
            "/timeouts, /properties/timeouts", "/timeouts/heartbeat, /properties/timeouts/properties/heartbeat",
            "/ready, /$defs/step", "/setup/0, /$defs/step", "/roles, /properties/roles", "/roles/log, /$defs/log",
            "/roles/log/lines/0, /$defs/log/properties/lines/items", "/roles/polls/0, /$defs/poll",
            "/clients, /properties/clients", "/clients/operations, /properties/clients/properties/operations",
            "/clients/operations/put, /$defs/operation", "/clients/operations/put/answers/0, /$defs/answers/items"})
    void theReaderTakesTheKeysOfTheSchemaAndNoOthers(String place, String keys) throws IOException {
        JsonNode document = descriptor("openbao");
        ((ObjectNode) document.at(place)).put("zzz", "none");

        String refusal = assertThrows(ProfileException.class,
                () -> SystemReader.read("f", "f", Yaml.parse("f", YAML.writeValueAsString(document)))).getMessage();

        String known = refusal.replaceAll("(?s).*\\(valid keys: (.*)\\)$", "$1");
        Set<String> right = new TreeSet<>();
        Set<String> ofALikeness = Set.of("like", "change");
        schema().at(keys).get("properties").fieldNames().forEachRemaining(right::add);
        right.removeIf(key -> place.isEmpty() && ofALikeness.contains(key));
        assertEquals(right, new TreeSet<>(List.of(known.split(", "))), refusal);
    }

    @Test
    void theExampleOfThePageIsADescriptor() throws IOException {
        String example = Files.readString(Path.of("../docs/guides/add-a-system.md")).split("```yaml\n")[1]
                .split("```")[0];

        assertEquals("1.4.2", SystemReader.read("example", "example", Yaml.parse("example", example)).version());
        Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(schema());
        assertEquals(List.of(), schema.validate(YAML.readTree(example)));
    }
}

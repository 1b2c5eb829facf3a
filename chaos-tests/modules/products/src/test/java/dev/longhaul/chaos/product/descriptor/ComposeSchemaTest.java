package dev.longhaul.chaos.product.descriptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.product.draft.Drafts;
import dev.longhaul.regions.World;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The schema, the reader and {@code longhaul init} agree on the file of a Compose project. */
class ComposeSchemaTest {
    private static final String ETCD = "etcd beside an application with its own load balancer";

    private final JsonNode keys;
    private final Schema schema;

    ComposeSchemaTest() throws IOException {
        keys = new ObjectMapper().readTree(Files.readString(Path.of("compose/longhaul.schema.json")));
        schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(keys);
    }

    /** The parts of {@link ComposeReader} that need no Compose. */
    private static void read(ComposeProject project, String text) {
        Fields file = Fields.of("f", "", Yaml.parse("f", text), ComposeReader.KEYS);
        Fields clients = file.fields("clients", ComposeReader.CLIENTS);
        Set<String> secrets = new HashSet<>();
        project.values().keySet().forEach(name -> secrets.add(Template.SECRET + name));
        ComposePlacement placement = new ComposePlacement(file, project, World.load(file.text("topology")));
        ComposeRequests requests = new ComposeRequests(file, clients, placement, secrets,
                placement.connect(clients).get(ComposeFile.ANY_REGION));
        requests.operations();
        requests.leaderTargets();
        requests.leader();
        Forms.templatesByName(clients, "environment", secrets);
        secrets.add(SystemReader.ADDRESS);
        Forms.optional(clients, "jdbc", key -> Forms.template(clients, key, secrets));
    }

    @Test
    void theSchemaAcceptsTheExamples() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("compose"))) {
            assertThat(files.filter(file -> file.endsWith("longhaul.yaml"))).isNotEmpty()
                    .allSatisfy(file -> assertThat(schema.validate(Drafts.parse(Files.readString(file)))).isEmpty());
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("dev.longhaul.chaos.product.draft.Drafts#names")
    void aDraftIsValidOrTheReaderNamesItsGap(String name) {
        ComposeProject project = Drafts.project(name);
        String text = Drafts.of(project).text();
        JsonNode refused = Drafts.expected(name).path("refused");

        if (refused.isMissingNode()) {
            read(project, text);
            assertThat(schema.validate(Drafts.parse(text))).isEmpty();
        } else {
            assertThatThrownBy(() -> read(project, text)).hasMessageContaining(refused.asText());
        }
    }

    /** A place in a file, and where the schema has its keys. */
    @ParameterizedTest
    @CsvSource({"'', ''", "/clients, /properties/clients", "/setup/0, /$defs/step", "/write, /properties/write",
            "/read, /properties/read", "/read/absent, /properties/read/properties/absent",
            "/leader, /properties/leader"})
    void theReaderTakesTheKeysOfTheSchemaAndNoOthers(String place, String inSchema) {
        ComposeProject project = Drafts.project(ETCD);
        JsonNode file = Drafts.parse(Drafts.of(project).text());
        ((ObjectNode) file.at(place)).put("zzz", "none");

        String refusal = assertThrows(ProfileException.class, () -> read(project, file.toString())).getMessage();

        assertThat(keys.at(inSchema + "/properties").fieldNames()).toIterable()
                .containsExactlyInAnyOrder(refusal.replaceAll("(?s).*\\(valid keys: (.*)\\)$", "$1").split(", "));
        assertThat(schema.validate(file)).isNotEmpty();
    }

    @Test
    void requestsAndProgramsAreThoseOfADescriptor() throws IOException {
        JsonNode descriptor = new ObjectMapper().readTree(Files.readString(Path.of("systems/system.schema.json")));

        assertThat(keys.at("/$defs/ask")).isEqualTo(descriptor.at("/$defs/ask"));
        assertThat(keys.at("/properties/clients/properties/program/properties").fieldNames()).toIterable()
                .containsExactlyInAnyOrder(ProgramForms.KEYS);
    }
}

package dev.longhaul.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Checks files against the schemas in {@code docs/schemas}. */
public final class Schemas {
    public static final Path DIRECTORY = Path.of("../docs/schemas");
    private static final SchemaRegistry FACTORY = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12,
            registry -> registry.schemaLoader(
                    loader -> loader.fetchRemoteResources().allow(iri -> iri.getScheme().equals("file"))));
    private static final ObjectMapper JSON = new ObjectMapper();

    private Schemas() {
    }

    /** Checks each data file of a run or sweep against the schema with its name, and returns the files' names. */
    public static List<String> checkDirectory(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            List<String> names = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("summary\\.csv|[\\w-]+\\.(nd)?json(\\.gz)?")).toList();
            for (String name : names) {
                check(name.substring(0, name.indexOf('.')), directory.resolve(name));
            }
            return names;
        }
    }

    public static void check(String name, Path file) throws IOException {
        Path source = DIRECTORY.resolve(name + ".schema.json");
        String advice = "Extend docs/schemas/" + source.getFileName() + " (or a schema that it refers to) to describe "
                + file + ". Then run FormatReferenceTest with -Dgolden=write";
        assertThat(source).as(advice).exists();
        Schema schema = FACTORY.getSchema(SchemaLocation.of(source.toRealPath().toUri().toString()));
        assertThat(read(file).stream().flatMap(value -> schema.validate(value).stream()).map(Object::toString)
                .distinct().limit(10)).as(advice).isEmpty();
    }

    private static List<JsonNode> read(Path file) throws IOException {
        String name = file.toString();
        if (name.endsWith(".csv")) {
            ObjectNode columns = JSON.createObjectNode();
            Stream.of(Files.readAllLines(file).get(0).split(",")).forEach(columns::putNull);
            return List.of(columns);
        }
        ObjectMapper mapper = name.endsWith(".yaml") ? new YAMLMapper() : JSON;
        try (InputStream raw = Files.newInputStream(file);
                InputStream in = name.endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
            return mapper.readValues(mapper.createParser(in), JsonNode.class).readAll();
        }
    }
}

package dev.longhaul.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.Figures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps the generated tables equal to the JSON schemas and {@link Figures}. {@code -Dgolden=write} rewrites them. */
class FormatReferenceTest {
    private static final String SUFFIX = ".schema.json";

    private final List<String> undescribed = new ArrayList<>();
    private JsonNode root;

    private record Row(String keys, String meaning) {}

    static List<String> schemas() throws IOException {
        try (Stream<Path> files = Files.list(Schemas.DIRECTORY)) {
            return Stream.concat(files.map(file -> "docs/schemas/" + file.getFileName()).sorted(),
                    Stream.of("chaos-tests/systems/system" + SUFFIX, "chaos-tests/compose/longhaul" + SUFFIX)).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("schemas")
    void thePageOfASchemaIsCurrentAndExplainsEveryKey(String schema) throws IOException {
        root = new ObjectMapper().readTree(Path.of("..", schema).toFile());
        String name = Path.of(schema).getFileName().toString();
        StringBuilder page = new StringBuilder(section("# " + root.get("title").asText(), root));
        for (Map.Entry<String, JsonNode> key : keys(root)) {
            if (hasSection(key.getValue())) {
                page.append(section("## " + key.getKey(), key.getValue()));
            }
        }
        for (Map.Entry<String, JsonNode> shared : root.path("$defs").properties()) {
            if (!keys(shared.getValue()).isEmpty()) {
                page.append(section("## " + shared.getKey(), shared.getValue()));
            }
        }

        assertThat(undescribed).as("Keys that need a description in " + schema).isEmpty();
        root.findValues("properties").forEach(properties -> assertThat(properties.fieldNames()).toIterable()
                .as("The keys of " + schema).allMatch(key -> mentions(page, key)));
        // Links in descriptions are relative to docs/schemas, which is one level above the pages.
        check("formats/" + name.replace(SUFFIX, ".md"),
                page.toString().replace("](../", "](../../")
                        .replaceAll("See docs/(\\w+/([\\w-]+\\.md)[#\\w-]*)", "See [$2](../../$1)"),
                "[" + name + "](../../../" + schema + ")");
    }

    @Test
    void theTableOfFiguresIsCurrent() throws IOException {
        StringBuilder page = new StringBuilder("""
                # Figures

                These keys name the figures in [metrics.json](formats/metrics.md), [summary.csv](formats/summary.md) and
                [comparison.json](formats/comparison.md). `summary.csv` gives times in milliseconds.

                | Key | Label | Unit | Definition | Headline |
                | --- | --- | --- | --- | --- |
                """);
        for (Figure figure : Figures.all()) {
            page.append("| `" + figure.key() + "` | " + figure.label() + " | "
                    + figure.unit().name().toLowerCase(Locale.ROOT) + " | " + figure.definition()
                    + (Figures.isHeadline(figure) ? " | yes |\n" : " | |\n"));
        }
        check("figures.md", page + "\n", "`Figures.java`");
    }

    private static void check(String name, String tables, String source) throws IOException {
        Path page = Path.of("../docs/generated", name);
        String current = tables + "`FormatReferenceTest -Dgolden=write` generates this page from " + source + ".\n";
        if ("write".equals(System.getProperty("golden"))) {
            Files.writeString(page, current);
        }
        assertThat(page).as("Run this test with -Dgolden=write to update " + page).exists();
        assertThat(Files.readString(page)).as("Run this test with -Dgolden=write to update " + page).isEqualTo(current);
    }

    private String section(String heading, JsonNode node) {
        List<Row> rows = new ArrayList<>();
        addRows(rows, "", node, "");
        StringBuilder table = new StringBuilder("| Key | Meaning |\n| --- | --- |\n");
        rows.forEach(row -> table.append("| " + row.keys() + " | " + row.meaning().replace("|", "\\|") + " |\n"));
        return (heading + "\n\n" + description(node)).strip() + "\n\n" + (rows.isEmpty() ? "" : table + "\n");
    }

    /** A key needs no description, and gets no row, if the description of an enclosing key names it. */
    private void addRows(List<Row> rows, String prefix, JsonNode parent, String enclosing) {
        String context = enclosing + description(parent);
        for (Map.Entry<String, JsonNode> entry : keys(parent)) {
            String key = entry.getKey();
            JsonNode node = entry.getValue();
            String path = prefix + key + (node.path("type").asText().equals("array") ? "[]" : "");
            boolean ownSection = parent == root && hasSection(node);
            if (node.has("description")) {
                String label = node.path("title").asText("`" + path + "`");
                String meaning = (element(parent).path("required").toString().contains('"' + key + '"')
                        ? "Required. "
                        : "") + description(node) + (ownSection ? link(key, "#" + key) : link(element(node)));
                if (!rows.isEmpty() && rows.get(rows.size() - 1).meaning().equals(meaning)) {
                    label = rows.remove(rows.size() - 1).keys() + ", " + label;
                }
                rows.add(new Row(label, meaning));
            } else if (!mentions(context, key)) {
                undescribed.add(path);
            }
            if (!ownSection) {
                addRows(rows, path + ".", node, context);
            }
        }
    }

    private String link(JsonNode node) {
        String ref = node.path("$ref").asText();
        if (ref.isEmpty() || ref.startsWith("#") && keys(root.at(ref.substring(1))).isEmpty()) {
            return "";
        }
        return link(ref.replaceAll(".*/", "").replace(SUFFIX, ""), ref.replace(SUFFIX, ".md").replace("/$defs/", ""));
    }

    private static String link(String text, String target) {
        return " Keys: [" + text + "](" + target.toLowerCase(Locale.ROOT) + ").";
    }

    private static boolean mentions(CharSequence text, String key) {
        return Pattern.compile("`([\\w\\[\\].]+\\.)?" + Pattern.quote(key) + "[`\\[:]").matcher(text).find();
    }

    private static boolean hasSection(JsonNode node) {
        return keys(node).stream().filter(key -> key.getValue().has("description")).count() > 2;
    }

    private static String description(JsonNode node) {
        return node.path("description").asText().replace("\n", "<br>");
    }

    /** Returns the schema of an entry for a list or a map, and otherwise the node itself. */
    private static JsonNode element(JsonNode node) {
        JsonNode inner = node.path(node.has("items") ? "items" : "additionalProperties");
        return inner.isObject() && !node.has("properties") ? element(inner) : node;
    }

    private static List<Map.Entry<String, JsonNode>> keys(JsonNode node) {
        return Stream.of("properties", "patternProperties")
                .flatMap(keyword -> element(node).path(keyword).properties().stream()).toList();
    }
}

package dev.longhaul.chaos.container.compose;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.container.kubernetes.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An error of the real Compose or Helm names the file, the key and the problem, but no value. */
@Tag("parallel")
class RejectedValuesIT {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            environment: {P: "plum${two"}     | services.a.environment.P: invalid variable reference. Write $$
            environment: ["P=plum${two"]      | services.a.environment
            environment: {P: "${UNSET:?plum}"} | services.a.environment.P: the variable UNSET is required
            environment: {P: *plum}           | invalid YAML
            environment: {P: !!int plum}      | invalid YAML
            environment: plum                 | services.a.environment must be a
            env_file: a.env                   | a.env: invalid variable reference
            env_file: missing.env             | missing.env does not exist
            privileged: plum                  | services.a.privileged: the value has the wrong type
            stop_grace_period: plum           | stop_grace_period: invalid value
            pull_policy: plum                 | services.a.pull_policy: invalid value
            ports: [plum]                     | ports: invalid entry
            volumes: ["plum:/a:b:c:d"]        | volumes: invalid entry
            secrets: [plum]                   | services.a.secrets: a secret is not defined
            imag: plum                        | services.a: unknown key imag
            """)
    void composeQuotesNoValue(String line, String problem) throws IOException {
        Containers.requireCompose();
        Files.writeString(folder.resolve("a.env"), "P=plum${two\n");
        Path file = Files.writeString(folder.resolve("compose.yaml"), "services:\n  a:\n    image: a\n    " + line);

        assertThatThrownBy(() -> ComposeProject.load(new ComposeProject.Source(List.of(file), Map.of(), List.of())))
                .hasMessageContainingAll(file.toString(), problem).hasMessageNotContaining("plum");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {{ fail (printf "%q is too short" .Values.word) }} | t.yaml:1:3): "(secret)" is too short
            {{ required "size is required" .Values.size }}     | size is required
            {{ range .Values.word }}{{ end }}                  | t.yaml:1: .Values.word: the template cannot use
            {{ .Values.a.b }}                                  | t.yaml:1: .Values.a.b: a parent of this key is not set
            a: {{ .Values.star }}                              | t.yaml: the output is invalid
            """)
    void helmQuotesNoValue(String template, String problem) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("chart/templates")).resolve("t.yaml"), template);

        assertHelmRejects(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{\"pattern\": \"^x\"}", "{\"type\": \"integer\"}"})
    void aChartsSchemaQuotesNoValue(String rule) throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("chart")).resolve("values.schema.json"),
                "{\"properties\": {\"word\": " + rule + "}}");

        assertHelmRejects("word: the value does not fit the chart's schema");
    }

    private void assertHelmRejects(String problem) throws IOException {
        Containers.requireHelm();
        Path chart = folder.resolve("chart");
        Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: chart, version: 1.0.0}");
        Path values = Files.writeString(folder.resolve("values.yaml"), "{word: plum tree, star: '*plum'}");
        Release release = new Release("a", "default", Optional.of(chart.toString()), Optional.empty(), List.of(values),
                List.of());

        assertThatThrownBy(release::render).hasMessageContaining(problem).hasMessageNotContaining("plum");
    }
}

package dev.longhaul.chaos.product.tuning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FileFormatTest {
    private static final String HCL = """
            storage "raft" { path = "/data" }
            # limit = 1
            limit = 2
            """;
    private static final String YAML = """
            name: "007"
            dcs: {mode: off, parameters: {size: 1GB}}
            hosts: [a, b]
            """;
    private static final String HAPROXY = """
            defaults
              timeout check 5s
              option tcpka
            listen primary
              default-server check inter 3s fall 3
              server a a:1
            """;
    private static final List<String> PIECES = List.of("\"", "'", "\\", "${", "}", "{", "#", "//", " = ", ": ", "$1",
            "&a", "*", "[", ",", "on", "007", "é", "x ", "<<", "%{", "1", "-");

    private static String write(FileFormat format, String text, String path, String value) {
        return format.write(new Source("file", text), List.of(path.split("\\.")), value);
    }

    private static Map<String, String> read(FileFormat format, String text) {
        return format.read(new Source("file", text));
    }

    @Test
    void anyValueStaysOneValue() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            StringBuilder drawn = new StringBuilder();
            random.ints(1 + random.nextInt(5), 0, PIECES.size()).mapToObj(PIECES::get).forEach(drawn::append);
            String value = drawn.toString();

            Map<String, String> yaml = new LinkedHashMap<>(read(FileFormat.YAML, YAML));
            yaml.put("dcs.parameters.a", value);
            assertThat(read(FileFormat.YAML, write(FileFormat.YAML, YAML, "dcs.parameters.a", value))).isEqualTo(yaml);

            Map<String, String> hcl = read(FileFormat.HCL, write(FileFormat.HCL, HCL, "storage.raft.a", value));
            String literal = hcl.remove("storage.raft.a");
            assertThat(hcl).isEqualTo(read(FileFormat.HCL, HCL));
            assertThat(literal).doesNotContain("$");
            assertThat(new ObjectMapper().readValue('"' + literal + '"', String.class)).isEqualTo(value);
        }
    }

    @Test
    void hclReplacesAValueAndAddsBlocks() {
        assertThat(write(FileFormat.HCL, HCL, "limit", "5s")).isEqualTo(HCL.replace("= 2", "= \"5s\""));
        assertThat(read(FileFormat.HCL, write(FileFormat.HCL, HCL, "autopilot.min_quorum", "3")))
                .containsEntry("autopilot.min_quorum", "3").containsEntry("limit", "2");
    }

    @Test
    void yamlKeepsTheTypesOfAllValues() {
        String text = write(FileFormat.YAML, write(FileFormat.YAML, YAML, "dcs.count", "2"), "dcs.word", "on");

        Map<String, Object> document = new org.yaml.snakeyaml.Yaml().load(text);

        assertThat(document).containsEntry("name", "007").containsEntry("dcs",
                Map.of("mode", false, "count", 2, "word", "on", "parameters", Map.of("size", "1GB")));
    }

    @Test
    void aConfFileQuotesAText() {
        assertThat(write(FileFormat.CONF, "a = 1\nab = 2", "a", "it's $1 \\ # b"))
                .isEqualTo("a = 'it''s $1 \\\\ # b'\nab = 2");
        assertThat(write(FileFormat.CONF, "a = 1", "b", "5s")).isEqualTo("a = 1\nb = 5s\n");
    }

    @Test
    void haproxyTakesDirectivesOptionsAndServerKeywords() {
        String text = HAPROXY;
        for (String entry : List.of("defaults.timeout check=1s", "defaults.option tcpka=false",
                "default-server.inter=2s", "default-server.rise=1")) {
            text = write(FileFormat.HAPROXY, text, entry.split("=")[0], entry.split("=")[1]);
        }

        assertThat(text).isEqualTo("""
                defaults
                  no option tcpka
                  timeout check 1s
                listen primary
                  default-server check inter 2s fall 3 rise 1
                  server a a:1
                """);
        assertThatThrownBy(() -> write(FileFormat.HAPROXY, HAPROXY, "default-server.inter", "2s disabled"))
                .hasMessageContaining("one word");
    }
}

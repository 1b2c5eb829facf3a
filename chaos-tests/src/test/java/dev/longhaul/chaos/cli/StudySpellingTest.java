package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.runner.PlanText;
import dev.longhaul.regions.LinkId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A study as an architect types it is read, or refused for its true cause. */
class StudySpellingTest {
    private static final String STUDY = """
            topology:
              nodes: [dc1, dc2, site3]
              roundTrips: {dc1: {dc2: 6, site3: 38}, dc2: {site3: 38}}
              loss: {roundTrip: 0.5%, source: ping}
            load: {reads: 40/s, writes: 2/s}
            objectives: {rto: 30s, rpo: 0}
            candidates:
              Ours: {system: openbao}
              Theirs: vault
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void writeFiles() throws IOException {
        Files.writeString(folder.resolve("compose.yaml"), "services:\n  a: {image: x}\n");
        Files.writeString(folder.resolve("haproxy.cfg"), "defaults\n  mode tcp\n");
        Files.writeString(folder.resolve("patroni.yml"), "bootstrap: {dcs: {ttl: 40, synchronous_mode: true}}\n");
        Files.createDirectory(folder.resolve("chart"));
    }

    private RunConfig read(String text) throws IOException {
        return RunProperties.ofCommandLine(Map.of()).scenario(Files.writeString(folder.resolve("study.yaml"), text), 1);
    }

    private RunConfig edited(String from, String to) throws IOException {
        assertThat(STUDY).contains(from);
        return read(STUDY.replace(from, to.replace('~', '\n')));
    }

    private static List<Object> meaning(RunConfig run) {
        return List.of(new PlanText(run).whole(), run.workload(), run.objectives(), run.worlds().getFirst().oneWay(),
                run.worlds().getFirst().loss());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"rto: 30s, rpo | RTO: 30s, RPO", "topology | Topology",
            "candidates | CANDIDATES", "roundTrips | round_trips", "roundTrips | Round trips", "nodes | sites",
            "reads | Reads", "system: openbao | System: OpenBao", "vault | Vault", "{system: openbao} | Stretched",
            "roundTrips | RTT", "system: openbao | deployment: stretched", "', source: ping' | ''"})
    void anotherSpellingIsTheSameStudy(String from, String to) throws IOException {
        List<Object> expected = meaning(read(STUDY));

        assertThat(meaning(edited(from, to))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"40 rps, 42", "40RPS, 42", "40 qps, 42", "40/sec, 42", "40 req/s, 42", "40 reads/s, 42",
            "40 requests per second, 42", "2400 rpm, 42", "2400 per minute, 42", "144000/hour, 42", "3456000/day, 42",
            "0.125/s, 3", "0, 2"})
    void aRateHasOneReading(String rate, long total) throws IOException {
        assertThat(edited("40/s", rate).objectives()).containsEntry("load", total);
    }

    @Test
    void aListOfProductsNamesItsCandidates() throws IOException {
        assertThat(read("topology: us-eu-ap\ncandidates: [OpenBao, Vault]").systems()).extracting(SystemChoice::name)
                .containsExactly("openbao", "vault");
    }

    @Test
    void oneSiteNeedsNoRtts() throws IOException {
        RunConfig run = read("topology: {nodes: [dc1, dc1, dc1]}\ncandidates: {Raft: stretched}");

        assertThat(run.worlds().getFirst().roundTrip(LinkId.nodes(0, 1))).isEqualTo(300_000);
    }

    @Test
    void aDeploymentTakesTheUsersFile() throws IOException {
        SystemChoice system = edited("system: openbao", "system: two-region-database, config: patroni.yml").systems()
                .getFirst();

        assertThat(system.timeouts().getFirst().label()).isEqualTo("ttl=40");
        assertThat(system.described().orElseThrow().descriptor().nodes().name()).isEqualTo("openbao");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            0.5%              | 0,5%                                    | 4 | the comma in '0,5%'
            40/s              | 1,000/s                                 | 5 | the comma in '1,000/s'
            40/s              | 40/m                                    | 5 | is not a rate
            rpo: 0            | RTO: 5s                                 | 6 | two names for the same key
            vault             | compose.yaml                            | 9 | Run 'longhaul init compose.yaml'
            system: openbao   | system: compose.yaml                    | 8 | Run 'longhaul init compose.yaml'
            system: openbao   | config: compose.yaml                    | 8 | this is a Compose file
            system: openbao   | system: patroni.yml                     | 8 | Name it under 'config'
            vault             | ""                                      | 9 | say what this candidate is
            vault             | chart                                   | 9 | is a directory
            system: openbao   | system: openbao, load_balancer: f5      | 8 | runs only in a Compose project
            system: openbao   | system: openbao, haproxy: haproxy.cfg   | 8 | runs only in a Compose project
            system: openbao   | system: openbao, config: haproxy.cfg    | 8 | runs only in a Compose project
            load:             | loadBalancer: nginx~load:               | 5 | runs only in a Compose project
            """)
    void aRefusalNamesItsCause(String from, String to, int line, String cause) {
        assertThatThrownBy(() -> edited(from, to)).hasMessageContainingAll("study.yaml:" + line + ":", cause);
    }

    @Test
    void aStudyWithoutCandidatesIsNoScenario() {
        assertThatThrownBy(() -> read(STUDY.substring(0, STUDY.indexOf("candidates"))))
                .hasMessageContaining("candidates: required key is missing. List what to compare");
    }
}

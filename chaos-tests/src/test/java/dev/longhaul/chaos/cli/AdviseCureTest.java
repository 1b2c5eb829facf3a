package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.Schemas;
import dev.longhaul.chaos.input.CureRecords;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.tool.advice.StudyAdvice;
import dev.longhaul.results.page.text.CureText;
import dev.longhaul.results.record.cure.CureRecord;
import dev.longhaul.results.record.cure.SettingCure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A study and {@code advise} give the same answer for the same file. */
class AdviseCureTest {
    private static final String PATRONI = """
            scope: vault
            bootstrap:
              dcs: {ttl: 20, loop_wait: 4, retry_timeout: 8, %s}
            postgresql: {}
            """;
    private static final String SITES = """
            title: Three sites
            nodes: [dc1, dc2, site3]
            source: ping
            roundTrips: {dc1: {dc2: 6, site3: 38}, dc2: {site3: 38}}
            local: {roundTrip: 0.3, source: assumed}
            """;
    private static final String SILENCES = """
            disturbances: [{kind: silence, sites: [dc1, dc2, site3], length: %s, perMonth: 300}]
            """;

    @TempDir
    private Path folder;
    private final List<String> printed = new ArrayList<>();

    private String advise(String file, String text, String sites) throws IOException {
        Files.writeString(folder.resolve(file), text);
        Files.writeString(folder.resolve("sites.yaml"), sites);
        return Console.run(folder, 0, "advise --runs @/out @/" + file + " --regions @/sites.yaml")
                .replaceAll("\\s+", " ");
    }

    private JsonNode advice() throws IOException {
        Path written = folder.resolve("out").toFile().listFiles()[0].toPath();
        assertThat(Schemas.checkDirectory(written)).containsExactly("advice.json");
        return new ObjectMapper().readTree(written.resolve("advice.json").toFile()).at("/topologies/0");
    }

    private CureRecord study(String file) throws IOException {
        Path study = Files.writeString(folder.resolve("study.yaml"),
                "topology: sites.yaml\ncandidates: {Ours: " + file + "}");
        RunConfig run = new RunProperties(Map.of("study", study.toString())).decision(7);
        StudyAdvice.addTo(run, printed::add);
        return CureRecords.of(run, run.systems().getFirst()).orElseThrow();
    }

    @Test
    void aStudyGetsPatronisAdviceAlthoughOpenBaoHasANonVoter() throws IOException {
        Files.writeString(folder.resolve("sites.yaml"), SITES + SILENCES.formatted("12s"));

        study("two-region-database");

        assertThat(printed).singleElement().asString().contains("retry_timeout");
    }

    @Test
    void bothCureTheDefaultWalSenderTimeout() throws IOException {
        String console = advise("patroni.yml", PATRONI.formatted("synchronous_mode: true"), SITES);

        CureRecord study = study("patroni.yml");

        SettingCure cure = study.settings().values().stream().flatMap(List::stream)
                .filter(one -> one.cause().equals("replica")).findFirst().orElseThrow();
        assertThat(console).contains("stops writes for up to 69 s", "Set wal_sender_timeout to 5s (now 60s).",
                CureText.instruction(cure), cure.price());
        assertThat(advice().at("/cures/0/settings/wal_sender_timeout").asText()).isEqualTo("5s");
        assertThat(study.advised()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"synchronous_mode: false", "synchronous_mode: quorum",
            "synchronous_mode: true, postgresql: {parameters: {wal_sender_timeout: 3s}}"})
    void aFileWhoseCommitsDoNotWaitLongNeedsNoCure(String settings) throws IOException {
        assertThat(advise("patroni.yml", PATRONI.formatted(settings), SITES)).doesNotContain("Set wal_sender_timeout");
        assertThat(advice().get("cures")).isEmpty();
    }

    @Test
    void bothLengthenPatronisTimeoutsForFrequentSilences() throws IOException {
        advise("patroni.yml", PATRONI.formatted("synchronous_mode: false"), SITES + SILENCES.formatted("9s-12s"));

        assertSameTimeouts("patroni.yml", "retry_timeout");
    }

    @Tag("long")
    @Test
    void bothLengthenVaultsTimeoutsForFrequentSilences() throws IOException {
        advise("vault.hcl", "storage \"raft\" {\n  performance_multiplier = 1\n}\n", SITES + SILENCES.formatted("1s"));

        assertSameTimeouts("vault.hcl", "performance_multiplier");
    }

    private void assertSameTimeouts(String file, String raised) throws IOException {
        JsonNode recommended = advice().at("/products/0/recommended/values");

        Map<String, String> advised = study(file).advised();

        assertThat(advised).containsKey(raised)
                .allSatisfy((name, value) -> assertThat(value).isEqualTo(recommended.get(name).asText()));
        assertThat(printed).singleElement().asString().contains(raised + " = " + advised.get(raised));
    }
}

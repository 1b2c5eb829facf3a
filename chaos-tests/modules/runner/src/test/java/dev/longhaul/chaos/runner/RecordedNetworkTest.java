package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.simulator.invariant.Invariants;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.run.RecordPage;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.store.RunWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test record of a deployment whose third site has only an etcd member. No container starts. */
class RecordedNetworkTest {
    private static final String SITES = """
            title: Two data centers and a far third site
            nodes: [dc1, dc2, site3]
            clients: [dc1, dc2]
            source: assumed
            roundTrips: {dc1: {dc2: 6, site3: 38}, dc2: {site3: 40}}
            local: {roundTrip: 0.3, source: assumed}
            loss: {roundTrips: {dc1: {site3: 1%}}, source: assumed}
            """;
    private static final String IMAGES = "longhaul/openbao:2.7.2 (0324f92535ad), haproxy:2.6.12 (52e5f4970c22, a"
            + " substitute for the official image), postgres:15 (1adc862bf0ff), longhaul/patroni:0dacbd557e43"
            + " (bd3a6918fac9)";

    @TempDir
    private Path folder;

    private Path write(String deployments) throws IOException {
        Path sites = Files.writeString(folder.resolve("ours.yaml"), SITES);
        RunConfig config = new RunProperties(Map.of("regions", sites.toString(), "deployments", deployments))
                .decision(1);
        List<SystemRecord> systems = config.systems().stream().map(system -> record(system, config)).toList();
        try (Backend backend = BackendFactory.simulated(Invariants::cheap)) {
            Header header = new Header(config, Plan.of(config), backend, systems, "run", Instant.EPOCH);
            new RunWriter(folder.resolve("run"), header.running()).close();
        }
        return folder.resolve("run");
    }

    /** Returns the file of a deployment that has only an etcd member in the third site. */
    private String tieBreaker() throws IOException {
        return Files.writeString(folder.resolve("pair.yaml"),
                "{title: Pair, system: two-region-database, sites: {openbao: [1, 2]}}").toString();
    }

    private static SystemRecord record(SystemChoice system, RunConfig config) {
        List<CompanionRecord> companions = system.companions(config.worlds());
        return new SystemRecord(system.name(), system.name(), "1", "MIT", IMAGES, "", system.middle(), false,
                FollowerTimer.RESET, Map.of(), false).withCompanions(companions);
    }

    private static String page(Path run) throws IOException {
        Facts facts = new Facts(Analysis.of(RunReader.read(run)));
        String html = new RecordPage(facts, new RecordInputs("", "", List.of())).document().html();
        return html.substring(html.indexOf("<main")).replace('\u00a0', ' ');
    }

    /** Returns the run as releases wrote it that did not record such links. */
    private static Path older(Path run) throws IOException {
        Path header = run.resolve("run.json");
        Files.writeString(header,
                Files.readString(header).replaceAll("(?s),\\s*\"support_links\"\\s*:\\s*\\[.*?]", ""));
        return run;
    }

    @Test
    void theLinksOfASiteWithoutANodeAreListedWithTheirLoss() throws IOException {
        assertThat(page(write(tieBreaker()))).contains("dc1 to dc2: 6 ms, no loss",
                "dc1 to site3: 38 ms, 1% loss per round trip", "dc2 to site3: 40 ms, no loss");
    }

    @Test
    void anOlderRunSaysThatItLacksThem() throws IOException {
        assertThat(page(older(write(tieBreaker())))).contains("dc1 to dc2: 6 ms, no loss",
                "dc1 to site3: not recorded");
    }

    @Test
    void anOlderRunTakesThemFromAnotherDeployment() throws IOException {
        assertThat(page(older(write(tieBreaker() + ",stretched")))).doesNotContain("site3: not recorded")
                .containsPattern("(?s)(dc1 to site3: 38 ms, 1% loss.*){2}");
    }

    @Test
    void everySubstituteIsMarkedAndNoOtherImage() throws IOException {
        assertThat(page(write("stretched"))).contains("openbao:2.7.2 (0324f92535ad, a substitute",
                "haproxy:2.6.12 (52e5f4970c22, a substitute", "postgres:15 (1adc862bf0ff)", "(bd3a6918fac9)");
    }
}

package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.runner.PlanText;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.RunHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A deployment runs in the sites that a study gives under {@code nodes}. No container starts. */
class StudyPlacementTest {
    private static final String BRANCH = """
            nodes: [dc1, dc2, site3]
            clients: [dc1, dc2, branch]
            roundTrips:
              dc1: {dc2: 6, site3: 38}
              dc2: {site3: 38}
              branch: {dc1: 240, dc2: 240, site3: 250}
            """;
    private static final String NUMBERED = """
            nodes: [A, B, C]
            clients: [A, B]
            roundTrips: {A: {B: 6, C: 38}, B: {C: 38}}
            """;
    private static final String DATABASE = "pair.yaml";

    @TempDir
    private Path folder;

    private RunConfig study(String topology, String candidate) throws IOException {
        Files.writeString(folder.resolve(DATABASE),
                "{title: Only etcd in the third site, system: two-region-database, sites: {openbao: [1, 2]}}");
        Path file = Files.writeString(folder.resolve("study.yaml"),
                "title: Sites\ntopology:\n" + topology.indent(2) + "candidates:\n  Ours: " + candidate + "\n");
        return RunProperties.ofCommandLine(Map.of()).scenario(file, 1);
    }

    private static String numbered(String first, String second, String third) {
        return NUMBERED.replace("A", first).replace("B", second).replace("C", third);
    }

    private static void assertPlaced(RunConfig run, String first, String second, String third) {
        assertThat(new PlanText(run).whole().lines().map(String::strip).filter(line -> line.startsWith("in ")))
                .containsExactly("in " + first + ": 1 node, etcd, patroni, haproxy",
                        "in " + second + ": 1 node, etcd, patroni, haproxy", "in " + third + ": etcd");
    }

    @Test
    void theTieBreakerIsInTheThirdSiteOfTheNodesAndNotInAnOffice() throws IOException {
        assertPlaced(study(BRANCH, DATABASE), "dc1", "dc2", "site3");
        assertPlaced(study(BRANCH.replace("dc2, branch]", "branch, site3]"), DATABASE), "dc1", "dc2", "site3");
        assertPlaced(study(BRANCH.replace("dc2, site3]", "dc2]"), DATABASE), "dc1", "dc2", "site3");
    }

    @ParameterizedTest
    @CsvSource({"2, 3, 4", "0, 1, 2", "3, 2, 1", "1, 2, 3"})
    void theNamesOfTheSitesAreNoPositions(String first, String second, String third) throws IOException {
        assertPlaced(study(numbered(first, second, third), DATABASE), first, second, third);
    }

    @Test
    void aCandidateMayNameNumberedSitesUnlessTheyCouldBePositions() throws IOException {
        String sites = numbered("2", "3", "4");

        assertThat(new PlanText(study(sites, "{system: etcd, nodes: [2, 2, 4]}")).whole()).contains("in 2: 2 nodes",
                "in 4: 1 node");
        assertThatThrownBy(() -> study(sites, "{system: etcd, nodes: [2, 2, 3]}"))
                .hasMessageContainingAll("study.yaml:7", "names or positions");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"dc2, site3] | 2%", "dc2] | 2%",
            "dc2] | {dc1: {site3: 2%}}"})
    void theLinksOfTheTieBreakerLosePackets(String nodes, String loss) throws IOException {
        RunConfig run = study(BRANCH.replace("dc2, site3]", nodes) + "loss: {oneWay: " + loss + ", source: assumed}\n"
                + "packets: [{between: [dc1, site3], duplication: 1%}]\n", DATABASE);
        World placed = run.systems().getFirst().place(run.worlds().getFirst());

        RunHeader.WorldRecord stored = WorldRecords.of(placed, List.of("site3"));

        assertThat(stored.supportLink("dc1", "site3").orElseThrow().loss()).isEqualTo(0.02);
        assertThat(stored.packets()).singleElement().matches(pair -> pair.to().equals("site3"));
    }
}

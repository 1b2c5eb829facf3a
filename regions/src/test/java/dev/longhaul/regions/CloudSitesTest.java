package dev.longhaul.regions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CloudSitesTest {
    @TempDir
    private Path folder;

    private static double millis(World world, int a, int b) {
        return world.roundTrip(LinkId.nodes(a, b)) / 1e6;
    }

    private World file(String nodes) throws IOException {
        return World.load(Files.writeString(folder.resolve("clouds.yaml"), "title: Clouds\nnodes: [" + nodes + "]\n"
                + "matrix: multicloud_rtt_2022-11.csv\nlocal: {roundTrip: 0.5, source: assumed}\n").toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            alibaba:ap-south-1,aws:ap-south-1       | 2.235   | RTT (2022)           | November 2022
            alibaba:ap-south-1,tencent:ap-beijing   | 389.685 | RTT (2022)           | November 2022
            aws:us-east-1,aws:eu-west-1             | 69.68   | RTT (AWS to AWS)     | July 2025
            azure:northeurope,azure:swedencentral   | 34.0    | RTT (Azure to Azure) | 2026-07-30
            """)
    void aPairTakesItsRttFromTheNewestMatrixThatHasIt(String sites, double rtt, String key, String date) {
        World world = World.load(sites);

        assertThat(millis(world, 0, 1)).isCloseTo(rtt, within(1e-5));
        assertThat(world.sources()).containsOnlyKeys(key, "local", "jitter", "drift", "episodes");
        assertThat(world.sources().get(key)).contains(date);
    }

    @Test
    void aRepeatedSiteHasSeveralNodesAndLinksBehaveAsInTheBuiltInTopologies() {
        World world = World.load("aws:eu-west-1,aws:eu-west-1,gcp:europe-west4,gcp:europe-west4,ibm:eu-de");

        assertThat(world.clients()).containsExactly("aws:eu-west-1", "gcp:europe-west4", "ibm:eu-de");
        assertThat(world.title()).isEqualTo("aws:eu-west-1 (2 nodes), gcp:europe-west4 (2 nodes), ibm:eu-de");
        assertThat(millis(world, 2, 3)).isEqualTo(0.807);
        assertThat(world.sources().get("local")).startsWith("assumed");
        assertThat(world).usingRecursiveComparison().comparingOnlyFields("jitterShare", "drift", "episodes")
                .isEqualTo(World.load("us-eu-ap"));
        assertThat(world.builtIn()).isFalse();
    }

    @Test
    void spellingDoesNotChangeTheTopologyButAnotherListHasAnotherName() {
        World world = World.load("aws:eu-west-1,azure:northeurope");

        assertThat(World.load("[AWS-eu-west-1, azure:North Europe]")).isEqualTo(world);
        assertThat(world.name()).matches("sites-[0-9a-f]{4}")
                .isNotEqualTo(World.load("azure:northeurope,aws:eu-west-1").name());
    }

    @Test
    void directionsThatDisagreeAreReported() {
        World world = World.load("azure:centralus,tencent:na-toronto,gcp:us-central1");

        assertThat(millis(world, 0, 1)).isEqualTo(37.39);
        assertThat(world.sources().get("uncertain RTT")).isEqualTo("azure:centralus measured 21.6 ms to"
                + " tencent:na-toronto, which measured 53.2 ms back. Longhaul uses the mean. Pairs whose directions"
                + " differ by more than 25%: 2.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            aws:eu-centrl-1                       | unknown site 'aws:eu-centrl-1'; did you mean 'aws:eu-central-1'?
            eu-central-1                          | did you mean 'alibaba:eu-central-1' or 'aws:eu-central-1'?
            google:europe-west4                   | did you mean 'gcp:europe-west4'?
            office                                | unknown site 'office'. 'longhaul topologies --sites' lists
            aws:eu-west-1,,gcp:us-east1           | has an empty entry
            alibaba:cn-chengdu,tencent:ap-beijing | no RTT between alibaba:cn-chengdu and tencent:ap-beijing
            gcp:europe-west2,tencent:ap-singapore | neither site took measurements
            gcp:europe-west4,aws:eu-central-2     | covers aws:eu-central-2 only within its own cloud. Choose another
            """)
    void aWrongListIsAnErrorThatNamesTheFix(String sites, String error) {
        assertThatThrownBy(() -> CloudSites.topology(sites)).isInstanceOf(ProfileException.class)
                .hasMessageContaining(error);
    }

    @Test
    void theListIsLimitedToTheLargestTopology() {
        assertThatThrownBy(() -> World.load(String.join(",", Collections.nCopies(102, "ibm:eu-de"))))
                .isInstanceOf(ProfileException.class).hasMessageContaining("at most 101");
    }

    @Test
    void aPathWithAColonIsNoListOfSites() {
        assertThat(List.of("C:\\topologies\\a.yaml", "a:b.yaml,us-eu-ap", "us-eu-ap")).noneMatch(CloudSites::isList);
    }

    @Test
    void theMatrixLacksOnlyThePairsAmongItsElevenEmptyRows() {
        List<String> sites = CloudRtts.MULTICLOUD.sites();
        List<String> silent = sites.stream().filter(site -> site.matches("alibaba:cn-.*|gcp:europe-west2"
                + "|tencent:ap-(beijing|chengdu|chongqing|guangzhou|nanjing|singapore)")).toList();

        assertThat(sites).hasSize(110);
        assertThat(silent).hasSize(11);
        sites.forEach(a -> sites.stream().filter(b -> !b.equals(a)).forEach(b -> assertThat(
                CloudRtts.newest(a, b).isEmpty()).as(a + " " + b).isEqualTo(silent.containsAll(List.of(a, b)))));
    }

    @Test
    void theNewerMatricesNameEveryAwsAndAzureRegionAsTheOlderOneDoes() {
        assertThat(CloudSites.byCloud()).containsOnlyKeys("alibaba", "aws", "azure", "gcp", "ibm", "tencent");
        assertThat(CloudSites.byCloud().get("aws")).hasSize(33);
        assertThat(CloudSites.byCloud().get("azure")).hasSize(54);
    }

    @Test
    void aTopologyFileCanUseTheMatrix() throws IOException {
        World world = file("alibaba-ap-south-1, tencent-ap-beijing");

        assertThat(millis(world, 0, 1)).isEqualTo(389.685);
        assertThat(world.sources().get("matrix")).contains("cb-tumblebug", "2022-11-10", "Apache-2.0");
        assertThatThrownBy(() -> file("alibaba-cn-chengdu, tencent-ap-beijing")).isInstanceOf(ProfileException.class)
                .hasMessageContainingAll("no RTT between alibaba-cn-chengdu and tencent-ap-beijing", "'roundTrips'");
    }

    @Test
    void theLicenseIsPackedBesideTheMatrix() throws IOException {
        try (InputStream license = World.class.getResourceAsStream("data/multicloud_LICENSE.txt")) {
            assertThat(new String(license.readAllBytes(), StandardCharsets.UTF_8)).contains("Apache License");
        }
    }
}

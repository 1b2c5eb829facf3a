package dev.longhaul.results.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.results.record.RunEvent.Resource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OlderLinesTest {
    @Test
    void aSystemOfARunThatDidNotSayItHasLeadersThatNeedAMajority() throws IOException {
        JsonNode older = RunFormat.MAPPER.readTree("""
                {"name":"etcd","title":"etcd","version":"3.6","licence":"Apache-2.0","image":"","links":"",
                 "shipped":{"min":2,"max":4,"heartbeat":1}}""");
        JsonNode header = RunFormat.MAPPER.createObjectNode().set("systems",
                RunFormat.MAPPER.createArrayNode().add(older));
        JsonNode system = OlderLines.header(header, RunHeader.class).at("/systems/0");
        assertEquals(
                new SystemRecord("etcd", "etcd", "3.6", "Apache-2.0", "", "", new Timeouts(2, 4, 1), false,
                        FollowerTimer.RESET)
                        .withCategory("key-value store"),
                RunFormat.MAPPER.treeToValue(system, SystemRecord.class));
    }

    @Test
    void theImagesOfAnOlderRunFollowFromTheirText() throws IOException {
        JsonNode header = OlderLines.header(RunFormat.MAPPER.readTree("""
                {"systems":[{"image":"bao:2 (0123456789ab, a substitute for the official image), \
                longhaul/etcd:3.6 (ba9876543210), haproxy:3"}]}"""), RunHeader.class);
        assertThat(RunFormat.MAPPER.treeToValue(header.at("/systems/0/images"), ImageRecord[].class)).containsExactly(
                new ImageRecord("bao:2", "0123456789ab", true),
                new ImageRecord("longhaul/etcd:3.6", "ba9876543210", true), new ImageRecord("haproxy:3", "", false));
    }

    @Test
    void eachOriginOfAnOlderRunHasTheLinksOfItsOwnSystems() throws IOException {
        JsonNode header = OlderLines.header(RunFormat.MAPPER.readTree("""
                {"systems":[{"name":"a","links":"none between nodes, for clients x"},{"name":"b","links":"x"}],
                 "origins":[
                  {"systems":["a"],"backend_description":{"kind":"emulated"}},
                  {"systems":["b"],"backend_description":{"kind":"emulated"}},
                  {"systems":["b"],"backend_description":{"kind":"emulated"},"backend_facts":{"toxiproxy_image":"x"}},
                  {"systems":["b"],"backend_description":{"kind":"emulated","packets":true}},
                  {"systems":["a"],"backend_description":{"kind":"emulated","links":"longhaul"}},
                  {"systems":["b"],"backend_description":{"kind":"existing"}}]}"""), RunHeader.class);
        assertThat(header.get("origins").findValuesAsText("links")).containsExactly("none", "longhaul", "toxiproxy",
                "packets", "longhaul", "null");
    }

    private static RunEvent.Note note(String kind, String text) throws IOException {
        JsonNode line = RunFormat.MAPPER.readTree("""
                {"event":"note","t":1,"cluster":"c1","trial":"t1","node":-1,"kind":"%s","text":"%s"}"""
                .formatted(kind, text));
        RunEvent note = RunFormat.MAPPER.treeToValue(OlderLines.line(line, RunEvent.class, Map.of()), RunEvent.class);
        JsonNode rewritten = OlderLines.line(RunFormat.MAPPER.readTree(RunFormat.text(note)), RunEvent.class, Map.of());
        assertEquals(note, RunFormat.MAPPER.treeToValue(rewritten, RunEvent.class));
        return (RunEvent.Note) note;
    }

    @Test
    void theOwnWordsOfAnOlderNoteAreItsKnownClauses() throws IOException {
        assertEquals("Pod a-0 is not ready on w1", note("change", "Pod a-0 is not ready on w1 (bad key)").ownWords());
        assertEquals("", note("fact", "bad key").ownWords());
        assertEquals("Check the file.", note("input", "Check the file.").ownWords());
    }

    @Test
    void theResourcesOfAnOlderNoteFollowFromItsText() throws IOException {
        assertThat(note("fact", "Pods before the first fault: a-0 on w1 (us), a-1 on w2 (no region).").resources())
                .containsExactly(new Resource.Pod("a-0", "w1", true), new Resource.Pod("a-1", "w2", true));
        assertThat(note("change", "Pod a-0 is terminating on w1 after restart 2").resources())
                .containsExactly(new Resource.Pod("a-0", "w1", false));
        assertThat(note("fact", "The Service a:8200 sets publishNotReadyAddresses.").resources())
                .containsExactly(new Resource.Service("a", true));
        assertThat(note("change", "Service a has no endpoint").resources())
                .containsExactly(new Resource.Endpoints("a", List.of()));
    }

    @Test
    void onlyAComposeProjectRecordsServices() throws IOException {
        SystemRecord plain = new SystemRecord("shop", "Shop", "", "", "", "", new Timeouts(2, 4, 1), false,
                FollowerTimer.RESET);
        assertEquals(false, RunFormat.MAPPER.valueToTree(plain).has("services"));
        SystemRecord project = plain.withServices(List.of("db", "lb")).withKernel(Map.of()).withSysctls("", Map.of());
        JsonNode header = RunFormat.MAPPER.valueToTree(Map.of("systems", List.of(project)));
        JsonNode system = OlderLines.header(header, RunHeader.class).at("/systems/0");
        assertEquals(List.of("db", "lb"), RunFormat.MAPPER.treeToValue(system, SystemRecord.class).services());
    }

    /** The text is part of a sweep's fingerprint, which decides whether an older sweep can be resumed. */
    @Test
    void aCellPrintsAsInEarlierVersions() {
        Timeouts timeouts = new Timeouts(4, 8, 1);
        assertEquals("Cell[world=w, system=longhaul, timeouts=" + timeouts + ", protection=all]",
                new Cell("w", timeouts, "all").toString());
    }

    /** Programs that know only fixed timeouts go on reading runs that have no others. */
    @Test
    void onlyAdaptiveTimeoutsSaySo() throws IOException {
        assertEquals("""
                {"min":4,"max":8,"heartbeat":1}""", RunFormat.MAPPER.writeValueAsString(new Timeouts(4, 8, 1)));
        for (Timeouts timeouts : List.of(new Timeouts(4, 8, 1), Timeouts.ADAPTIVE)) {
            Cell cell = new Cell("w", timeouts, "all");
            JsonNode line = RunFormat.MAPPER.createObjectNode().set("cell", RunFormat.MAPPER.valueToTree(cell));
            assertEquals(cell, RunFormat.MAPPER
                    .treeToValue(OlderLines.line(line, TrialRecord.class, Map.of()).path("cell"), Cell.class));
        }
        assertEquals("w adaptive", new Cell("w", Timeouts.ADAPTIVE, "all").label());
    }
}

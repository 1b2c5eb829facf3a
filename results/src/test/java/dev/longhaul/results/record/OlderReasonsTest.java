package dev.longhaul.results.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import com.fasterxml.jackson.databind.node.ObjectNode;

class OlderReasonsTest {
    private static void reads(boolean valid, String reason, boolean now, String left) {
        ObjectNode trial = RunFormat.MAPPER.createObjectNode().put("valid", valid).put("reason", reason);
        OlderReasons.retire(trial);
        assertEquals(RunFormat.MAPPER.createObjectNode().put("valid", now).put("reason", left), trial);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "calibration after: pair 0-1 takes 4.27 ms instead of 1.33 ms; pair 0-2 takes 7.92 ms instead of 1.33 ms | ''",
            "calibration before: pair 0-2 takes 5 ms instead of 1 ms; no leader within 10.0 s | no leader within 10.0 s",
            "calibration before: pair 0-2 takes 5 ms instead of 1 ms; no time-to-leader: the moment of the fault is known to within 34.3 ms only | ''"})
    void aTrialThatWasLeftOutForItsLinksAloneIsValid(String reason, String left) {
        reads(false, reason, true, left);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "the fault did not take effect: nobody is leader; calibration after: pair 0-1 takes 4 ms instead of 1 ms | the fault did not take effect: nobody is leader",
            "node 1 did not lead throughout; calibration after: pair 0-1 takes 4 ms instead of 1 ms | node 1 did not lead throughout",
            "calibration after: pair 0-1 did not answer | calibration after: pair 0-1 did not answer",
            "'' | ''"})
    void anyOtherReasonStillLeavesItOut(String reason, String left) {
        reads(false, reason, false, left);
    }

    @ParameterizedTest
    @CsvSource({"no time-to-leader: the moment of the fault is known to within 104.5 ms only",
            "no time-to-leader: the moment of the fault is known to within 1.2 s only"})
    void whatAFaultsMomentIsOffByIsNoReasonOfItsOwn(String reason) {
        reads(true, reason, true, "");
    }

    private static TrialRecord read(Consumer<ObjectNode> change) throws IOException {
        ObjectNode line = (ObjectNode) RunFormat.MAPPER.readTree(
                Files.readAllLines(Path.of("src/test/resources/stored-runs/lost-writes/trials.ndjson")).get(0));
        change.accept(line);
        return RunFormat.MAPPER.treeToValue(OlderLines.line(line, TrialRecord.class, Map.of()), TrialRecord.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"NONE | no leader within 10.0 s",
            "NO_RESTART | no leader within 10.0 s; a node did not restart", "NO_RESTART | a node did not come back",
            "HOST_BUSY | the host was busy: other programs saturated its CPUs for 9 s; a node did not restart",
            "CROWDED | other clusters were running, and the CPUs were saturated for 2 s",
            "PROBE_FAILED | no leader within 10.0 s; no echo after the trial between 0-1",
            "FAULT_FAILED | kill did not take effect: nobody is leader; no echo after the trial between 0-1",
            "NOT_READY | node 2 had begun without data, and did not vote within 10.0 s",
            "LEADER_CHANGED | node 1 did not lead throughout",
            "OPERATION_FAILED | the leader did not acknowledge the revocation", "OTHER | ''"})
    void aLineWithoutACauseGetsOneFromItsText(TrialCause cause, String reason) throws IOException {
        assertEquals(cause, read(line -> line.put("valid", cause.valid()).put("reason", reason)).cause());
    }

    @Test
    void theTextBesideACauseIsNotParsed() throws IOException {
        String reason = "pair 0-1 takes 4 ms instead of 1 ms";
        TrialRecord trial = read(line -> line.put("valid", false).put("reason", reason).put("cause", "crowded"));
        assertEquals(TrialCause.CROWDED, trial.withoutLinks().cause());
        assertEquals(reason, trial.reason());
    }

    @Test
    void skippedTrialsGetACauseUnlessTheyHaveOne() throws IOException {
        JsonNode header = RunFormat.MAPPER.readTree("""
                {"cells": [{"left_out": [{"why": "the machine was too busy for it"}, {"why": "no clients"},
                  {"why": "no time left", "cause": "aborted"}]}]}""");
        assertEquals(List.of("host_busy", "other", "aborted"),
                OlderLines.header(header, RunHeader.class).findValuesAsText("cause"));
    }
}

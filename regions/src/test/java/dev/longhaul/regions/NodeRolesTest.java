package dev.longhaul.regions;

import static dev.longhaul.regions.NodeRole.NON_VOTER;
import static dev.longhaul.regions.NodeRole.VOTER;
import static dev.longhaul.regions.NodeRole.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeRolesTest {
    private static final String TOPOLOGY = """
            title: Roles
            nodes: [main, main, main, spare, spare, "2"]
            roundTrips: {main: {spare: 70, "2": 10}, spare: {"2": 60}}
            source: assumed
            local: {roundTrip: 0.3, source: assumed}
            """;

    @TempDir
    private Path folder;

    private World load(String roles) throws IOException {
        return World.load(Files.writeString(folder.resolve("roles.yaml"), TOPOLOGY + roles).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"nonVoters: [3, 4]", "learners: [4, 3]", "non-voters: [spare]", "non_voters: spare",
            "nonVoters: [node 3, 4]"})
    void nonVotersAreNamedByIdOrBySiteAndCountTowardNoQuorum(String roles) throws IOException {
        World world = load(roles);

        assertEquals(List.of(VOTER, VOTER, VOTER, NON_VOTER, NON_VOTER, VOTER), world.roles());
        assertEquals(300_000, world.commitBound(0));
        assertEquals(List.of("main", "spare", "2"), world.clients());
    }

    @Test
    void aSiteWithOnlyWitnessesGetsAClientOnlyOnRequest() throws IOException {
        assertEquals(List.of("main", "spare"), load("witnesses: [0, 5]").clients());
        assertEquals(List.of("2"), load("witnesses: 5\nclients: ['2']").clients());
        assertEquals(List.of(0, 5), load("witnesses: [0, 5]").nodesWith(WITNESS));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "learners: [6] | learners: there is no node 6 (valid values: the node IDs 0 to 5, main, spare, 2)",
            "witnesses: [-1] | there is no node -1", "witnesses: [spar] | did you mean 'spare'?",
            "nonVoters: [spare, 4] | node 4 in spare is already listed as a non-voter",
            "nonVoters: [3];witnesses: [spare] | witnesses: node 3 in spare is already listed as a non-voter",
            "nonVoters: [main, spare];witnesses: [5] | no node is left that can become leader",
            "nonVoters: [2] | '2' is both a node ID and the name of a site",
            "nonVoters: [3];learners: [4] | two names for the same key", "witnesses: {a: 1} | expected a list"})
    void aMistakeIsReportedWithItsLine(String roles, String expected) {
        String message = assertThrows(ProfileException.class, () -> load(roles.replace(';', '\n'))).getMessage();

        assertTrue(message.contains("roles.yaml:" + (roles.contains(";") ? 7 : 6) + ":") && message.contains(expected),
                message);
    }
}

package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.Configuration.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitialRolesTest {
    private static NodeConfig config(String command) {
        return new ConfigReader(Flags.read(command.split(" "))).toConfig();
    }

    @Test
    void theInitialMembersHaveTheirRoles() {
        assertEquals(List.of(Kind.VOTER, Kind.WITNESS, Kind.LEARNER), config("0 --learners 2 --witnesses 1").initial()
                .members().values().stream().map(Configuration.Member::kind).toList());
    }

    @Test
    void nodesThatDisagreeOnTheRolesBelongToDifferentClusters() {
        NodeConfig voters = config("0");

        assertEquals(Peers.clusterChecksum(false, voters.peers().keySet()), voters.cluster());
        assertEquals(config("0 --learners 1,2").cluster(), config("1 --learners 2,1").cluster());
        assertNotEquals(voters.cluster(), config("0 --learners 2").cluster());
        assertNotEquals(config("0 --witnesses 2").cluster(), config("0 --learners 2").cluster());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"0 --learners 3 | node 3 is not a member",
            "0 --learners 1 --witnesses 1 | node 1 is listed twice", "0 --witnesses x | invalid node ID",
            "0 --learners 0,1 --witnesses 2 | no member is left that can become leader",
            "3 --join 127.0.0.1:8081 --learners 3 | Use --role",
            "0 --protocol paxos --witnesses 2 | not supported with --protocol paxos",
            "0 --witnesses 2 --preferred-leaders 2 | node 2 is a witness"})
    void aMistakeIsRefused(String command, String expected) {
        String message = assertThrows(BadConfig.class, () -> config(command)).getMessage();

        assertTrue(message.contains(expected), message);
    }
}

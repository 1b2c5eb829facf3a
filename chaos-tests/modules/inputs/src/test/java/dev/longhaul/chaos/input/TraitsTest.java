package dev.longhaul.chaos.input;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TraitsTest {
    /** A simulated product is the built-in Raft node with the product's timers. */
    @ParameterizedTest
    @CsvSource({"longhaul, processes, true, true, true, true", "longhaul, simulated, true, true, true, true",
            "longhaul-paxos, processes, false, false, true, true",
            "longhaul-paxos, simulated, false, false, true, true", "etcd, containers, false, false, false, false",
            "etcd, simulated, true, true, true, true", "openbao, simulated, true, true, true, true"})
    void abilitiesAreThoseOfTheNodesThatRun(String system, String cluster, boolean cheapMoves, boolean roles,
            boolean stalls, boolean warmUp) {
        Traits traits = new RunProperties(Map.of("systems", system, "cluster", cluster)).run(1).systems().getFirst()
                .traits();

        assertEquals(List.of(cheapMoves, roles, stalls, warmUp), List.of(traits.movesLeaderCheaply(),
                traits.reportsRoles(), traits.showsOverloadAsStalls(), traits.warmsUpOnRestart()));
    }
}

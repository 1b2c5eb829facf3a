package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.cluster.NodeParameter;
import dev.longhaul.chaos.cluster.NodeTuning;
import dev.longhaul.chaos.cluster.Protections;
import dev.longhaul.chaos.input.TimeoutText;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.Options;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.ServerId;
import dev.longhaul.results.record.Timeouts;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The node depends on no other module, so it has its own parsers and defaults. They must agree with the harness. */
class NodeConfigAgreementTest {
    private static NodeConfig node(List<String> arguments) {
        String[] line = Stream.concat(Stream.of("0"), arguments.stream()).toArray(String[]::new);
        return new ConfigReader(Flags.read(line)).toConfig();
    }

    @ParameterizedTest
    @ValueSource(strings = {"150-300", "150-300/50", "0.5-2", "1s-1200/0.1s", "150 to 300 ms", "adaptive", "Adaptive"})
    void timeoutsAndTheirDefaultsAreTheSame(String text) {
        String[] parts = text.split("/");
        Options node = node(parts.length == 1
                ? List.of("--election-timeout", text)
                : List.of("--election-timeout", parts[0], "--heartbeat", parts[1])).options();
        Timeouts harness = TimeoutText.parse(text);

        assertEquals(harness, new Timeouts(node.electionTimeoutMin(), node.electionTimeoutMax(), node.heartbeat(),
                node.adaptive()));
        assertEquals(harness.least(), node.leastElectionTimeout());
    }

    @Test
    void everyCombinationOfProtectionsReachesTheNode() {
        for (int bits = 0; bits < 8; bits++) {
            Protections chosen = new Protections((bits & 1) > 0, (bits & 2) > 0, (bits & 4) > 0);

            Options node = node(List.of("--protection", chosen.text())).options();

            assertEquals(chosen, new Protections(node.preVote(), node.checkQuorum(), node.stickiness()));
        }
    }

    @Test
    void theNodeUnderstandsTheArgumentsOfItsParameters() {
        NodeConfig node = node(new NodeTuning(List.of(new NodeParameter.Reads(ReadKind.FOLLOWER),
                new NodeParameter.PreferredLeaders(List.of(2, 0)), new NodeParameter.SegmentBytes(1 << 20),
                new NodeParameter.Timer(ElectionTimer.LAST_CONTACT))).arguments());

        assertEquals(ReadKind.FOLLOWER, node.reads());
        assertEquals(List.of(new ServerId(2), new ServerId(0)), node.options().preferredLeaders());
        assertEquals(1 << 20, node.segmentBytes());
        assertEquals(ElectionTimer.LAST_CONTACT, node.options().electionTimer());
    }
}

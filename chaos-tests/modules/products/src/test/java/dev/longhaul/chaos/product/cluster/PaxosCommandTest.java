package dev.longhaul.chaos.product.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.paxos.Options.OnConflict;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PaxosCommandTest {
    private static Optional<OnConflict> conflicts(String... flags) {
        List<Template> command = Stream.concat(Stream.of("${number}"), Stream.of(flags))
                .map(word -> Template.of(word, List.of("number", "peers"))).toList();
        return PaxosCommand.conflicts(command);
    }

    @Test
    void saysWhatIsDoneAboutConflicts() {
        assertEquals(Optional.of(OnConflict.HAND_ON), conflicts("--protocol=paxos", "--peers=${peers}"));
        assertEquals(Optional.of(OnConflict.RACE), conflicts("--conflicts=race", "--protocol=paxos"));
        assertEquals(Optional.of(OnConflict.HAND_ON),
                DescribedSystem.load("longhaul-paxos").simulated().map(nodes -> nodes.conflicts()));
    }

    @Test
    void whatASimulatedNodeDoesNotHaveIsLeftToRealOnes() {
        assertEquals(Optional.empty(), conflicts("--peers=${peers}"));
        assertEquals(Optional.empty(), conflicts("--protocol=raft"));
        assertEquals(Optional.empty(), conflicts("--protocol=paxos", "--fault-api"));
        assertEquals(Optional.empty(), conflicts("--protocol=paxos", "--conflicts=fight"));
        assertEquals(Optional.empty(), DescribedSystem.load("etcd").simulated());
    }
}

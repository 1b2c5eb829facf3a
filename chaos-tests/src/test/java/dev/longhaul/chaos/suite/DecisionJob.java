package dev.longhaul.chaos.suite;

import dev.longhaul.chaos.input.Suite;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** What {@code mvn verify -Pdecision} runs: several systems, for whoever has to choose one. */
class DecisionJob {
    @TestFactory
    Stream<DynamicTest> cells() throws IOException {
        return MainJob.cells(Suite.TIME_TO_LEADER,
                properties -> properties.decision(System.nanoTime()));
    }
}

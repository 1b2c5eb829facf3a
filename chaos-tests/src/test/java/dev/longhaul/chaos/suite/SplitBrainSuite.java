package dev.longhaul.chaos.suite;

import dev.longhaul.chaos.input.Suite;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** For how long do two nodes believe that they lead? */
class SplitBrainSuite {
    @TestFactory
    Stream<DynamicTest> cells() throws IOException {
        return MainJob.cells(Suite.SPLIT_BRAIN);
    }
}

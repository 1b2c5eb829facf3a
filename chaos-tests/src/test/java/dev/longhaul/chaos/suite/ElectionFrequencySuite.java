package dev.longhaul.chaos.suite;

import dev.longhaul.chaos.input.Suite;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** How often does a quiet cluster change its leader? */
class ElectionFrequencySuite {
    @TestFactory
    Stream<DynamicTest> cells() throws IOException {
        return MainJob.cells(Suite.ELECTION_FREQUENCY);
    }
}

package dev.longhaul.results.figure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class DocumentedTest {
    /** Files that people have written go on working. */
    @Test
    void eachColumnHasTheKeyByWhichFilesFillIt() {
        assertEquals(
                List.of("dies", "region", "cut_off", "lost", "withdrawn", "two_active", "write", "machines", "steps",
                        "traffic", "recovery", "redundancy", "cost"),
                Documented.FIGURES);
    }
}

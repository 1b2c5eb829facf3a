package dev.longhaul.results.page.section;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SourceNotesTest {
    @Test
    void measuredAssumedAndUnknownParametersAreListedSeparately() {
        assertEquals(List.of(
                "The vpn topology uses measured values for jitter and RTTs. The network may behave differently outside"
                        + " the measured period.",
                "The vpn topology uses assumed values, not measurements, for the RTT within a site.",
                "The vpn topology leaves out latency spikes, because its measurements are not enough for an estimate.",
                "The vpn topology does not use all of its measurements: skipped a.txt."),
                SourceNotes.of("vpn", Map.of("matrix", "measured: a", "jitter", "measured: b", "local", "assumed",
                        "episodes", "off: not measured, because", "drift", "off: not in the profile", "notes",
                        "skipped a.txt")));
    }
}

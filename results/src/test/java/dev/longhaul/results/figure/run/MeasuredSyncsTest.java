package dev.longhaul.results.figure.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.RoleChanged;
import dev.longhaul.results.record.RunEvent.TermChanged;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import dev.longhaul.results.record.TrialRecord.Phases;

class MeasuredSyncsTest {
    private static final long US = 1000;
    private final List<RunEvent> events = new ArrayList<>();
    private long roundTrip = 400 * US;
    private boolean valid = true;

    @Test
    void theWayOfAVoteLessThatOfItsMessagesIsTheDisks() {
        for (int term = 1; term <= 10; term++) {
            election(term, 10_000 * term * US, 900 * US, 700 * US);
        }
        List<Long> expected = new ArrayList<>(Collections.nCopies(10, 500 * US));
        expected.addAll(Collections.nCopies(10, 700 * US));
        assertEquals(expected, measured());
    }

    @Test
    void fewElectionsTellNothingAndManyAreThinnedToTheirQuantiles() {
        for (int term = 1; term <= 9; term++) {
            election(term, 10_000 * term * US, 900 * US, 700 * US);
        }
        assertEquals(List.of(), measured());
        events.clear();
        for (int term = 1; term <= 500; term++) {
            election(term, 10_000 * term * US, (200 + 2 * term) * US, (201 + 2 * term) * US);
        }
        List<Long> quantiles = measured();
        assertEquals(201, quantiles.size());
        assertEquals(2 * US, quantiles.get(0));
        assertEquals(991 * US, quantiles.get(200), "the longest hundredth is left out");
        assertEquals(497 * US, quantiles.get(100), 2.0 * US);
    }

    @Test
    void contestedTermsAndFarNodesDoNotCount() {
        for (int term = 1; term <= 20; term++) {
            election(term, 10_000 * term * US, 900 * US, 700 * US);
            events.add(new RoleChanged((10_000 * term + 300) * US, "c1", "t1", 1, Role.Candidate, term));
        }
        assertEquals(List.of(), measured());
        events.clear();
        roundTrip = 80_000 * US;
        for (int term = 1; term <= 20; term++) {
            election(term, 10_000 * term * US, 900 * US, 700 * US);
        }
        assertEquals(List.of(), measured());
    }

    /** As beside other programs: a busy processor is no slow disk. */
    @Test
    void electionsOfTrialsThatDoNotCountTellNothingOfTheDisk() {
        for (int term = 1; term <= 10; term++) {
            election(term, 10_000 * term * US, 900 * US, 700 * US);
        }
        valid = false;
        assertEquals(List.of(), measured());
    }

    /** Node 0 stands at a time, node 1 hears of it, and node 0 leads, in whatever order that is recorded. */
    private void election(int term, long at, long heard, long answered) {
        events.add(new TermChanged(at, "c1", "t1", 0, term));
        events.add(new RoleChanged(at, "c1", "t1", 0, Role.Candidate, term));
        events.add(new TermChanged(at + heard, "c1", "t1", 1, term));
        events.add(new TermChanged(at + heard + US / 10, "c1", "t1", 2, term));
        events.add(new RoleChanged(at + heard + answered, "c1", "t1", 0, Role.Leader, term));
    }

    private TrialRecord trial(String name, boolean counts) {
        Cell cell = new Cell("w", new Timeouts(50_000 * US, 100_000 * US, 25_000 * US), "all");
        return new TrialRecord(1, "c1", name, cell, "processes", TrialKind.KILL, List.of(), 1, 0,
                new Phases(1, 2, 3, 4, 5, 6, 7), Outcome.OK, counts, "", -1,
                List.of(new PairProbe(0, 1, roundTrip, roundTrip, true)), List.of(), List.of());
    }

    private List<Long> measured() {
        // stamps of one moment keep their order
        List<List<RunEvent>> steps = new ArrayList<>();
        for (RunEvent event : events) {
            if (steps.isEmpty() || steps.get(steps.size() - 1).get(0).t() != event.t()) {
                steps.add(new ArrayList<>());
            }
            steps.get(steps.size() - 1).add(event);
        }
        Collections.shuffle(steps, new Random(1));
        return MeasuredSyncs.of(List.of(trial("t1", valid), trial("t2", true)),
                steps.stream().flatMap(List::stream).toList());
    }
}

package dev.longhaul.chaos.tool.published;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.tool.published.Theory.Check;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TheoryTest {
    private static final int TRIALS = Integer.getInteger("published.trials", 10_000);
    private static final String RATES = "n,failed,available,l,split_vote_prob\n";
    private static final String TIMES = "n,failed,one_way_ms,T_min_ms,T_max_ms\n";

    @Tag("extended")
    @Test
    void firstTermsSplitAsOftenAsTheFormulaSays() throws InterruptedException {
        List<Theory> some = Theory.splitVotes(Theory.splitVoteTable()).stream()
                .filter(line -> line.about().endsWith("l = 0.1")).toList();
        assertEquals(14, some.size());
        for (Theory line : some) {
            Check check = check(line);
            assertTrue(check.judged() && check.within(), check::toString);
        }
    }

    @Tag("extended")
    @Test
    void timesWithoutALeaderAreOnAverageWhatTheFormulaSays() throws InterruptedException {
        List<Theory> some = Theory.expectedTimes(Theory.expectedTimeTable()).stream()
                .filter(line -> line.unjudged().isEmpty() && line.about().endsWith("one way 15 ms")).toList();
        assertFalse(some.isEmpty());
        for (Theory line : some) {
            Check check = check(line);
            assertTrue(check.within(), check::toString);
        }
    }

    @Tag("long")
    @Test
    void otherSizesOfClustersAreJudgedAgainstTheFormulaAndWhatWasPublished() throws InterruptedException {
        Check right = check(splits("11,5,6,0.1,0.46856"));
        assertTrue(right.judged() && right.within(), right::toString);
        Check unpublished = check(splits("4,1,,0.05,"));
        assertTrue(unpublished.judged() && unpublished.within(), unpublished::toString);
        Check wrong = check(splits("11,5,6,0.1,0.55"));
        assertFalse(wrong.within(), wrong::toString);
        assertEquals(Math.abs(wrong.simulated() - 0.55), wrong.off());
    }

    @Test
    void whereEveryTermSplitsNothingIsRunAndNothingJudged() throws InterruptedException {
        Check never = check(Theory.expectedTimes(Lines.of("t", TIMES + "3,1,150,150,300\n")).get(0));
        assertFalse(never.judged());
        assertEquals(0, never.n());
        assertEquals("the expected time is infinite when every vote is split", never.line().unjudged());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', value = {
            "5,1,4,10,0.05 | column 'l': '10' is not between 0 and 1. Use the one-way latency divided by the width "
                    + "of the timeout range.",
            "5,1,4,10 ms,0.05 | column 'l': '10 ms' is not a number",
            "5,1,4,,0.05 | column 'l': a number is missing",
            "5,1,4,0.1,5.23 | column 'split_vote_prob': '5.23' is not a probability between 0 and 1",
            "5,3,2,0.1,0.05 | column 'failed': 3 of 5 servers are down, which leaves no quorum to elect a leader",
            "5,1,3,0.1,0.05 | column 'available': '3' must be n - failed = 4",
            "1,0,1,0.1,0.05 | column 'n': a split vote needs at least 2 servers, not '1'"})
    void aRateThatCannotBeIsRefused(String line, String told) {
        assertEquals("t, line 2, " + told, assertThrows(BadTable.class, () -> splits(line)).getMessage());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', value = {
            "5,1,15,300,150 | column 'T_max_ms': '150' is invalid with a minimum timeout of '300'; use 0 < T_min_ms "
                    + "<= T_max_ms",
            "5,1,15 mls,150,300 | column 'one_way_ms': unknown time unit 'mls' (valid"
                    + " units: ms, s, min, h, d, w, mo, y)"})
    void aTimeThatCannotBeIsRefused(String line, String told) {
        Lines table = Lines.of("t", TIMES + line + "\n");
        assertEquals("t, line 2, " + told,
                assertThrows(BadTable.class, () -> Theory.expectedTimes(table)).getMessage());
    }

    @Test
    void timesMayHaveTheirUnits() {
        Theory line = Theory
                .expectedTimes(Lines.of("t", TIMES.replace("\n", ",expected_ms\n") + "3,1,15 ms,0.15s,300,0.2429 s\n"))
                .get(0);
        assertTrue(line.about().endsWith("150-300 ms, one way 15 ms"), line::about);
        assertEquals(242.9, line.published(), 1e-9);
    }

    @Test
    void aLineMayComeAgainButNotOtherwise() {
        String same = "5,1,4,0.1,0.0523\n";
        assertEquals(2, Theory.splitVotes(Lines.of("t", RATES + same + same)).size());
        Lines other = Lines.of("t", RATES + same + "5,1,4,0.1,0.0532\n");
        assertEquals("t, line 3: line 2 has the same n, failed, l: 5, 1, 0.1. Remove one of the two rows.",
                assertThrows(BadTable.class, () -> Theory.splitVotes(other)).getMessage());
    }

    @Test
    void aTableIsToldByItsColumns() {
        assertEquals(PublishedTable.SPLIT_VOTES, PublishedTable.of(Theory.splitVoteTable()));
        assertEquals(PublishedTable.EXPECTED_TIMES, PublishedTable.of(Theory.expectedTimeTable()));
        assertEquals(PublishedTable.ELECTIONS, PublishedTable.of(PublishedRow.table()));
        String refusal = assertThrows(BadTable.class, () -> PublishedTable.of(Lines.of("t", "a;b\n1;2\n")))
                .getMessage();
        assertTrue(refusal.startsWith("t, line 1: these columns match no supported table: a, b."), refusal);
    }

    private static Theory splits(String line) {
        return Theory.splitVotes(Lines.of("t", RATES + line + "\n")).get(0);
    }

    private static Check check(Theory line) throws InterruptedException {
        return line.check(new Streams(1), TRIALS, 2);
    }
}

package dev.longhaul.chaos.tool.published;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceTest {
    private static final String HEAD = "figure,case,source,n,servers,down,timeouts,heartbeat,one_way,disk,logs,prevote,begins,ends,note\n";
    private static final String LINE = "f,MIN-MAX,simulation,10,3,1,MIN-MAX,half,1,0,equal,off,fresh,leader,as it is, with a comma\n";

    @Test
    void everyPublishedRowHasItsSetUp() {
        List<PublishedRow> rows = new ArrayList<>(PublishedRow.of(PublishedRow.table()));
        rows.addAll(PublishedRow.of(PublishedRow.furtherTable()));
        assertTrue(rows.size() >= 12, rows::toString);
        rows.forEach(row -> Source.of(row, Source.table()));
    }

    @Test
    void theNumbersOfACaseFixTheSetUp() {
        SetUp timeouts = first("fig-9.11", "12-24");
        assertEquals(12_000_000, timeouts.timeouts().min());
        assertEquals(24_000_000, timeouts.timeouts().max());
        assertEquals(6_000_000, timeouts.timeouts().heartbeat());
        assertEquals(3, first("fig-9.12", "2 failed").up());
        assertTrue(first("fig-9.13", "0 failed").distinctLogs());
        assertFalse(first("fig-9.12", "0 failed").distinctLogs());
    }

    @Test
    void moreServersThanCanBeSimulatedAreRefusedAtTheirLine() {
        String message = assertThrows(BadTable.class, () -> Source
                .of(row("f", "10-20"), Lines.of("t", HEAD + LINE.replace(",10,3,1,", ",10,102,1,"))).readings())
                .getMessage();
        assertTrue(message.contains("t, line 2") && message.contains("102 servers; at most 101"), message);
    }

    @Test
    void theFirstLineThatFitsIsTaken() {
        assertEquals(OptionalInt.of(100), of("fig-9.11", "150-150").n());
        assertEquals(OptionalInt.of(1000), of("fig-9.11", "150-151").n());
    }

    @Test
    void whatTheWordsLeaveOpenIsReadInEveryWay() {
        Lines open = Lines.of("t", HEAD + LINE.replace("half,1,0", "half,1 or 2-3,4 or 5"));
        List<Reading> four = Source.of(row("f", "10-20"), open).readings();
        assertEquals(List.of("one way 1 ms, disk 4 ms", "one way 1 ms, disk 5 ms", "one way 2-3 ms, disk 4 ms",
                "one way 2-3 ms, disk 5 ms"), four.stream().map(Reading::name).toList());
        assertEquals(3_000_000, four.get(3).setUp().oneWayMax());
    }

    @Test
    void aVotersTermAndVoteAreOneWriteOrTwo() {
        assertTrue(first("fig-9.11", "150-300 two writes").disk().apart());
        assertFalse(first("fig-9.11", "150-300").disk().apart());
        assertFalse(first("fig-9.12", "0 failed").disk().apart());
        String head = HEAD.replace("logs,", "term_and_vote,logs,");
        String two = LINE.replace("equal,", "two writes,equal,");
        assertTrue(Source.of(row("f", "10-20"), Lines.of("t", head + two)).readings().get(0).setUp().disk().apart());
        Lines wrong = Lines.of("t", head + two.replace("two writes", "two rites"));
        BadTable told = assertThrows(BadTable.class, () -> Source.of(row("f", "10-20"), wrong));
        assertTrue(told.getMessage().contains("two writes"), told::getMessage);
    }

    @Test
    void howManyElectionsThereWereMayBeUnknownOrSaidByTheRow() {
        Lines unknown = Lines.of("t", HEAD + LINE.replace(",10,3,", ",,3,"));
        assertEquals(OptionalInt.empty(), Source.of(row("f", "10-20"), unknown).n());
        Lines rows = Lines.of("rows", "figure,case,n,p50\nf,10-20,250,15\n");
        assertEquals(OptionalInt.of(250), Source.of(PublishedRow.of(rows).get(0), unknown).n());
    }

    @Test
    void timesMayHaveTheirUnits() {
        Lines table = Lines.of("t", HEAD + LINE.replace("half,1,0", "2.5ms or 3,0.001 - 0.002 s,740 us"));
        List<Reading> two = Source.of(row("f", "10-20"), table).readings();
        assertEquals(List.of("heartbeat 2.5ms", "heartbeat 3 ms"), two.stream().map(Reading::name).toList());
        SetUp setUp = two.get(0).setUp();
        assertEquals(List.of(2_500_000L, 1_000_000L, 2_000_000L),
                List.of(setUp.timeouts().heartbeat(), setUp.oneWayMin(), setUp.oneWayMax()));
    }

    @Test
    void aTableOfSomebodyElseIsReadTheSameWay() {
        Source source = Source.of(row("f", "10-20.5"), Lines.of("t", HEAD + LINE));
        assertEquals(20_500_000, source.readings().get(0).setUp().timeouts().max());
        assertEquals("", source.readings().get(0).name());
        assertEquals("as it is, with a comma", source.note());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "fig-9.12 | 1 faild | column 'case': no setup of fig-9.12 matches '1 faild'; did you mean '1 failed'? "
                    + "(valid values: N failed; MIN, MAX and N stand for numbers)",
            "fig-9.11 | 150–300 ms | column 'case': no setup of fig-9.11 matches '150-300 ms'; did you mean "
                    + "'150-300'? (valid values: 150-150, MIN-MAX, MIN-MAX two writes; MIN, MAX and N stand for "
                    + "numbers)",
            "fig-9.21 | 0 failed | column 'figure': 'fig-9.21' has no setup in set-ups.csv; did you mean "
                    + "'fig-9.11'? (valid values: fig-9.11, fig-9.12, fig-9.13)",
            "fig-9.12 | 3 failed | column 'case': '3 failed' cannot be run: set-ups.csv, line 20: 3 of 5 servers "
                    + "are down, which leaves no quorum to elect a leader",
            "fig-9.11 | 300-150 | column 'case': '300-150' cannot be run: set-ups.csv, line 18, column 'timeouts': "
                    + "300-150 ms with a heartbeat of half is invalid; use 0 < heartbeat < minimum timeout <= "
                    + "maximum timeout"})
    void aRowWithoutASetUpIsRefusedWithTheNearestThatThereIs(String figure, String label, String told) {
        String message = assertThrows(BadTable.class, () -> of(figure, label)).getMessage();
        assertEquals("rows.csv, line 2, " + told, message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "equal | equl | column 'logs': invalid value 'equl'; did you mean 'equal'? (valid values: distinct, equal)",
            "fresh | warm | column 'begins': invalid value 'warm' (valid values: fresh, last-heartbeat, crash)",
            "simulation | sim | column 'source': invalid value 'sim' (valid values: simulation, network)",
            ",10,3, | ,x,3, | column 'n': 'x' is not a whole number",
            ",10,3, | ,0,3, | column 'n': invalid number of elections '0'. Use a positive whole number, or leave "
                    + "the field empty if the number is unknown.",
            ",3,1, | ,x,1, | column 'servers': 'x' is not a whole number",
            ",3,1, | ,3,x, | column 'down': 'x' is not a whole number",
            "half | 20 | column 'timeouts': 10-20 ms with a heartbeat of 20 is invalid; use 0 < heartbeat < minimum "
                    + "timeout <= maximum timeout",
            ",1,0, | ,1-2-3,0, | column 'one_way': '1-2-3' is neither a number of milliseconds nor a range such as "
                    + "150-300",
            ",1,0, | ,1,0.00000001, | column 'disk': 0.00000001 ms is finer than a nanosecond",
            ",1,0, | ,1,9e9, | column 'disk': 9e9 ms is longer than an hour",
            ",1,0, | ,1,1 x, | column 'disk': unknown time unit 'x' (valid units: ms,"
                    + " s, min, h, d, w, mo, y)"})
    void whatCannotBeIsSaidWithFileLineAndColumn(String right, String wrong, String told) {
        Lines table = Lines.of("mine.csv", HEAD + LINE.replaceFirst(right, wrong).replace("MIN-MAX", "10-20"));
        String message = assertThrows(BadTable.class, () -> Source.of(row("f", "10-20"), table)).getMessage();
        assertEquals("mine.csv, line 2, " + told, message);
    }

    @Test
    void aColumnThatIsNoneOfASetUpIsRefused() {
        Lines table = Lines.of("mine.csv", HEAD.replace("disk", "dsk") + LINE);
        assertTrue(assertThrows(BadTable.class, () -> Source.of(row("f", "10-20"), table)).getMessage()
                .startsWith("mine.csv, line 1: missing column 'disk'. Found: figure, case, source"));
        Lines more = Lines.of("mine.csv", HEAD.replace("disk", "disk,prevotes") + LINE.replace(",0,", ",0,off,"));
        assertTrue(assertThrows(BadTable.class, () -> Source.of(row("f", "10-20"), more)).getMessage()
                .startsWith(
                        "mine.csv, line 1: unknown column 'prevotes'; did you mean 'prevote'?"));
    }

    private static SetUp first(String figure, String label) {
        return of(figure, label).readings().get(0).setUp();
    }

    private static Source of(String figure, String label) {
        return Source.of(row(figure, label), Source.table());
    }

    private static PublishedRow row(String figure, String label) {
        return PublishedRow.of(Lines.of("rows.csv", "figure,case,p50\n" + figure + "," + label + ",15\n")).get(0);
    }
}

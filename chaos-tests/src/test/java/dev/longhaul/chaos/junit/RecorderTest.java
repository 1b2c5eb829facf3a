package dev.longhaul.chaos.junit;

import static dev.longhaul.chaos.junit.LonghaulAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.record.HistoryLine;
import dev.longhaul.results.record.Invocation;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.RunLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What is made of the operations that a test's own clients tell, by a clock that goes on at each look. */
class RecorderTest {
    private static final String EU = "eu-west-1";
    private static final String US = "us-east-1";

    @TempDir
    private Path runs;

    private static Recorder recorder(Consumer<? super HistoryLine> history) {
        AtomicLong clock = new AtomicLong(1_000_000);
        return new Recorder(new Recorder.Site("c1", List.of(US, EU), () -> clock.addAndGet(1_000_000), () -> "t1",
                () -> -1), 0, history::accept);
    }

    private static void says(Executable assertion, String... parts) {
        AssertionError seen = assertThrows(AssertionError.class, assertion);
        for (String part : parts) {
            assertTrue(seen.getMessage().contains(part), () -> "'" + part + "' is not in: " + seen.getMessage());
        }
    }

    @LonghaulCluster(cluster = "simulated")
    static class Kept {
        @Test
        void allIsThere(TestRun run) {
            Recorder recorder = recorder(run.recording()::accept);
            recorder.put(EU, "a", "1").done();
            recorder.get(US, "a").found("1");
            recorder.delete(US, "a").done();
            recorder.get(EU, "a").found(null);
            recorder.put(EU, "a", "never known");
            recorder.get(US, "a").found("never known");
            recorder.put(EU, "a", "2").refused();
            recorder.get(US, "a").found("never known");
            assertThat(run).isLinearizable().hasNoLostWrites().hasNoStaleReads();
        }
    }

    @LonghaulCluster(cluster = "simulated")
    static class OtherWrites {
        @Test
        void hold(TestRun run) {
            Recorder recorder = recorder(run.recording()::accept);
            recorder.compareAndSet(EU, "a", null, "say \"1\"").done();
            recorder.compareAndSet(US, "a", "another", "2").refused();
            recorder.compareAndSet(US, "a", "say \"1\"", "3").done();
            recorder.get(EU, "a").found("3");
            recorder.append(EU, "list", "x").done();
            recorder.append(US, "list", "y").done();
            recorder.get(EU, "list").foundElements(List.of("x", "y"));
            recorder.add(EU, "count", 2).done();
            recorder.add(US, "count", -5).done();
            recorder.get(EU, "count").found("-3");
            assertThat(run).isLinearizable().hasNoLostWrites().hasNoStaleReads();
        }

        @Test
        void comparedWithWhatWasNeverThere(TestRun run) {
            Recorder recorder = recorder(run.recording()::accept);
            recorder.put(EU, "a", "1").done();
            recorder.compareAndSet(US, "a", null, "2").done();
            recorder.get(EU, "a").found("2");
            says(() -> assertThat(run).isLinearizable(), "Not linearizable: ");
        }

        @Test
        void elementIsLost(TestRun run) {
            Recorder recorder = recorder(run.recording()::accept);
            recorder.append(EU, "list", "x").done();
            recorder.append(US, "list", "y").done();
            recorder.get(EU, "list").foundElements(List.of("y"));
            says(() -> assertThat(run).hasNoLostWrites(), "Lost write on key 'list': append 'x,'");
        }
    }

    @Test
    void comparingAppendingAndAddingIsChecked() {
        assertEquals(3, new Kit(OtherWrites.class, runs).run().testEvents().succeeded().count());
    }

    @Test
    void whatIsKeptHolds() {
        assertEquals(Optional.empty(), new Kit(Kept.class, runs).failure());
    }

    @LonghaulCluster(cluster = "simulated")
    static class Broken {
        @Test
        void lost(TestRun run) {
            Recorder recorder = recorder(run.recording()::accept);
            recorder.put(EU, "a", "old").done();
            recorder.put(US, "a", "new").done();
            recorder.get(EU, "a").found("old");
            says(() -> assertThat(run).hasNoLostWrites(), "Lost write on key 'a': put 'new' was acknowledged",
                    "the read from " + EU, "returned 'old'");
            says(() -> assertThat(run).isLinearizable(), "Not linearizable: ");
        }

        @Test
        void stale(TestRun run) {
            Recorder recorder = recorder(run.recording()::accept);
            recorder.put(EU, "a", "old").done();
            recorder.put(US, "a", "new").done();
            recorder.get(EU, "a").found("old");
            recorder.get(EU, "a").found("new");
            assertThat(run).hasNoLostWrites();
            says(() -> assertThat(run).hasNoStaleReads(), "Stale read of key 'a'",
                    "returned 'old', although put 'new'");
        }

        @Test
        void doneThoughRefused(TestRun run) {
            Recorder recorder = recorder(run.recording()::accept);
            recorder.put(EU, "a", "1").refused();
            recorder.get(EU, "a").found("1");
            says(() -> assertThat(run).isLinearizable(), "Not linearizable: ");
        }
    }

    @Test
    void whatIsBrokenIsTold() {
        assertEquals(3, new Kit(Broken.class, runs).run().testEvents().succeeded().count());
    }

    @Test
    void aProcessDoesOneThingAtATimeAndNoneAfterWhatStayedUnknown() {
        List<HistoryLine> lines = new ArrayList<>();
        Recorder recorder = recorder(lines::add);
        Recorder.Write first = recorder.put(EU, "a", "1");
        Recorder.Write beside = recorder.put(EU, "a", "2");
        assertNotEquals(lines.get(0).process(), lines.get(1).process());
        first.done();
        recorder.put(EU, "a", "3");
        assertEquals(lines.get(0).process(), lines.get(3).process());
        recorder.put(EU, "a", "4");
        assertEquals(4, lines.stream().filter(Invocation.class::isInstance).map(HistoryLine::t).distinct().count());
        assertNotEquals(lines.get(3).process(), lines.get(4).process());
        beside.done();
        Operation ended = (Operation) lines.get(5);
        assertEquals(List.of("t1", EU, "put", "a", "2", Outcome.OK), List.of(ended.trial(), ended.client(), ended.op(),
                ended.key(), ended.value(), ended.outcome()));
        assertEquals(lines.get(1).t(), ended.t());
        assertTrue(ended.end() > ended.t());
    }

    @Test
    void afterTheTestNothingIsTaken() {
        List<RunLine> lines = new ArrayList<>();
        Recorder recorder = recorder(lines::add);
        Recorder.Write late = recorder.put(EU, "a", "1");
        recorder.close();
        late.done();
        recorder.get(EU, "a").found("1");
        assertEquals(1, lines.size());
    }

    @Test
    void whatCannotBeIsRefused() {
        Recorder recorder = recorder(line -> {});
        assertEquals("the topology has no client in region 'eu-west'; did you mean 'eu-west-1'? (valid regions:"
                + " us-east-1, eu-west-1)",
                assertThrows(IllegalArgumentException.class, () -> recorder.get("eu-west", "a")).getMessage());
        assertTrue(assertThrows(IllegalArgumentException.class, () -> recorder.put(EU, "a", "")).getMessage()
                .contains("non-empty value, or use delete()"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> recorder.append(EU, "a", "1,2")).getMessage()
                .contains("'1,2' contains a comma"));
        Recorder.Read read = recorder.get(EU, "a");
        read.found("1");
        assertEquals("the result of this get of key 'a' is already recorded. Start a new operation for each request.",
                assertThrows(IllegalStateException.class, () -> read.found("1")).getMessage());
    }

    @LonghaulCluster(cluster = "simulated")
    static class InVirtualTime {
        @Test
        void test(Recorder recorder) {
            throw new AssertionError("it must not begin");
        }
    }

    @Test
    void virtualTimeHasNoClientsOfTheTestsOwn() {
        Throwable seen = new Kit(InVirtualTime.class, runs).failure().orElseThrow();
        assertTrue(seen.getMessage().contains("Use cluster = \"processes\""), seen.getMessage());
    }
}

package dev.longhaul.chaos.client.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Probe.Result;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.safety.ProbeWrites;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.CheckResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Runs the probes of one region against a store in virtual time, and checks what the read-back concludes. */
class ReadBackTest {
    private static final long SECOND = 1_000_000_000;

    private record Event(long time, long order, Runnable action) {}

    private final PriorityQueue<Event> events = new PriorityQueue<>(
            Comparator.comparingLong(Event::time).thenComparingLong(Event::order));
    private final Map<String, Long> writtenAt = new HashMap<>();
    private final List<FaultRecord> faults = new ArrayList<>();
    private final List<Probe> recorded = new ArrayList<>();
    private final Probes probes = new Probes(this::site, () -> (client, lost) -> new Store(), Runnable::run,
            "longhaul-", recorded::add);
    private long now = SECOND;
    private long scheduled;
    private long lag;
    private long latency = 1000;
    private boolean readsFail;
    private String trial = "t1";

    private final class Store implements Transport {
        @Override
        public long now() {
            return now;
        }

        @Override
        public Handle schedule(long delay, Runnable action) {
            Event event = new Event(now + Math.max(0, delay), scheduled++, action);
            events.add(event);
            return () -> events.remove(event);
        }

        @Override
        public boolean full(int node) {
            return false;
        }

        @Override
        public Handle send(int node, Call call, long patience, Exchange exchange) {
            return schedule(latency, () -> exchange.answered(answer(call)));
        }

        private Answer answer(Call call) {
            if (call instanceof Call.Get get) {
                boolean visible = writtenAt.getOrDefault(get.key(), Long.MAX_VALUE) <= now - lag;
                Answer.Kind kind = visible ? Answer.Kind.DONE : Answer.Kind.ABSENT;
                return readsFail ? Answer.NONE : new Answer(kind, 0, 0, 0, visible ? get.key() : "");
            }
            writtenAt.put(((Call.Put) call).key(), now);
            return new Answer(Answer.Kind.DONE, 0, 0, 0, "");
        }

        @Override
        public void end() {
        }
    }

    private LoadSite site() {
        return new LoadSite("c1", List.of(new LoadSite.ClientSite("eu", List.of(0L)).through(List.of(0))), () -> now,
                () -> trial, () -> 0, line -> {});
    }

    private void runWhile(BooleanSupplier condition) {
        while (condition.getAsBoolean()) {
            now = Math.max(now, events.element().time);
            events.remove().action.run();
        }
    }

    private void probe(int seconds, boolean writes) {
        long end = now + seconds * SECOND;
        probes.start(new Probes.Plan(10, SECOND, writes));
        runWhile(() -> events.element().time < end);
    }

    private CheckResult check(CompletableFuture<Void> readBack) {
        runWhile(() -> !readBack.isDone());
        return Safety.quick(Run.of(Path.of("run"), null).withFaults(faults).withProbes(recorded)).checks().stream()
                .filter(check -> check.name().equals(Safety.NOTHING_LOST)).findFirst().orElseThrow();
    }

    private CheckResult finish() {
        return check(probes.finish(30 * SECOND));
    }

    @Test
    void lagIsNotLossAndDoesNotHideIt() {
        lag = 20 * SECOND;
        probe(3, true);
        writtenAt.values().removeIf(time -> time < 2 * SECOND);
        CheckResult result = finish();
        assertThat(result.violations()).hasSize(10);
        assertThat(recorded).filteredOn(probe -> probe.result() == Result.LAGGED).hasSize(20);
    }

    @Test
    void writesStayUncheckedIfReadsNeverConverge() {
        lag = 1000 * SECOND;
        probe(3, true);
        CheckResult result = finish();
        assertThat(result.answer()).isEqualTo(CheckResult.Answer.UNKNOWN);
        assertThat(result.undecided()).isEqualTo(30);
    }

    @Test
    void theLastReadBackChecksWhatTheTrialCouldNot() {
        readsFail = true;
        probe(3, true);
        assertThat(finish().undecided()).isEqualTo(30);
        readsFail = false;
        assertThat(check(probes.readAllBack(SECOND)).undecided()).isZero();
    }

    @Test
    void lostOldDataCountsForTheTrialThatLostIt() {
        probe(3, true);
        assertThat(finish().violations()).isEmpty();
        trial = "t2";
        writtenAt.clear();
        probe(1, true);
        assertThat(finish().violations()).hasSize(30).allMatch(lost -> lost.trial().equals("t2"));
    }

    @Test
    void theLastReadBackFindsASingleOldKeyThatTheSampleMissed() {
        probe(3, true);
        finish();
        assertThat(writtenAt.keySet().removeIf(key -> key.endsWith("-2"))).isTrue();
        probe(1, true);
        assertThat(finish().violations()).isEmpty();
        assertThat(check(probes.readAllBack(SECOND)).violations()).hasSize(1);
    }

    @Test
    void probesThatOnlyReadWriteNothing() {
        probe(3, false);
        finish();
        check(probes.readAllBack(SECOND));
        assertThat(recorded).hasSize(30).allMatch(probe -> probe.key().startsWith("longhaul-"));
        assertThat(writtenAt).isEmpty();
    }

    @Test
    void aLongRunStopsCreatingKeys() {
        probe(Probes.MAX_KEYS / 10 + 100, true);
        assertThat(writtenAt).hasSize(Probes.MAX_KEYS + 100);
        assertThat(new ProbeWrites(recorded, List.of()).of(recorded.get(0)).complete()).isFalse();
    }

    @Test
    void aLateClientSkipsProbesInsteadOfFailingThem() {
        probe(1, true);
        now += 5 * SECOND;
        runWhile(() -> now < 8 * SECOND);
        assertThat(recorded).extracting(Probe::result).containsOnly(Result.OK, Result.SKIPPED);
    }

    @Test
    void aLossIsCountedEvenIfOneRoundOutlastsThePatience() {
        probe(100, true);
        latency = SECOND / 2;
        writtenAt.clear();
        assertThat(check(probes.finish(SECOND)).violations()).hasSize(1000);
    }

    @Test
    void keysThatALaterFaultMakesUnreadableAreUnchecked() {
        probe(3, true);
        finish();
        faults.add(new FaultRecord(now, "c1", "t2", "kill", "leader", List.of(0), now, now + 1, 0, 0, ""));
        readsFail = true;
        assertThat(check(probes.readAllBack(SECOND)).undecided()).isEqualTo(30);
    }

    @Test
    void aBusyHostSlowsTheReadBackDownAndEveryKeyIsStillRead() {
        probes.yielding(() -> true);
        probe(30, true);
        finish();
        recorded.clear();
        long begun = now;

        check(probes.readAllBack(SECOND));

        assertThat(recorded).hasSize(300).allMatch(probe -> probe.result() == Result.OK);
        // Each of 32 readers pauses for three seconds after a key.
        assertThat(now - begun).isBetween(27 * SECOND, 30 * SECOND);
    }
}

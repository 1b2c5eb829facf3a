package dev.longhaul.chaos.tool.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.longhaul.chaos.tool.diagnosis.Period.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Judges the diagnosis of the products' own text logs, whole and with parts missing. */
class TextLogsTest {
    @TempDir
    private Path directory;

    private enum Wrapper {
        DOCKER,
        JOURNAL,
        CSV;

        String wrap(String host, long time, String line) {
            String stamp = Instant.EPOCH.plusNanos(time).toString();
            return switch (this) {
                case DOCKER -> JsonNodeFactory.instance.objectNode().put("log", line + "\n").put("stream", "stderr")
                        .put("time", stamp).toString();
                case JOURNAL -> JsonNodeFactory.instance.objectNode().put("_HOSTNAME", host).put("MESSAGE", line)
                        .put("SYSLOG_IDENTIFIER", "server").put("__REALTIME_TIMESTAMP", Long.toString(time / 1000))
                        .toString();
                case CSV -> stamp + "," + host + ",\"" + line.replace("\"", "\"\"") + "\"";
            };
        }
    }

    /** Keeps the stamped lines of each node that pass a test. */
    private List<Path> filter(Fixture fixture, Predicate<String> wanted) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path file : fixture.files()) {
            files.add(Files.write(directory.resolve("n" + files.size() + ".log"), Fixture.text(file).stream()
                    .filter(line -> SeededRun.stamp(line).isPresent() && wanted.test(line)).toList()));
        }
        return files;
    }

    /** Checks each period against the true one of its time. Returns how many have a cause. */
    private static long checkCauses(Fixture fixture, List<Period> periods) {
        List<Truth> truths = fixture.truth();
        for (Period period : periods) {
            List<Truth> begun = truths.stream().filter(one -> one.began() <= period.time() / Event.MILLI + 500)
                    .toList();
            Truth truth = begun.stream().filter(one -> one.term() > 0 && one.term() == period.end().term()).findFirst()
                    .orElse(begun.getLast());
            truth.checkCause(fixture.system(), period);
        }
        assertThat(periods).hasSizeLessThanOrEqualTo(truths.size());
        return periods.stream().filter(period -> period.cause().isKnown()).count();
    }

    @ParameterizedTest
    @CsvSource({"etcd-text, 18", "openbao-text, 12", "patroni-text, 10"})
    void everyPeriodIsFoundAndNoCauseIsWrong(String system, int explained) {
        Fixture fixture = new Fixture(system);
        ProductLogs logs = ProductLogs.read(fixture.files());
        History history = logs.elections(Fixture.timers(system));

        assertThat(Truth.check(system, fixture.truth(), history.periods())).isEqualTo(explained);
        assertThat(history.leaderAtEnd()).isEqualTo(History.Leader.ABSENT);
        assertThat(history.periods()).allMatch(period -> period.missing().isEmpty());
        assertThat(logs.coverage(history).limit()).isEqualTo(Coverage.Limit.NONE);
    }

    @ParameterizedTest
    @CsvSource({"etcd-text, 5, 0", "openbao-text, 12, 4", "patroni-text, 1, 1"})
    void levelWarnShowsLossesButNoCount(String system, int found, int explained) throws IOException {
        Fixture fixture = new Fixture(system);
        ProductLogs logs = ProductLogs
                .read(filter(fixture, line -> !line.matches("\\S+(\tinfo\t| \\[INFO]| \\S+ INFO: ).*")));
        History history = logs.history(Fixture.timers(system));

        assertThat(checkCauses(fixture, history.periods())).isEqualTo(explained);
        assertThat(history.periods()).hasSize(found).allMatch(period -> period.is(Outcome.UNSEEN));
        assertThat(history.leaderAtEnd()).isEqualTo(History.Leader.UNKNOWN);
        assertThat(logs.coverage(history).limit()).isEqualTo(Coverage.Limit.LEVEL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd-text", "openbao-text", "patroni-text", "vault", "consul", "patroni"})
    void aHealthyWinnerServesSoonAndEveryElectionStaysCounted(String system) {
        ProductLogs logs = ProductLogs.read(new Fixture(system).files());
        History elections = logs.elections(Fixture.timers(system));
        History served = logs.history(Fixture.timers(system));

        assertThat(served.periods()).flatMap(Period::elections).isEqualTo(elections.periods());
        assertThat(served.leaderAtEnd()).isEqualTo(elections.leaderAtEnd());
        assertThat(served.periods()).allSatisfy(period -> {
            assertThat(period.setup()).isLessThan(5 * Event.SECOND);
            assertThat(period.length().shortest())
                    .isGreaterThanOrEqualTo(period.elections().getFirst().length().shortest() + period.setup());
        });
    }

    @Test
    void withoutPostgresqlsLinesAStopOfPatroniIsNoCrash() throws IOException {
        Fixture fixture = new Fixture("patroni-text");
        List<Period> periods = Fixture.diagnose("patroni", filter(fixture, line -> !line.contains(" LOG: ")));

        checkCauses(fixture, periods);
        assertThat(periods).extracting(Period::cause).containsOnlyOnce(Cause.ENDED).contains(Cause.RESTART);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"etcd-text", "openbao-text", "patroni-text"})
    void missingLogsMakeNoCauseWrong(String system) {
        Fixture fixture = new Fixture(system);
        long explained = 0;
        for (Path file : fixture.files()) {
            checkCauses(fixture, Fixture.diagnose(system, List.of(file)));
            explained += checkCauses(fixture,
                    Fixture.diagnose(system, fixture.files().stream().filter(other -> !other.equals(file)).toList()));
        }
        assertThat(explained).isGreaterThan(2L * fixture.truth().size());
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"etcd-text", "openbao-text", "patroni-text"})
    void logsThatEndAroundAnElectionSayWhetherThereIsALeader(String system) throws IOException {
        Fixture fixture = new Fixture(system);
        List<Truth> truths = fixture.truth();
        int ongoing = 0;
        for (int at = 0; at < truths.size() - 1; at++) {
            Truth truth = truths.get(at);
            // PostgreSQL accepts writes only some time after the promotion.
            History before = until(fixture, truth.won() - (system.startsWith("patroni") ? 2000 : 100));
            History after = until(fixture, Math.min(truth.won() + 2000, truths.get(at + 1).won() > 0
                    ? truths.get(at + 1).won() - 2500
                    : Long.MAX_VALUE));

            checkCauses(fixture, before.periods());
            checkCauses(fixture, after.periods());
            if (truth.first() && truths.get(at + 1).first()) {
                assertThat(after.leaderAtEnd()).as("after %s", truth).isNotEqualTo(History.Leader.ABSENT);
                assertThat(after.periods()).as("after %s", truth).hasSize(at + 1);
            }
            if (truth.cause(system) == Cause.QUORUM) {
                assertThat(before.leaderAtEnd()).as("before %s", truth).isNotEqualTo(History.Leader.PRESENT);
            }
            ongoing += before.leaderAtEnd() == History.Leader.ABSENT ? 1 : 0;
        }
        assertThat(ongoing).isPositive();
    }

    private History until(Fixture fixture, long millis) throws IOException {
        return ProductLogs.read(filter(fixture, line -> SeededRun.stamp(line).orElseThrow() / Event.MILLI <= millis))
                .elections(Fixture.timers(fixture.system()));
    }

    @ParameterizedTest
    @EnumSource(Wrapper.class)
    void aWrapperChangesNoPeriod(Wrapper wrapper) throws IOException {
        Fixture fixture = new Fixture("openbao-text");
        List<Path> files = new ArrayList<>();
        for (Path file : fixture.files()) {
            String host = "n" + files.size();
            List<String> lines = new ArrayList<>(
                    wrapper == Wrapper.CSV ? List.of("@timestamp,host,@message") : List.of());
            Fixture.text(file).forEach(
                    line -> SeededRun.stamp(line).ifPresent(time -> lines.add(wrapper.wrap(host, time, line))));
            files.add(Files.write(directory.resolve(host + ".export"), lines));
        }

        assertThat(files).allMatch(ProductLogs::isLog);
        assertThat(Truth.check("openbao", fixture.truth(), Fixture.diagnose("openbao", files))).isEqualTo(12);
    }
}

package dev.longhaul.chaos.tool.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.tool.diagnosis.Fixture.Line;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Judges the diagnosis of real logs whose true causes are known, in every form in which a user may have them. */
class SeededLogsTest {
    private static final List<Duration> CLOCKS = List.of(Duration.ZERO, Duration.ofHours(4), Duration.ofSeconds(-37));

    @TempDir
    private Path directory;

    private enum Prefix {
        NONE,
        JOURNALD,
        RSYSLOG,
        KUBECTL,
        COMPOSE;

        String of(String node, String program, Instant time) {
            return switch (this) {
                case NONE -> "";
                case JOURNALD -> LogFormat.stamp("MMM dd HH:mm:ss ", time) + node + " " + program + "[14783]: ";
                case RSYSLOG -> LogFormat.stamp("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'+00:00' ", time) + node + " " + program
                        + "[7]: ";
                case KUBECTL -> "[pod/" + node + "/" + program + "] " + time + " ";
                case COMPOSE -> node + "  | ";
            };
        }
    }

    static Stream<Arguments> formats() {
        return Stream.of(LogFormat.values())
                .flatMap(format -> format.systems.stream().map(system -> Arguments.of(system, format)));
    }

    /** Returns a file for each node, or with a prefix one file for all. */
    private List<Path> write(Fixture fixture, LogFormat format, Prefix prefix, List<Integer> nodes) throws IOException {
        List<Path> files = new ArrayList<>();
        List<Map.Entry<Instant, String>> lines = new ArrayList<>();
        for (int node : nodes) {
            for (Line line : fixture.lines(node)) {
                String start = prefix.of(Fixture.NODES.get(node), fixture.system(), line.time().plus(CLOCKS.get(node)));
                format.render(line, CLOCKS.get(node)).lines()
                        .forEach(text -> lines.add(Map.entry(line.time(), start + text)));
            }
            if (prefix == Prefix.NONE) {
                files.add(Files.write(directory.resolve("n" + node), lines.stream().map(Map.Entry::getValue).toList()));
                lines.clear();
            }
        }
        return prefix == Prefix.NONE
                ? files
                : List.of(Files.write(directory.resolve("all"),
                        lines.stream().sorted(Map.Entry.comparingByKey()).map(Map.Entry::getValue).toList()));
    }

    private static List<Cause> causes(List<Period> elections) {
        return elections.stream().map(Period::cause).toList();
    }

    @ParameterizedTest
    @CsvSource({"etcd, 25", "openbao, 20", "vault, 18", "consul, 18", "patroni, 9"})
    void everyElectionIsCountedAndNoCauseIsWrong(String system, int explained) {
        Fixture fixture = new Fixture(system);

        assertThat(Truth.check(system, fixture.truth(), Fixture.diagnose(system, fixture.files())))
                .isEqualTo(explained);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("formats")
    void neitherFormatsNorPrefixesNorClocksChangeACause(String system, LogFormat format) throws IOException {
        Fixture fixture = new Fixture(system);
        List<Period> original = Fixture.diagnose(system, fixture.files());
        for (Prefix prefix : format == LogFormat.ETCD_JOURNAL
                ? List.of(Prefix.JOURNALD, Prefix.RSYSLOG)
                : List.of(Prefix.values())) {
            List<Path> files = write(fixture, format, prefix, List.of(0, 1, 2));
            List<Period> elections = Fixture.diagnose(system, files);

            assertThat(files).allMatch(ProductLogs::isLog);
            int explained = Truth.check(system, fixture.truth(), elections);
            assertThat(elections).isSortedAccordingTo(Comparator.comparingLong(Period::time));
            if (format.hasWholeSeconds()) {
                assertThat(explained).as("%s", prefix).isGreaterThan(2 * elections.size() / 3);
            } else {
                assertThat(causes(elections)).as("%s", prefix).isEqualTo(causes(original));
            }
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("formats")
    void aMissingLogMakesNoCauseWrong(String system, LogFormat format) throws IOException {
        Fixture fixture = new Fixture(system);
        int explained = 0;
        for (int missing = 0; missing < 3; missing++) {
            List<Integer> nodes = new ArrayList<>(List.of(0, 1, 2));
            String name = Fixture.NODES.get(nodes.remove(missing));
            List<Truth> all = fixture.truth();
            List<Period> periods = Fixture.diagnose(system, write(fixture, format, Prefix.RSYSLOG, nodes));
            List<Period> elections = periods.stream().filter(period -> period.is(Period.Outcome.ELECTED)).toList();
            List<String> winners = Stream.concat(all.stream().skip(1).map(Truth::oldLeader),
                    Stream.of(lastWinner(fixture))).toList();

            // The followers of hashicorp/raft do not log a new leader.
            List<Truth> seen = IntStream.range(0, all.size())
                    .filter(at -> system.matches("etcd|patroni") || !winners.get(at).equals(name)).mapToObj(all::get)
                    .toList();
            explained += Truth.check(system, seen, elections);
            assertThat(periods).hasSizeLessThanOrEqualTo(all.size());
            for (int at = 0; at < seen.size(); at++) {
                if (seen.get(at).oldLeader().equals(name)) {
                    assertThat(elections.get(at).cause()).isEqualTo(Cause.UNKNOWN);
                }
            }
        }
        // Without pre-vote, Consul skips terms, in which the missing node may have led.
        assertThat(explained).isGreaterThan(fixture.truth().size() / ("consul".equals(system) ? 5 : 3));
    }

    private static String lastWinner(Fixture fixture) {
        return Fixture.NODES.get(IntStream.range(0, 3).boxed()
                .max(Comparator.comparing(node -> fixture.lines(node).stream()
                        .filter(line -> line.message().matches(".*(became leader|election won|promoted self).*"))
                        .map(Line::time).reduce(Instant.EPOCH, (earlier, later) -> later)))
                .orElseThrow());
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("formats")
    void overlappingAndRotatedFilesCountEachElectionOnce(String system, LogFormat format) throws IOException {
        Fixture fixture = new Fixture(system);
        List<Path> whole = write(fixture, format, format == LogFormat.ETCD_JOURNAL ? Prefix.JOURNALD : Prefix.NONE,
                format == LogFormat.ETCD_JOURNAL ? List.of(1) : List.of(0, 1, 2));
        List<Path> parts = new ArrayList<>();
        for (Path file : whole) {
            List<String> lines = Files.readAllLines(file);
            int third = lines.size() / 3;
            parts.add(Files.write(Path.of(file + ".log"), lines.subList(2 * third, lines.size())));
            parts.add(Files.write(Path.of(file + ".log.1"), lines.subList(third / 2, 2 * third)));
            parts.add(Files.write(Path.of(file + ".log.2"), lines.subList(0, third)));
        }

        assertThat(causes(Fixture.diagnose(system, parts))).isEqualTo(causes(Fixture.diagnose(system, whole)));
        assertThat(ProductLogs.read(parts).nodes()).hasSize(ProductLogs.read(whole).nodes().size());
    }

    /** Most users' logs begin in the middle of a tenure, and each node's at another time. */
    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"etcd", "openbao", "vault", "consul", "patroni"})
    void logsThatBeginLaterMakeNoCauseWrong(String system) throws IOException {
        Fixture fixture = new Fixture(system);
        LogFormat format = Stream.of(LogFormat.values()).filter(one -> one.systems.contains(system)).findFirst()
                .orElseThrow();
        List<List<Line>> logs = IntStream.range(0, 3).mapToObj(fixture::lines).toList();
        List<Period> all = Fixture.diagnose(system, fixture.files());
        int explained = 0;
        for (int first = 1; first < all.size(); first++) {
            for (int late : List.of(-1, first % 3)) {
                List<Path> files = new ArrayList<>();
                for (int node = 0; node < 3; node++) {
                    Period before = all.get(Math.min(all.size() - 2, first - 1 + (node == late ? 2 : 0)));
                    Instant from = Instant.EPOCH.plusNanos(before.time()).plusSeconds(1);
                    files.add(Files.write(directory.resolve("n" + node), logs.get(node).stream()
                            .filter(line -> line.time().isAfter(from)).map(line -> format.render(line, Duration.ZERO))
                            .toList()));
                }
                List<Period> elections = Fixture.diagnose(system, files).stream()
                        .filter(period -> period.is(Period.Outcome.ELECTED)).toList();
                elections.forEach(election -> nearest(fixture, all, election).check(system, election));
                if (late < 0) {
                    // An old leader of etcd may learn of an earlier election after the logs begin.
                    int count = all.size() - first;
                    assertThat(elections).hasSizeBetween(count, count + ("etcd".equals(system) ? 1 : 0));
                    explained += elections.get(elections.size() - count).cause() == Cause.UNKNOWN ? 0 : 1;
                }
            }
        }
        assertThat(explained).as("first elections with a cause").isGreaterThan(all.size() / 3);
    }

    private static Truth nearest(Fixture fixture, List<Period> all, Period election) {
        return fixture.truth().get(IntStream.range(0, all.size()).boxed()
                .min(Comparator.comparing(at -> Math.abs(all.get(at).time() - election.time()))).orElseThrow());
    }
}

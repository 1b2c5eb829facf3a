package dev.longhaul.chaos.input.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Suite;
import dev.longhaul.chaos.input.schedule.Schedule.Step;
import dev.longhaul.regions.Exposure;
import dev.longhaul.regions.Exposure.Event;
import dev.longhaul.regions.Exposure.Kind;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recorded disturbances as a schedule. */
class RecordedScheduleTest {
    private static final long MILLI = 1_000_000;
    private static final long HOUR = 3_600_000;
    private static final String US = "us-east-1";
    private static final String EU = "eu-west-1";
    private static final Timeouts TIMEOUTS = new Timeouts(1000 * MILLI, 2000 * MILLI, 100 * MILLI);

    private static Event event(Kind kind, long start, long length, String... sites) {
        return new Event(kind, List.of(sites), start * MILLI, (length - 20) * MILLI, (length + 20) * MILLI);
    }

    private static RecordedSchedule replay(List<Event> events, long unlisted) {
        return new RecordedSchedule(
                World.load("us-eu-ap").withExposure(new Exposure(List.of(), List.of(), events, unlisted)));
    }

    private static String text(Step step) {
        return step.earliest() / MILLI + " " + step.fault().kind().text() + " " + step.fault().target().text() + " "
                + step.lasts() / MILLI;
    }

    @Test
    void quietPeriodsShrinkToTheRecoveryAndOverlapsStay() {
        Schedule schedule = replay(List.of(event(Kind.SILENCE, 0, 1000, US), event(Kind.PAUSE, 300, 200, EU),
                event(Kind.LINK_SILENCE, 1500, 400, US, EU), event(Kind.DISK_STALL, 24 * HOUR, 200, EU),
                event(Kind.SILENCE, 99 * HOUR, 3000, US, EU, "ap-northeast-1")), 0).schedule(TIMEOUTS);
        assertThat(schedule.steps()).map(RecordedScheduleTest::text).containsExactly(
                "1000 cut_off region us-east-1 1000", "1300 pause region eu-west-1 200",
                "2500 cut_off between us-east-1 and eu-west-1 400", "9300 disk_stall region eu-west-1 200",
                "11700 cut_off region us-east-1 3000", "11700 cut_off region eu-west-1 3000");
        assertThat(schedule.length()).isEqualTo(23_700 * MILLI);
        assertThat(ScheduleReader.parse("copy", ScheduleWriter.text(schedule)).steps()).isEqualTo(schedule.steps());
    }

    @Test
    void theSummaryNamesAllThatIsLeftOut() {
        List<Event> events = new ArrayList<>(List.of(event(Kind.SILENCE, 0, HOUR / 2, US),
                event(Kind.DISK_STALL, 1000, 5000, EU), event(Kind.PAUSE, HOUR, 70, EU),
                event(Kind.PAUSE, 2 * HOUR, 4000, "elsewhere")));
        IntStream.range(0, 300).forEach(i -> events.add(event(Kind.PAUSE, (3 + i) * HOUR, 200 + i, US)));
        RecordedSchedule replay = replay(events, 6);
        assertThat(replay.summary()).contains("200 of the 310", "1 stalled the disk during", "1 under 100 ms",
                "1 at sites without a node", "101 over the limit", "6 shorter", "Shortened to 60 s: 1.");
        assertThat(replay.schedule(TIMEOUTS).steps()).hasSize(200).allMatch(step -> step.lasts() >= 301 * MILLI);
    }

    @Test
    void aRunReplaysOnlyTheRecordingsAndHasNoTimeLimit(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("a.rec"),
                "longhaul-recording 1 a\nhost 0 9000\nlink 0 9000 b 2.0\npause 10 500 520\n");
        Path topology = Files.writeString(folder.resolve("t.yaml"),
                "{title: t, nodes: [a, b, b], recordings: [a.rec], unrecorded: [b]}");
        RunConfig config = new RunProperties(Map.of("regions", topology.toString(), "faults", "recorded")).run(1);
        assertThat(config.schedules()).containsExactly(new ScheduleChoice.Recorded());
        assertThat(config.suites()).containsExactly(Suite.SAFETY);
        assertThat(config.budget()).isEqualTo(new RunProperties(Map.of("trials", "1")).run(1).budget());

        assertThatThrownBy(() -> new RunProperties(Map.of("faults", "recorded")).run(1))
                .isInstanceOf(BadChoice.class).hasMessageContaining("has no recorded disturbance");
    }
}

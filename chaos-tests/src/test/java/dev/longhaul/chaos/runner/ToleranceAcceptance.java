package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Real OpenBao at multipliers 1 and 5, in two topologies that differ only in their recordings. Run it with
 * {@code .ci/full tolerance}. The runs stay in {@code target/tolerance}.
 */
@Tag("acceptance")
@Timeout(4200)
class ToleranceAcceptance {
    private static final Path FOLDER = Path.of("target", "tolerance");
    private static final World SITES = World.load("us-eu-ap");
    private static final long MILLI = 1_000_000;
    private static final long START = 1_700_000_000_000L;
    private static final long DAY = 86_400_000;
    private static final int KILLS_A_YEAR = 4;

    /** Each site has each silence once, so that the replay hits the leader wherever it is. */
    private record Recording(String name, int days, List<Integer> silences) {}

    private static final Recording NOISY = new Recording("noisy", 7, List.of(500, 700, 900));
    private static final Recording CALM = new Recording("calm", 365, List.of(700));

    private long seed;

    @Test
    void theExposureDecidesAndReplaysConfirmIt() throws IOException {
        Containers.system("openbao");
        Finished measured = run(NOISY, "suites", "TimeToLeader,ElectionFrequency");
        for (Assessment one : measured.analysis().evaluation().assessments()) {
            Tolerance found = one.figures().tolerances().get(DisturbanceKind.SILENCE).orElseThrow();
            long lease = one.cell().timeouts().min() / 2;
            // The RTT and TCP's backoff prolong the gap between replies, but by no more than the silence itself. The
            // leader checks its lease with some delay.
            assertThat(found.threshold()).as(one.cell().label()).isBetween(lease / 2, 5 * lease / 4);
        }
        Finished added = run(CALM, "suites", "ElectionFrequency", "disturbances", "none", "add",
                measured.directory().toString());

        assertThat(best(measured).timeouts().min()).isEqualTo(5000 * MILLI);
        assertThat(best(added).timeouts().min()).isEqualTo(1000 * MILLI);
        assertThat(replay(NOISY, measured)).isEqualTo(best(measured));
        assertThat(replay(CALM, added)).isEqualTo(best(added));
    }

    private static Cell best(Finished run) {
        return run.analysis().evaluation().contests().get(0).best().get(0).cell();
    }

    /** Returns the setting with the least yearly downtime, from the replay and the measured kills. */
    private Cell replay(Recording recording, Finished forecast) throws IOException {
        Map<Cell, Double> yearly = new HashMap<>();
        for (ScenarioFigures replay : ScenarioFigures
                .of(run(recording, "suites", "Safety", "faults", "recorded").analysis().figures())) {
            assertThat(replay.trial().trial().valid()).as(replay.trial().trial().reason()).isTrue();
            Cell cell = replay.trial().trial().cell();
            FigureSet figures = forecast.analysis().evaluation().figures().get(cell);
            Forecast expected = figures.forecast().orElseThrow();
            yearly.put(cell, replay.totalDowntime() * 365.25 / recording.days
                    + KILLS_A_YEAR * figures.writeDowntime(TrialKind.KILL).mean());
            System.out.printf(
                    "%s, %s: %.1f elections expected, %d replayed; %.0f s a year expected, %.0f s by replay%n",
                    recording.name, cell.label(), expected.elections(recording.days * Forecast.DAY).value(),
                    replay.elections(), expected.downtime().value() / 1e9, yearly.get(cell) / 1e9);
        }
        assertThat(yearly).hasSize(2);
        return Collections.min(yearly.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    private Finished run(Recording recording, String... more) throws IOException {
        Map<String, String> properties = new HashMap<>(Map.of("systems", "openbao", "timeouts", "1000-2000,default",
                "regions", topology(recording).toString(), "client.rate", "2", "concurrency", "2"));
        for (int at = 0; at < more.length; at += 2) {
            properties.put(more[at], more[at + 1]);
        }
        return new Experiment(new RunProperties(properties).run(++seed), System.out).run(FOLDER);
    }

    private static Path topology(Recording recording) throws IOException {
        Path directory = Files.createDirectories(FOLDER.resolve(recording.name));
        for (String site : SITES.nodes()) {
            Files.writeString(directory.resolve(site + ".rec"), file(site, recording));
        }
        return Files.writeString(directory.resolve("sites.yaml"), """
                title: Virginia, Ireland and Tokyo
                nodes: %s
                recordings: %s
                failures: {leaderKill: %d, source: assumed}
                """.formatted(SITES.nodes(), SITES.nodes().stream().map(site -> site + ".rec").toList(), KILLS_A_YEAR));
    }

    private static String file(String site, Recording recording) {
        long length = recording.days * DAY;
        StringBuilder text = new StringBuilder("longhaul-recording 1 %s\nhost %d %d\n".formatted(site, START, length));
        for (String peer : SITES.nodes().stream().filter(other -> !other.equals(site)).toList()) {
            text.append("link %d %d %s %d\n".formatted(START, length, peer,
                    2 * SITES.oneWay().get(new RegionPair(site, peer)) / MILLI));
            long at = START;
            for (int silence : recording.silences) {
                for (String silent : SITES.nodes()) {
                    at += DAY / 2;
                    if (silent.equals(site) || silent.equals(peer)) {
                        text.append("silence %d %d %d %s\n".formatted(at, silence, silence, peer));
                    }
                }
            }
        }
        return text.toString();
    }
}

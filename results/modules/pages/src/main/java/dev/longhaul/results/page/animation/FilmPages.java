package dev.longhaul.results.page.animation;

import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.FileFailure;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;

/** Makes pages that play a trial. */
public final class FilmPages {
    /** Where in a run directory such pages are. */
    private static final String FOLDER = "watch/";

    private FilmPages() {
    }

    /** The file of a trial's page, as seen from the run directory. */
    public static String file(String trial) {
        return FOLDER + trial.replaceAll("[^A-Za-z0-9._-]", "_") + ".html";
    }

    /**
     * The page of a trial.
     *
     * @throws NothingToWatch if the run has no trial of that name
     */
    public static String page(Run run, String trial) {
        TrialRecord found = run.trials().stream().filter(t -> t.trial().equals(trial)).findFirst()
                .orElseThrow(() -> new NothingToWatch(missing(run, trial)));
        Film film = Film.of(run, found);
        return WatchPage.of(film, title(film.scene()), "");
    }

    /**
     * Writes the page of a trial into the run's directory.
     *
     * @throws NothingToWatch if the run has no trial of that name
     */
    public static Path write(Run run, String trial) throws IOException {
        Path file = run.directory().resolve(file(trial));
        String page = page(run, trial);
        try {
            Files.createDirectories(file.getParent());
            return Files.writeString(file, page);
        } catch (IOException full) {
            throw FileFailure.at(file, full);
        }
    }

    /**
     * The trial to begin with: the first that lost its leader, else the first.
     *
     * @throws NothingToWatch if the run has none
     */
    public static String first(Run run) {
        return run.trials().stream().min(Comparator.comparing(t -> !t.kind().takesTheLeader()))
                .map(TrialRecord::trial).orElseThrow(() -> new NothingToWatch(missing(run, "")));
    }

    private static String missing(Run run, String trial) {
        if (run.trials().isEmpty()) {
            return run.directory() + " has no finished trial to animate.";
        }
        return run.directory() + " has no trial " + trial + ". Choose a trial from " + run.trials().get(0).trial()
                + " to "
                + run.trials().get(run.trials().size() - 1).trial() + ".";
    }

    private static String title(Scene scene) {
        String where = " in " + scene.trial.cell().world();
        if (scene.trial.outcome() == TrialRecord.Outcome.FAILED_TO_START) {
            return "The cluster fails to start" + where;
        }
        String who = scene.traits.contains(SystemTrait.SERVICE_FAULTS)
                ? scene.fault().map(FaultRecord::nodes).filter(nodes -> nodes.size() == 1)
                        .map(nodes -> "Service " + scene.names.all(nodes)).orElse("A region")
                : scene.leaderless ? "A node" : "The leader";
        return switch (scene.trial.kind()) {
            case COLD_START -> "A cluster starts" + where;
            case KILL -> who + " is killed" + where;
            case CUT_OFF, REFUSE -> who + " is partitioned" + where;
            case DEAF -> who + " stops receiving messages" + where;
            case MUTE -> who + " stops sending messages" + where;
            case PAUSE -> who + " is paused" + where;
            case POWER_CUT -> who + " loses power" + where;
            case REGION_LOSS -> "A region is lost" + where;
            case BRIDGE -> "The link between the leader and one follower fails" + where;
            case QUIET -> "Steady state" + where;
            case WRITES -> "Write latency, step by step," + where;
            case SCHEDULE -> "A fault schedule" + where + scene.fault().map(FaultRecord::kind)
                    .map(kind -> ", starting with " + kind.replace('_', ' ').toLowerCase(Locale.ROOT)).orElse("");
            case WITHDRAWAL -> "A token is revoked or a secret is rotated" + where;
            default -> "A " + scene.trial.kind().label() + " trial" + where;
        };
    }
}

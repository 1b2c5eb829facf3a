package dev.longhaul.results.page.animation;

import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.store.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Four short films for somebody who has never seen a consensus algorithm, chosen from the trials of one run. Of a run that has nodes without a leader as
 * well there is another one: {@link SideBySide}.
 */
public enum Stories {
    /** Nodes start, and one of them becomes the leader. */
    ELECTION("Three nodes elect a leader",
            "A cluster keeps several replicas of the same data. One node, the leader, puts all writes in order, so "
                    + "that the replicas agree. The nodes elect the leader by majority vote."),
    /** The leader is killed. */
    FAILOVER("Failover: the leader fails and another node takes over",
            "Every write goes through the leader. When the leader fails, clients cannot write until the remaining "
                    + "nodes have elected a new leader."),
    /** The leader is cut off and does not know that it was replaced. */
    TWO_LEADERS("A network partition leaves a stale leader",
            "A partitioned leader cannot know that the other nodes have replaced it. The data stays safe because "
                    + "every write needs a quorum (a majority of the nodes), and only one side of a partition can "
                    + "have a quorum."),
    /** Where the time of a write goes. */
    DISTANCE("Why a write from %s takes %s",
            "A write makes two round trips: one from the client to the leader, and one from the leader to a quorum "
                    + "(a majority of the nodes). Write latency grows with both distances.");

    private final String title;
    private final String lesson;

    Stories(String title, String lesson) {
        this.title = title;
        this.lesson = lesson;
    }

    /**
     * Writes a page for each, and beside it a picture of its key moments.
     *
     * @throws NothingToWatch if the run has no trial for one of them
     */
    public static List<Path> write(Run run, Path folder) throws IOException {
        if (SideBySide.isOf(run)) {
            SideBySide both = SideBySide.of(run);
            write(folder.resolve(SideBySide.FILE + ".svg"), both.picture());
            return List.of(write(folder.resolve(SideBySide.FILE + ".html"), both.page()));
        }
        List<Path> pages = new ArrayList<>();
        for (Stories story : values()) {
            Film film = story.film(run);
            pages.add(write(folder.resolve(story.file() + ".html"),
                    WatchPage.of(film, story.title(film), story.lesson + story.unprotected(film.scene()))));
            write(folder.resolve(story.file() + ".svg"), Strip.picture(film, story.title(film)));
        }
        return pages;
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        return GeneratedFile.write(file, text);
    }

    /** The name of its page and of its picture, without what files end in. */
    private String file() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private Film film(Run run) {
        return run.trials().stream().filter(TrialRecord::valid).filter(suits()).map(t -> Film.of(run, t))
                .filter(this::tells).min(Comparator.comparingDouble(Stories::seconds))
                .orElseThrow(() -> new NothingToWatch(run.directory() + " has no suitable trial for the animation \""
                        + name().toLowerCase(Locale.ROOT).replace('_', ' ')
                        + "\". See results/example/README.md for a run that has one."));
    }

    private Predicate<TrialRecord> suits() {
        return trial -> trial.cell().own() && switch (this) {
            case ELECTION -> trial.kind() == TrialKind.COLD_START;
            case FAILOVER -> trial.kind() == TrialKind.KILL;
            case TWO_LEADERS -> trial.kind() == TrialKind.CUT_OFF;
            case DISTANCE -> trial.kind() == TrialKind.WRITES;
        };
    }

    private boolean tells(Film film) {
        return switch (this) {
            case ELECTION, FAILOVER -> true;
            case TWO_LEADERS -> film.moments().stream().anyMatch(m -> film.scene().leaders(m.t()).size() > 1);
            case DISTANCE -> pair(film).isPresent();
        };
    }

    private static Optional<WriteWords.Pair> pair(Film film) {
        return new WriteWords(film.scene()).pair();
    }

    /** Longhaul's nodes usually have what ends the time with two leaders. */
    private String unprotected(Scene scene) {
        return this == TWO_LEADERS && !scene.protects("checkquorum")
                ? " CheckQuorum, which makes a partitioned leader step down, is disabled in this trial."
                : "";
    }

    private String title(Film film) {
        return this == DISTANCE
                ? pair(film).map(p -> title.formatted(Names.place(p.far().client()),
                        TimeWords.text(p.far().end() - p.far().sent()))).orElseThrow()
                : title;
    }

    /** How long it takes to watch. */
    static double seconds(Film film) {
        return film.moments().stream().mapToDouble(WatchPage::seconds).sum();
    }
}

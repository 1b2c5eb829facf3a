package dev.longhaul.results.play;

import dev.longhaul.results.record.FileFailure;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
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
    ELECTION("Three nodes choose a leader",
            "A cluster keeps several copies of the same data. One node, the leader, says in which order writes are done, so "
                    + "that all copies agree. Nobody appoints it: the nodes vote."),
    /** The leader is killed. */
    FAILOVER("The leader dies, and another takes over",
            "The leader says in which order writes are done, so that all copies of the data agree. While nobody leads, nobody "
                    + "can write: users wait until there is a new leader."),
    /** The leader is cut off and does not know that it was replaced. */
    TWO_LEADERS("A cut, and two leaders",
            "A leader that is cut off cannot know that the others have chosen a new one. What protects the data is "
                    + "the majority: only one side of a cut can have it."),
    /** Where the time of a write goes. */
    DISTANCE("Why a write from %s takes %s",
            "A write makes two round trips: to the leader, and from there to other nodes until a majority has it. The farther "
                    + "apart they are, the longer it takes.");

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
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            return Files.writeString(file, text);
        } catch (IOException full) {
            throw FileFailure.at(file, full);
        }
    }

    /** The name of its page and of its picture, without what files end in. */
    private String file() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private Film film(Run run) {
        return run.trials().stream().filter(TrialRecord::valid).filter(suits()).map(t -> Film.of(run, t))
                .filter(this::tells).min(Comparator.comparingDouble(Stories::seconds))
                .orElseThrow(() -> new NothingToWatch(run.directory() + " has no trial for the story \""
                        + name().toLowerCase(Locale.ROOT).replace('_', ' ')
                        + "\": results/example/README.md says how to make such a run"));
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
                ? " Longhaul’s nodes have a rule by which the old leader soon gives up, CheckQuorum. It is off here."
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

package dev.longhaul.results.page.text;

import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.Shard;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The commands that continue a run or add trials to it, ready for a POSIX shell. */
public final class ResumeCommand {
    /** Chaos mode, scenarios and JUnit tests refuse {@code -Dadd}. */
    private static final Pattern TAKES_ADD = Pattern.compile("(?s)(?:(?! -D).)* (?:run|-Pcross-region|(?:-P)?decision)"
            + "(?: -D.*)?");
    private static final Pattern SEED_OR_ADD = properties("seed|add");
    /** A fixed number of trials could leave a retest fewer than "fixed" needs. */
    private static final Pattern BASELINE_OR_TRIALS = properties("baseline|trials");

    private ResumeCommand() {
    }

    /** Other quoted values are matched too, so that they stay whole. Older releases did not quote spaces. */
    private static Pattern properties(String names) {
        return Pattern.compile("(\\\\'|'[^']*')| -D(?:" + names + ")=(?:(?:'[^']*'|\\\\')+|.*?)(?= -D|$)");
    }

    /** Returns the command that runs the trials that a stopped run lacks; empty if it lacks none, or cannot go on. */
    public static Optional<String> ofStopped(Run run) {
        return ofStopped(run.header(), local(run.directory()));
    }

    /** The same for a page, which may be shared, and therefore shows no path of this host. */
    public static Optional<String> ofStoppedForPage(Run run) {
        return ofStopped(run.header(), shared(run));
    }

    /** Returns the command that adds to the run in a directory, whether or not it lacks planned trials. */
    public static String adding(RunHeader run, Path directory) {
        return adding(run.command(), local(directory));
    }

    /** The same for a page, with the command of any run behind it. */
    public static String addingForPage(Run run, String command) {
        return adding(command, shared(run));
    }

    /** Returns the command that retests a run after a change; empty if its kind of run takes no baseline. */
    public static Optional<String> retesting(Run run) {
        return retesting(run.header(), local(run.directory()));
    }

    /** The same for a page. */
    public static Optional<String> retestingForPage(Run run) {
        return retesting(run.header(), shared(run));
    }

    /** Only a study keeps a changed candidate's trials apart from its earlier ones, and so can keep the others. */
    private static Optional<String> retesting(RunHeader run, String directory) {
        if (!TAKES_ADD.matcher(run.command()).matches()) {
            return Optional.empty();
        }
        String command = BASELINE_OR_TRIALS.matcher(run.command()).replaceAll("$1");
        String again = run.settings().containsKey("study") ? adding(command, directory) : afresh(command);
        return Optional.of(again + " -Dbaseline=" + quoted(directory));
    }

    /** Returns a stored command without its {@code -Dadd}, and without the seed, which would repeat its trials. */
    public static String afresh(String command) {
        return SEED_OR_ADD.matcher(CommandText.shown(Shard.removeFrom(command))).replaceAll("$1");
    }

    private static String adding(String command, String directory) {
        return afresh(command) + " -Dadd=" + quoted(directory);
    }

    private static String quoted(String directory) {
        boolean plain = directory.matches("[\\w./:,=+-]*");
        return plain ? directory : "'" + directory.replace("'", "'\\''") + "'";
    }

    private static Optional<String> ofStopped(RunHeader run, String directory) {
        if (Shard.of(run).isPresent()) {
            return Optional.empty();
        }
        for (PlannedCell planned : run.cells().reversed()) {
            List<Origin> runs = Origin.measuring(run, List.of(planned.cell().system()));
            boolean merged = runs.stream().anyMatch(one -> !one.run().prefix().isEmpty());
            if (merged || runs.isEmpty() || !planned.cell().earlierSettings().isEmpty()) {
                continue;
            }
            RunHeader.EarlierRun latest = runs.getLast().run();
            // A run that did not finish may not have recorded what it skipped.
            boolean unfinished = latest.id().equals(run.id()) && UnfinishedRun.status(run).isPresent();
            boolean skipped = planned.leftOut().stream().anyMatch(ResumeCommand::isMissing);
            if ((unfinished || skipped) && TAKES_ADD.matcher(latest.command()).matches()) {
                return Optional.of(adding(latest.command(), directory));
            }
        }
        return Optional.empty();
    }

    private static boolean isMissing(LeftOut skipped) {
        return switch (skipped.cause()) {
            case NO_TIME, ABORTED, HOST_BUSY -> true;
            case RULED_OUT, OTHER -> false;
        };
    }

    private static String local(Path directory) {
        return directory.toAbsolutePath().normalize().toString();
    }

    private static String shared(Run run) {
        String usual = "results/runs/" + run.header().id();
        return run.directory().toAbsolutePath().normalize().endsWith(usual) ? usual : "PATH/TO/" + run.header().id();
    }
}

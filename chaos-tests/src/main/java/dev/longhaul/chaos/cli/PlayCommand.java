package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.experiment.Optimiser;
import dev.longhaul.results.play.FilmPages;
import dev.longhaul.results.play.Stories;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul play DIR TRIAL}: a page that plays a trial. */
@Command(name = "play", description = "Writes a page that plays a trial and says what happens in it.", mixinStandardHelpOptions = true)
final class PlayCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "DIR", description = "A directory under results/runs.")
    private Path directory;

    @Parameters(index = "1", arity = "0..1", paramLabel = "TRIAL", description = "A trial of it, for example t3. Without one: the first that lost its leader, else the first.")
    private Optional<String> trial = Optional.empty();

    @Option(names = "--stories", paramLabel = "FOLDER", description = "Writes four short stories there instead: an election, a failover, two leaders, and why a write from far away takes so long. The run needs a trial for each. Of a run with longhaul and longhaul-paxos: a write with a leader and without one.")
    private Optional<Path> stories = Optional.empty();

    @Override
    public Integer call() throws Exception {
        stories.ifPresentOrElse(folder -> Writable.directory("--stories", folder), () -> Writable.input(directory));
        Optimiser.leaveOut();
        Run run = RunReader.read(directory);
        List<Path> pages = stories.isPresent()
                ? Stories.write(run, stories.get())
                : List.of(FilmPages.write(run, trial.orElseGet(() -> FilmPages.first(run))));
        pages.forEach(page -> System.out.println("watch: " + page.toAbsolutePath().normalize()));
        return 0;
    }
}

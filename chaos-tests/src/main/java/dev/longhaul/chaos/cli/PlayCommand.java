package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.runner.host.Optimiser;
import dev.longhaul.results.page.animation.FilmPages;
import dev.longhaul.results.page.animation.Stories;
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
@Command(name = "play", mixinStandardHelpOptions = true, description = {
        "Writes an HTML animation of one trial."}, footer = {
                "  longhaul play results/runs/RUN t3",
                "  longhaul play results/runs/RUN --animations my-animations"})
final class PlayCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "DIR", description = "A run directory.")
    private Path directory;

    @Parameters(index = "1", arity = "0..1", paramLabel = "TRIAL", description = "A trial of that run, such as t3. Default: the first"
            + " leader failure, or else the first trial")
    private Optional<String> trial = Optional.empty();

    @Option(names = {"--animations",
            "--stories"}, paramLabel = "FOLDER", description = "Writes four short animations to FOLDER instead: an election, a failover, a stale leader"
                    + " and a cross-region write. The run needs a trial of each kind. For a run of longhaul"
                    + " and longhaul-paxos, the animations compare a write with and without a leader.")
    private Optional<Path> stories = Optional.empty();

    @Override
    public Integer call() throws Exception {
        stories.ifPresentOrElse(folder -> Writable.directory("--animations", folder), () -> Writable.input(directory));
        Optimiser.leaveOut();
        Run run = RunReader.read(directory);
        List<Path> pages = stories.isPresent()
                ? Stories.write(run, stories.get())
                : List.of(FilmPages.write(run, trial.orElseGet(() -> FilmPages.first(run))));
        pages.forEach(page -> System.out.println("watch: " + page.toAbsolutePath().normalize()));
        return 0;
    }
}

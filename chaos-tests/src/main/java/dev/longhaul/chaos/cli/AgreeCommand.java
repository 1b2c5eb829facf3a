package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Setting;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Suite;
import dev.longhaul.chaos.runner.Agreement;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.chaos.runner.console.Display;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.ComparisonReport;
import dev.longhaul.results.page.study.Comparison;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.WordList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code longhaul agree}: the same trials on several backends, each compared with each. What is simulated runs anew for each of the others, over the
 * links and on the disks that it measured and by its seed, which has the links drift as they did there; ten lost leaders for each of theirs.
 */
@Command(name = "agree", mixinStandardHelpOptions = true, description = {
        "Checks that simulation, processes and containers give the same results.",
        "Exit codes: 0 the results agree, 2 too few trials, 3 the results differ."}, footer = {
                "  longhaul agree --regions three-az --timeouts 150-300 --trials 200",
                "  longhaul agree --systems etcd --links packets,longhaul --trials 50"})
final class AgreeCommand implements Callable<Integer>, Flags.TakesProperties {
    private static final String BACKEND = "cluster";
    /** Defaults that every proxy, and a run without one, can serve. */
    private static final Map<String, String> NO_TOLERANCE = Map.of("disturbances", "none");
    private static final Map<String, String> DIRECT = Map.of("regions", "single-zone", "suites", "TimeToLeader",
            "faults", "kill", "twin", "off");
    private static final String TRIALS = "trials";
    /** Lost leaders for each of another backend. */
    private static final int MORE_SIMULATED = 10;

    @Mixin
    private PropertyOptions properties;

    @Option(names = "--backends", paramLabel = "NAME,...", defaultValue = "processes,containers", description = "Backends to compare: two or more of simulated, processes and"
            + " containers. The simulation runs once per real backend, with the"
            + " latencies measured there. Default: ${DEFAULT-VALUE}")
    private List<String> backends = List.of();

    @Option(names = "--links", paramLabel = "NAME,...", description = "Compares links instead of backends: two or more of none, packets, longhaul"
            + " and toxiproxy. Shows whether the links affect failover. Also: --proxy")
    private List<String> links = List.of();

    @Option(names = "--done", paramLabel = "DIR,...", description = "Finished runs of the same trials to reuse. Their backends do not run again.")
    private List<String> done = List.of();

    @Option(names = "--runs", paramLabel = "DIR", defaultValue = "results/runs", description = "Parent of the new run directories. Default: ${DEFAULT-VALUE}")
    private Path runs = Path.of("results/runs");

    @Override
    public List<Setting<?>> properties() {
        List<Setting<?>> others = List.of(Settings.CLUSTER, Settings.LINKS, Settings.FOR, Settings.INSTALLATION);
        return Settings.all().stream().filter(setting -> !others.contains(setting)).toList();
    }

    @Override
    public Integer call() throws Exception {
        if (properties.given.containsKey(BACKEND)) {
            throw new BadChoice(BACKEND, properties.given.get(BACKEND),
                    "'longhaul agree' runs several backends. List them with --backends.");
        }
        properties.parsed().refuseUnknown();
        if (properties.printHelp()) {
            return 0;
        }
        Writable.directory("--runs", runs);
        backends = words(backends);
        links = words(links);
        if (!links.isEmpty()) {
            return betweenLinks();
        }
        Set<String> chosen = new LinkedHashSet<>(backends);
        if (chosen.size() < 2) {
            throw new BadOption("--backends", String.join(",", backends), "list at least two backends to compare.");
        }
        Map<String, Finished> finished = new LinkedHashMap<>();
        for (Path directory : words(done).stream().map(UserPaths::of).toList()) {
            Analysis analysis = Analysis.of(RunReader.read(directory));
            String backend = analysis.run().header().backend();
            if (analysis.run().header().backendDescription().simulated() || !chosen.remove(backend)) {
                throw new BadOption("--done", directory.toString(),
                        "this run used the " + backend
                                + " backend. Pass at most one run for each real backend in --backends "
                                + String.join(",", backends) + ".");
            }
            finished.put(backend, new Finished(directory, directory, analysis, ExitCode.AS_WANTED));
        }
        long seed = System.nanoTime();
        Map<String, Experiment> experiments = new LinkedHashMap<>();
        chosen.forEach(backend -> experiments.put(backend,
                new Experiment(selection(backend, seed), System.out).showing(display())));
        return runAndCompare(experiments, finished, "");
    }

    /**
     * Runs the experiments, and compares every two runs. The simulation is compared with each real run instead.
     *
     * @param finished the runs that exist already, by name
     * @param what the word before the two names in the heading of a comparison, or nothing
     */
    private int runAndCompare(Map<String, Experiment> experiments, Map<String, Finished> finished, String what)
            throws Exception {
        // a wrong word and a backend that is not to be had are told before anything runs
        experiments.values().forEach(Experiment::rehearse);
        boolean simulated = experiments.remove(Backend.SIMULATED) != null;
        for (Map.Entry<String, Experiment> experiment : experiments.entrySet()) {
            Finished run = experiment.getValue().run(runs);
            if (failed(run)) {
                return run.exit().code();
            }
            finished.put(experiment.getKey(), run);
        }
        ExitCode worst = ExitCode.AS_WANTED;
        List<String> names = List.copyOf(finished.keySet());
        for (String second : names) {
            Finished run = finished.get(second);
            for (String first : names.subList(0, names.indexOf(second))) {
                worst = worse(worst, compare(finished.get(first), run, what + first + " and " + second));
            }
            if (simulated) {
                RunConfig same = selection(Backend.SIMULATED, run.analysis().run().header().seed());
                Finished beside = Experiment.simulatedBeside(same, System.out, run).showing(display()).run(runs);
                if (failed(beside)) {
                    return beside.exit().code();
                }
                worst = worse(worst, compare(beside, run, "simulated and " + second));
            }
        }
        return worst.code();
    }

    private Display display() {
        return Printable.display(properties.parsed().verbose());
    }

    private static List<String> words(List<String> lists) {
        return lists.stream().flatMap(list -> WordList.list(list).stream()).filter(word -> !word.isEmpty()).toList();
    }

    private RunConfig selection(String backend, long seed) {
        RunConfig selection = properties.run(NO_TOLERANCE, Map.of(BACKEND, backend), seed);
        boolean quiet = selection.suites().equals(Set.of(Suite.ELECTION_FREQUENCY));
        if (backend.equals(Backend.SIMULATED) && selection.trials().isPresent() && !quiet) {
            // they take next to no time, and chance among them would count against the others
            int more = Math.min(Settings.MAX_TRIALS, MORE_SIMULATED * selection.trials().getAsInt());
            return properties.run(NO_TOLERANCE, Map.of(BACKEND, backend, TRIALS, Integer.toString(more)), seed);
        }
        return selection;
    }

    private static boolean failed(Finished finished) {
        return finished.exit() == ExitCode.HARNESS_FAILED || finished.exit() == ExitCode.UNSAFE;
    }

    private static ExitCode worse(ExitCode worst, ExitCode exit) {
        return worst == ExitCode.OBJECTIVE_MISSED || exit == ExitCode.AS_WANTED ? worst : exit;
    }

    /** The same trials in containers, one link server after the other. */
    private int betweenLinks() throws Exception {
        Set<String> chosen = new LinkedHashSet<>(links);
        if (chosen.size() < 2 || !done.isEmpty()) {
            throw new BadOption("--links", String.join(",", links),
                    done.isEmpty()
                            ? "list at least two kinds of links to compare."
                            : "a comparison of links cannot reuse runs. Remove --done.");
        }
        long seed = System.nanoTime();
        Map<String, Experiment> experiments = new LinkedHashMap<>();
        for (String name : chosen) {
            RunConfig config = properties.run(DIRECT, Map.of(BACKEND, Backend.CONTAINERS, "links", name), seed);
            experiments.put(name, new Experiment(config, System.out).showing(display()));
        }
        return runAndCompare(experiments, new LinkedHashMap<>(), "links ");
    }

    private static ExitCode compare(Finished first, Finished second, String both) throws IOException {
        Comparison comparison = Comparison.of(first.analysis(), second.analysis());
        Path page = ComparisonReport.write(comparison,
                second.directory().resolve("comparison-" + first.directory().getFileName() + ".html"));
        System.out.println(both + ":");
        System.out.println(Agreement.told(comparison));
        System.out.println("comparison: " + page.toAbsolutePath().normalize());
        return Agreement.exit(comparison);
    }
}

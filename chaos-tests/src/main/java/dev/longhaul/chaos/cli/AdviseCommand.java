package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Setting;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Study;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.draft.ComposeFiles;
import dev.longhaul.chaos.product.draft.ProjectSettings;
import dev.longhaul.chaos.runner.console.TopologyText;
import dev.longhaul.chaos.runner.host.OutputDirectory;
import dev.longhaul.chaos.tool.advice.AdviceReport;
import dev.longhaul.chaos.tool.advice.AdviceRequest;
import dev.longhaul.chaos.tool.advice.CurrentSettings;
import dev.longhaul.chaos.tool.diagnosis.ProductLogs;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.document.AtomicFile;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.Warnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul advise}: which failures a topology survives, what to change, and which timeouts to set. */
@Command(name = "advise", mixinStandardHelpOptions = true, description = {
        "Shows which site and link losses a topology survives, and recommends a layout and timeouts.",
        "With the logs of etcd, OpenBao, Vault, Consul or Patroni, it shows why the cluster lost its leader.",
        "The command starts no container, and takes some seconds for each topology.",
        "It prints one screen, and writes the details to advice.html and advice.json."}, footer = {
                "  longhaul advise --regions us-eu-ap",
                "  longhaul advise --regions my-topology.yaml",
                "  longhaul advise vault.hcl --regions us-eu-ap",
                "  longhaul advise etcd-0.log etcd-1.log etcd-2.log.gz",
                "  longhaul advise --timeouts election-timeout=2500 --regions us-eu-ap",
                "  longhaul advise --sites aws:eu-central-1,gcp:europe-west4,azure:northeurope"})
final class AdviseCommand implements Callable<Integer>, Flags.TakesProperties {
    private static final Setting<Long> SEED = Setting.of("Simulation", "seed", "N", Settings.SEED.parser())
            .byDefault("1").help("Seed for every random choice.");
    private static final Setting<Boolean> AGGRESSIVE = Setting.flag("Simulation", "aggressive")
            .help("Recommends the fastest passing timeouts without evidence from your sites, even below yours, the "
                    + "default and the 10 RTTs of etcd's tuning guide.");
    private static final Setting<List<String>> TIMEOUTS = Setting
            .of(Settings.TIMEOUTS.group(), "timeouts", "SETTING", Settings.TIMEOUTS.parser())
            .help("The timeouts that your cluster has now, such as `performance_multiplier=2` or "
                    + "`heartbeat-interval=500+election-timeout=5000`. They replace the values in FILE.");
    private static final String RUNS = "results/advice";
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss")
            .withZone(ZoneOffset.UTC);

    @Parameters(paramLabel = "FILE", arity = "0..*", description = "A product's configuration file, such as vault.hcl,"
            + " etcd.conf.yml or patroni.yml, or the files of a Compose project. Its timing settings are checked. Or"
            + " the logs of all nodes, with at most one such configuration.")
    private List<Path> files = List.of();

    @Mixin
    private PropertyOptions properties;

    @Option(names = "--runs", paramLabel = "DIR", description = "Parent of the new result directory. Default: " + RUNS)
    private Optional<Path> runs = Optional.empty();

    @Override
    public List<Setting<?>> properties() {
        return List.of(Settings.REGIONS, Settings.SITES, TIMEOUTS, SEED, AGGRESSIVE);
    }

    @Override
    public Integer call() throws IOException {
        refuseOthers("advise", properties.given, " Use 'longhaul run' for other properties.");
        if (properties.printHelp()) {
            return 0;
        }
        boolean aggressive = AGGRESSIVE.read(properties.given);
        List<String> timeouts = properties.given.containsKey(TIMEOUTS.name())
                ? TIMEOUTS.read(properties.given)
                : List.of();
        // The configuration below would apply them to the built-in node.
        properties.given.remove(TIMEOUTS.name());
        RunConfig config = properties.run(Map.of(), Map.of("cluster", Backend.SIMULATED), SEED.read(properties.given));
        runs.ifPresent(directory -> Writable.directory("--runs", directory));
        Map<Boolean, List<Path>> logs = files.stream().collect(Collectors.partitioningBy(ProductLogs::isLog));
        Optional<ConfigurationFile> file = configuration(logs.get(false));
        AdviceRequest request = new AdviceRequest(CurrentSettings.of(file, timeouts), topologies(config, file),
                topologyOptions(), config.seed(), aggressive, Warnings.all(), TopologyText::lines);
        AdviceReport report = logs.get(true).isEmpty()
                ? AdviceReport.of(request)
                : AdviceReport.of(request, ProductLogs.read(logs.get(true)));
        report.console().forEach(System.out::println);
        System.out.println(write(report.page(), report.files(), runs.orElse(Path.of(RUNS))));
        return 0;
    }

    /** In a study, the candidates that have the file say where its processes run. */
    private List<World> topologies(RunConfig config, Optional<ConfigurationFile> file) throws IOException {
        String regions = RunProperties.withReleasedNames(properties.given).getOrDefault(Settings.REGIONS.name(), "");
        if (file.isEmpty() || !UserPaths.isPath(regions) || !Study.is(UserPaths.find(regions))) {
            return config.worlds();
        }
        List<World> layouts = Study.layouts(UserPaths.find(regions), file.get().file());
        return layouts.isEmpty() ? config.worlds() : layouts;
    }

    private static Optional<ConfigurationFile> configuration(List<Path> files) {
        if (isProject(files)) {
            return Optional.of(project(files));
        }
        if (files.size() > 1) {
            // A file that is no configuration at all has a better error.
            files.stream().filter(file -> !ConfigurationFile.isCompose(file)).forEach(ConfigurationFile::read);
            throw new BadFile(files.get(0) + " and " + files.get(1) + " are both configuration files. Pass one, or"
                    + " concatenate them.");
        }
        return files.stream().findFirst().map(ConfigurationFile::readTimed);
    }

    /** An override need not have services, so only one of the files has to look like a Compose file. */
    private static boolean isProject(List<Path> files) {
        if (files.stream().noneMatch(ConfigurationFile::isCompose)) {
            return false;
        }
        return files.stream().allMatch(file -> ConfigurationFile.find(file).isEmpty());
    }

    private static ConfigurationFile project(List<Path> named) {
        try {
            List<Path> files = ComposeFiles.meant(named, System.getenv());
            return ProjectSettings.read(files,
                    ComposeProject.load(new ComposeProject.Source(files, Map.of(), List.of())));
        } catch (EngineException rejected) {
            throw new BadFile(rejected.getMessage() + ". Or pass the product's own configuration file, or --timeouts.");
        }
    }

    private String topologyOptions() {
        Map<String, String> given = RunProperties.withReleasedNames(properties.given);
        return Stream.of(Settings.REGIONS.name(), Settings.SITES.name()).filter(given::containsKey)
                .map(name -> " --" + name + " " + ConfigurationFile.word(given.get(name)))
                .collect(Collectors.joining());
    }

    /**
     * Writes the page and the other files into a new directory, and returns a line that says where. The console has the
     * answer without them, so a read-only working directory is no error.
     */
    static String write(Document page, Map<String, String> files, Path parent) throws IOException {
        Optional<String> problem = OutputDirectory.problem(parent);
        if (problem.isPresent()) {
            return "No page was written: " + problem.get() + ". Choose another directory with --runs DIR.";
        }
        String name = NAME.format(Instant.now());
        Path directory = parent.resolve(name);
        for (int number = 2; Files.exists(directory); number++) {
            directory = parent.resolve(name + "-" + number);
        }
        for (Picture picture : page.pictures()) {
            AtomicFile.write(directory.resolve(Document.file(picture)), picture.file());
        }
        for (Map.Entry<String, String> other : files.entrySet()) {
            AtomicFile.write(directory.resolve(other.getKey()), other.getValue());
        }
        Path file = directory.resolve("advice.html");
        AtomicFile.write(file, page.html());
        return "page: " + file.toAbsolutePath().normalize();
    }
}

package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.container.compose.ComposeService;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Setting;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Study;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.draft.ChartDraft;
import dev.longhaul.chaos.product.draft.ComposeFiles;
import dev.longhaul.chaos.product.draft.Draft;
import dev.longhaul.regions.World;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.UserPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul init}: drafts the file that stretches a Compose project. */
@Command(name = "init", mixinStandardHelpOptions = true, description = {
        "Writes a study file (--study), or the file that describes a Compose project or chart.",
        "That file, longhaul.yaml, assigns the services of a Docker Compose project to regions.",
        "With --chart or --manifests, it does the same for a release on Kubernetes.",
        "The command places the services, and fills in the requests for products that it knows. It starts no"
                + " container."}, footer = {
                        "  longhaul init --study",
                        "  longhaul init",
                        "  longhaul init compose.yaml compose.ha.yaml --regions three-az",
                        "  longhaul init --profile cluster --output vault.yaml",
                        "  longhaul init --chart ./openbao --values ha.yaml"})
final class InitCommand implements Callable<Integer>, Flags.TakesProperties {
    private static final String DEFAULT_TOPOLOGY = "us-eu-ap";
    private static final String OUTPUT = "--output";
    private static final String DIRECTORY = "--project-directory";
    private static final Setting<List<World>> TOPOLOGY = Settings.REGIONS.byDefault(DEFAULT_TOPOLOGY)
            .help("One topology: a name from 'longhaul topologies', or a YAML file.");

    private final Function<ComposeProject.Source, ComposeProject> loader;

    @Parameters(paramLabel = "COMPOSE_FILE", arity = "0..*", description = "Later files override earlier ones."
            + " Default: the files that 'docker compose' would read")
    private List<Path> named = List.of();

    @Option(names = "--profile", paramLabel = "NAME", split = ",", description = "A Compose profile to enable."
            + " Repeat the option for several.")
    private List<String> profiles = List.of();

    @Option(names = DIRECTORY, paramLabel = "DIR", description = "The base of the Compose files' relative paths."
            + " Default: the directory of the first file")
    private Optional<Path> directory = Optional.empty();

    @Option(names = OUTPUT, paramLabel = "FILE", description = "The file to write. Default: " + Draft.FILE
            + " beside the first Compose file")
    private Optional<Path> output = Optional.empty();

    @Option(names = "--service", paramLabel = "NAME", description = "The service to test, or one of its replicas."
            + " For a chart, a StatefulSet or a Deployment. Default: inferred from ports and references")
    private Optional<String> service = Optional.empty();

    @Option(names = "--product", paramLabel = "NAME", description = "The product that the service runs, such as"
            + " openbao, if its image and files do not reveal it.")
    private Optional<String> product = Optional.empty();

    @Option(names = "--study", description = "Writes study.yaml instead: your sites, load, objectives and candidates.")
    private boolean study;

    @Option(names = "--force", description = "Overwrites the file if it exists.")
    private boolean force;

    @Mixin
    private ChartOptions kubernetes;

    @Mixin
    private PropertyOptions properties;

    InitCommand() {
        this(ComposeProject::load);
    }

    InitCommand(Function<ComposeProject.Source, ComposeProject> loader) {
        this.loader = loader;
    }

    @Override
    public List<Setting<?>> properties() {
        return List.of(TOPOLOGY);
    }

    @Override
    public Integer call() throws IOException {
        refuseOthers("init", properties.given, "");
        if (properties.printHelp()) {
            return 0;
        }
        if (study) {
            writeStudy();
            return 0;
        }
        Map<String, String> given = RunProperties.withReleasedNames(properties.given);
        String topology = given.getOrDefault(TOPOLOGY.name(), DEFAULT_TOPOLOGY).strip();
        List<World> worlds = TOPOLOGY.read(given);
        if (worlds.size() != 1) {
            throw new BadChoice(TOPOLOGY.name(), topology, "name one topology. A run can use others with -Dregions.");
        }
        List<String> regions = worlds.get(0).nodes().stream().distinct().toList();
        if (product.isPresent() && !Draft.products().contains(product.get())) {
            throw new BadOption("--product", product.get(),
                    "unknown product. Choose from " + String.join(", ", Draft.products()));
        }
        if (kubernetes.isUsed()) {
            draftRelease(topology, regions);
            return 0;
        }
        named.forEach(ConfigurationFile::refuse);
        List<Path> files = files();
        Path file = output.orElseGet(() -> files.get(0).resolveSibling(Draft.FILE));
        check(files, file);
        ComposeProject project = load(files);
        Draft draft;
        try {
            draft = new Draft(project, written(topology, file), regions, file, chosen(project), product);
        } catch (EngineException tooLarge) {
            throw new BadFile(tooLarge.getMessage());
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, draft.text());
        print(draft.plan(), draft.hazards(), draft.gaps(), file, "");
        return 0;
    }

    private void writeStudy() throws IOException {
        if (!named.isEmpty() || !profiles.isEmpty() || directory.isPresent() || service.isPresent()
                || product.isPresent()
                || kubernetes.isUsed() || !properties.given.isEmpty()) {
            throw new BadFile("--study takes only --output and --force. Edit the file that it writes.");
        }
        Path file = output.orElse(Path.of("study.yaml"));
        check(List.of(), file);
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, Study.example());
        String word = ConfigurationFile.word(file.toString());
        System.out
                .println("Wrote " + file + ". Enter your sites, load and objectives. Then check the plan, and run it:");
        System.out.println("  longhaul run " + word + " --plan");
        System.out.println("  longhaul run " + word);
    }

    private static String written(String topology, Path file) {
        return UserPaths.isPath(topology) ? "./" + Draft.relative(UserPaths.find(topology), file) : topology;
    }

    private void draftRelease(String topology, List<String> regions) throws IOException {
        if (!named.isEmpty() || !profiles.isEmpty() || directory.isPresent()) {
            throw new BadFile("--chart and --manifests cannot be combined with a Compose file or its options.");
        }
        Path file = output.orElse(Path.of(Draft.FILE));
        for (Path target : Stream.concat(Stream.of(file), kubernetes.valuesFile(file).stream()).toList()) {
            for (Path input : kubernetes.inputs()) {
                if (Files.exists(target) && Files.exists(input) && Files.isSameFile(input, target)) {
                    throw new BadOption(OUTPUT, file.toString(),
                            target + " is part of the release. Choose another name.");
                }
            }
            check(List.of(), target);
        }
        try {
            ChartDraft draft = kubernetes.draft(file, service, product);
            String text = draft.text(written(topology, file), regions, file);
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, text);
            print(draft.plan(), draft.hazards(), Draft.gaps(text), file, " -Dprivileged");
        } catch (EngineException rejected) {
            throw new BadFile(rejected.getMessage());
        }
    }

    private List<ComposeService> chosen(ComposeProject project) {
        List<ComposeService> servers = project.services().stream()
                .filter(one -> !project.isAwaited(one) && one.sidecarOf().isEmpty()).toList();
        List<ComposeService> chosen = service.map(project::named).orElse(List.of());
        if (service.isPresent() && chosen.stream().noneMatch(servers::contains)) {
            throw new BadOption("--service", service.get(), "the project has no such server. Choose from " + servers);
        }
        return chosen;
    }

    private List<Path> files() {
        Path start = directory.orElse(Path.of(""));
        if (!Files.isDirectory(start)) {
            throw new BadOption(DIRECTORY, start.toString(), "no such directory");
        }
        try {
            return named.isEmpty()
                    ? ComposeFiles.find(start, System.getenv())
                    : ComposeFiles.meant(named, System.getenv());
        } catch (EngineException rejected) {
            throw new BadFile(rejected.getMessage());
        }
    }

    private void check(List<Path> files, Path file) throws IOException {
        for (Path source : files) {
            if (!Files.isRegularFile(source)) {
                throw new BadFile(source + (Files.isDirectory(source) ? ": is a directory" : ": no such file")
                        + ". Name a Compose file, such as compose.yaml.");
            }
            if (Files.exists(file) && Files.isSameFile(source, file)) {
                throw new BadOption(OUTPUT, file.toString(), "that is a Compose file. Choose another name.");
            }
        }
        if (!file.toString().matches("(?s).*\\.ya?ml")) {
            throw new BadOption(OUTPUT, file.toString(), "use a file name that ends in .yaml");
        }
        if (!force && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new BadFile(file + " already exists. Overwrite it with --force, or choose another file with"
                    + " --output FILE.");
        }
        Writable.file(OUTPUT, file);
    }

    private ComposeProject load(List<Path> files) {
        ComposeProject.Source source = new ComposeProject.Source(files, Map.of(), profiles);
        Path here = Path.of("").toAbsolutePath();
        if (named.isEmpty() && directory.isEmpty() && !source.directory().equals(here)
                && Files.isRegularFile(here.resolve(".env"))) {
            System.out.println("Warning: Longhaul takes variables from the .env in " + source.directory() + ", not"
                    + " from the one here. Export those that the project needs, or list them under 'variables'.");
        }
        try {
            return loader.apply(directory.map(source::in).orElse(source));
        } catch (EngineException rejected) {
            throw new BadFile(rejected.getMessage());
        }
    }

    private static void print(List<String> plan, List<String> hazards, List<String> gaps, Path file, String flags) {
        Path here = Path.of("").toAbsolutePath();
        String path = (file.startsWith(here) ? here.relativize(file) : file).toString();
        String word = ConfigurationFile.word(path);
        System.out.println("Wrote " + path + " with this plan:");
        plan.forEach(System.out::println);
        hazards.forEach(hazard -> System.out.println("Warning: " + hazard));
        gaps.forEach(gap -> System.out.println("TODO in " + gap));
        System.out.println((gaps.isEmpty() ? "Check" : "Resolve each TODO, and check")
                + " the guesses in the file's comments. Then try the file, and run the test:");
        System.out.println("  longhaul systems --try " + word + flags);
        System.out.println("  longhaul run " + word + flags);
    }
}

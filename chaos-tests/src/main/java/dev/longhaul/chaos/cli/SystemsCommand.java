package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.runtime.ContainerSetup;
import dev.longhaul.chaos.cluster.runtime.NodeRuntimes;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Setting;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.input.schedule.ProcedureCheck;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.cluster.RequestSession;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.descriptor.ProcessKind;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.chaos.runner.host.Machine;
import dev.longhaul.chaos.tool.manual.ControlDirectory;
import dev.longhaul.chaos.tool.manual.LiveTry;
import dev.longhaul.chaos.tool.manual.Reply;
import dev.longhaul.chaos.tool.manual.SystemTry;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.yaml.ProfileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul systems}: what can stand in the nodes' place, and whether it can run here. Pulls and starts nothing, unless it is to try one. */
@Command(name = "systems", mixinStandardHelpOptions = true, description = {
        "Lists the supported systems, or validates a YAML file that describes your own system.",
        "Shows whether each system can run on this host. Without --try, it pulls no image and starts no "
                + "container."}, footer = {
                        "  longhaul systems",
                        "  longhaul systems --try my-store.yaml"})
final class SystemsCommand implements Callable<Integer>, Flags.TakesProperties {
    private static final int CANNOT_RUN = 2;

    @Parameters(paramLabel = "SYSTEM", arity = "0..*", description = "Names or descriptor files to check. The exit code is 2 if one"
            + " of them cannot run. Default: all supported systems")
    private List<String> named = List.of();

    @Option(names = "--try", description = "Starts each system in containers, writes, reads and kills the"
            + " leader. Shows each request and response. If 'longhaul up' runs the file, only sends the requests"
            + " to that cluster, which takes seconds.")
    private boolean tries;

    @Option(names = "--fresh", description = "With --try: starts a new cluster even if one is up.")
    private boolean fresh;

    @Mixin
    private PropertyOptions properties;

    private Optional<Engine> engine = Optional.empty();
    private String noEngine = "";
    private ImageNames images;
    /** What a run of any product has to pull or build; found once, because that reads whole jars. */
    private final Map<ImageNames, List<String>> commonSteps = new HashMap<>();

    @Override
    public List<Setting<?>> properties() {
        return List.of(
                Settings.REGIONS.byDefault("single-zone").help(
                        "The topology for --try. A system that spans regions uses three-az unless you set this."),
                Settings.PRIVILEGED, Settings.LINKS.byDefault("packets"), Settings.IMAGE_NODE, Settings.IMAGE_TOXIPROXY,
                Settings.IMAGE_JRE, Settings.IMAGE_LINKS, Settings.IMAGE_PACKETS);
    }

    @Override
    public Integer call() {
        refuseOthers("systems", properties.given, "");
        if (properties.printHelp()) {
            return 0;
        }
        if (fresh && !tries) {
            throw new BadOption("systems", "--fresh", "this option applies only to --try. Add --try.");
        }
        Optional<Reply> live = tries && !fresh && named.size() == 1
                ? LiveTry.ask(ControlDirectory.ofUser(), named.get(0))
                : Optional.empty();
        if (live.isPresent()) {
            System.out.println(live.get().text());
            return live.get().status() == Reply.DONE ? 0 : CANNOT_RUN;
        }
        // etcd stands for any product: the choice of images is the same for all of them.
        images = selection("etcd", "single-zone").images();
        try {
            engine = Optional.of(Engine.find());
        } catch (EngineException missing) {
            noEngine = missing.getMessage();
        }
        if (!named.isEmpty()) {
            return named.stream().filter(name -> !check(name)).count() == 0 ? 0 : CANNOT_RUN;
        }
        if (tries) {
            throw new BadOption("--try", "SYSTEM",
                    "name the system to try, for example: longhaul systems --try my-store.yaml");
        }
        tell(Cell.OWN, "Built-in Raft node, version " + Machine.versions().get("longhaul") + ", Apache-2.0",
                "default election timeout " + SystemChoice.OWN_SHIPPED.label() + " ms; tested with Longhaul",
                "can run here, and in simulation");
        SystemFiles.names().forEach(name -> {
            try {
                tell(name, DescribedSystem.load(name));
            } catch (ProfileException wrong) {
                tell(name, "cannot run: " + wrong.getMessage());
            }
        });
        return 0;
    }

    /** Whether it can run. */
    private boolean check(String name) {
        DescribedSystem system;
        try {
            system = DescribedSystem.load(name);
        } catch (ProfileException wrong) {
            System.out.println(wrong.getCause() instanceof EngineException cause && cause.isMissingProgram()
                    ? name + ": cannot run here: " + cause.getMessage()
                    : "invalid descriptor: " + wrong.getMessage());
            return false;
        }
        tell(system.name(), system);
        return system.descriptor().missing().isEmpty() && (!tries || fits(name, system));
    }

    private RunConfig selection(String system, String world) {
        return properties.run(Map.of("regions", world), Map.of("systems", system, "cluster", Backend.CONTAINERS), 1);
    }

    /** Why the images cannot be had, which says nothing about the descriptor; empty once they are there. */
    private Optional<String> provide(ImageNames names, DescribedSystem system) {
        if (engine.isEmpty()) {
            return Optional.of(noEngine);
        }
        try {
            ContainerSetup setup = ContainerSetup.find(new NodeRuntimes.Options(names, engine::get));
            if (system.descriptor().needsPackets() && setup.whyNoPackets().isPresent()) {
                return setup.whyNoPackets().map(why -> "packet links are unavailable: " + why);
            }
            Optional<String> unbuilt = system.descriptor().packaging().build();
            if (unbuilt.isPresent()) {
                return unbuilt;
            }
            products(system).forEach(kind -> Images.anyOf(engine.get(), kind.images(), cure(kind)));
            return Optional.empty();
        } catch (EngineException missing) {
            return Optional.of(missing.getMessage());
        }
    }

    private boolean fits(String name, DescribedSystem system) {
        // A process that is placed in a second region needs a world that has one.
        boolean placed = products(system).stream().flatMap(kind -> kind.regions().stream())
                .anyMatch(region -> !region.equals("1"));
        RunConfig selection = selection(name, system.descriptor().packaging().defaultTopology()
                .orElse(placed ? "three-az" : "single-zone"));
        Optional<String> missing = provide(selection.images(), system);
        if (missing.isPresent()) {
            System.out.println("    not tested: " + missing.get());
            return false;
        }
        List<String> warnings = new ArrayList<>();
        Optional<String> wrong;
        RequestSession session = RequestSession.showing(line -> System.out.println("    " + line));
        try (session) {
            wrong = new SystemTry(selection, line -> System.out.println("    ok: " + line), warnings::add).run();
        }
        warnings.forEach(warning -> System.out.println("    Warning: " + warning));
        System.out.println("    "
                + wrong.map(what -> "FAILED: " + what)
                        .orElse((warnings.isEmpty()
                                ? "All checks passed. Measure"
                                : "Review the warnings. Then measure")
                                + " the system with: longhaul run "
                                + (system.descriptor().packaging().placesNodes() ? "" : "-Dsystems=")
                                + ConfigurationFile.word(name)));
        return wrong.isEmpty();
    }

    private void tell(String name, DescribedSystem system) {
        SystemDescriptor told = system.descriptor();
        told.packaging().summary().ifPresentOrElse(summary -> tell(name, summary, here(system)),
                () -> tell(name, told.title() + ", version " + told.version() + ", " + told.licence(),
                        told.timing().map(SystemsCommand::timeouts)
                                .orElse("default election timeout not given in the descriptor")
                                + (told.tried() ? "; tested with Longhaul" : "; not yet tested with Longhaul")
                                + told.timing().filter(timing -> timing.timer() != FollowerTimer.RESET)
                                        .map(timing -> "; " + timing.timer().text(timing.usual())).orElse(""),
                        here(system)));
        Stream.concat(told.warnings().stream(), ProcedureCheck.warnings(system).stream())
                .forEach(line -> System.out.println("    Warning: " + line));
        if (told.needsPackets()) {
            System.out.println("    needs packet links: 'longhaul doctor' checks for them");
        }
        if (!told.toFetch().isEmpty()) {
            System.out.println("    needs libraries: a run fetches " + String.join(", ", told.toFetch()));
        }
        told.missing().ifPresent(what -> System.out.println("    missing: " + what));
    }

    private static String timeouts(Timing timing) {
        Timeouts usual = timing.usual();
        return usual.terms().isEmpty()
                ? "default election timeout " + usual.text()
                : "election timeout " + usual.range().text() + " (" + usual.terms() + ")";
    }

    private String here(DescribedSystem system) {
        // A run builds the images of a Compose project's 'build' keys.
        List<ProcessKind> kinds = products(system).stream()
                .filter(kind -> !kind.images().get(0).startsWith(ComposeStack.BUILT_IMAGE)).toList();
        if (products(system).isEmpty()) {
            return "can run here";
        }
        if (engine.isEmpty()) {
            return "cannot run here: " + noEngine;
        }
        List<String> lines = new ArrayList<>();
        List<String> present = new ArrayList<>();
        for (ProcessKind kind : kinds) {
            Images.there(engine.get(), kind.images()).ifPresentOrElse(image -> present.add(image.text()),
                    () -> lines
                            .add("no local image of " + kind.name() + "; if no registry is reachable, " + cure(kind)));
        }
        List<String> steps = steps(images.withRouterOnly(system.needsRouterOnly()), kinds);
        lines.add(0, steps.isEmpty()
                ? "can run here" + (present.isEmpty() ? "" : ", from image ")
                        + String.join(", ", present.stream().distinct().toList())
                : "needs images: a run " + String.join("; ", steps));
        return String.join(System.lineSeparator() + "    ", lines);
    }

    private List<String> steps(ImageNames names, List<ProcessKind> kinds) {
        return Stream.concat(commonSteps.computeIfAbsent(names, first -> Images.steps(engine.get(), names)).stream(),
                kinds.stream().flatMap(kind -> Images.steps(engine.get(), kind.images()).stream())).distinct().toList();
    }

    private static List<ProcessKind> products(DescribedSystem system) {
        return system.descriptor().containers().stream().filter(kind -> !kind.isBuiltIn()).toList();
    }

    private static String cure(ProcessKind kind) {
        return kind.build().map(build -> "build one with chaos-tests/images/build " + build + " in a source checkout")
                .orElse("list a local image under 'images' in the descriptor");
    }

    private static void tell(String name, String... lines) {
        System.out.println(name + ": " + String.join(System.lineSeparator() + "    ", lines));
    }
}

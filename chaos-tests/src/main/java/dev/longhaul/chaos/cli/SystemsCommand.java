package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.engine.Engine;
import dev.longhaul.chaos.engine.EngineException;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.engine.Images;
import dev.longhaul.chaos.experiment.Machine;
import dev.longhaul.chaos.experiment.SystemTry;
import dev.longhaul.chaos.scenario.BadChoice;
import dev.longhaul.chaos.scenario.Properties;
import dev.longhaul.chaos.scenario.Selection;
import dev.longhaul.chaos.scenario.SystemChoice;
import dev.longhaul.chaos.system.DescribedSystem;
import dev.longhaul.chaos.system.ProcessKind;
import dev.longhaul.chaos.system.SystemDescriptor;
import dev.longhaul.chaos.system.SystemFiles;
import dev.longhaul.regions.ProfileException;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul systems}: what can stand in the nodes' place, and whether it can run here. Pulls and starts nothing, unless it is to try one. */
@Command(name = "systems", description = "Lists the systems that -Dsystems takes, and whether they can run here; or checks a descriptor of your own.", mixinStandardHelpOptions = true)
final class SystemsCommand implements Callable<Integer> {
    private static final int CANNOT_RUN = 2;
    private static final List<String> PROPERTIES = List.of("regions", "links", "image.node", "image.jre",
            "image.toxiproxy");

    @Parameters(paramLabel = "SYSTEM", arity = "0..*", description = "Names, or paths of descriptors: these alone are looked at, and the exit status is 2 if one of them cannot run.")
    private List<String> named = List.of();

    @Option(names = "--try", description = "Also starts each in containers, writes, reads, kills its leader, and says line by line what fits: a minute or two.")
    private boolean tries;

    @Option(names = "-D", paramLabel = "NAME=VALUE", mapFallbackValue = "", description = "-Dregions (one world), -Dlinks, -Dimage.node, -Dimage.jre and -Dimage.toxiproxy, as of 'run'.")
    private final Map<String, String> properties = new LinkedHashMap<>();

    private Optional<Engine> engine = Optional.empty();
    private String noEngine = "";
    private ImageNames images;
    /** What a run of any product has to pull or build; found once, because that reads whole jars. */
    private List<String> commonSteps;

    @Override
    public Integer call() {
        properties.keySet().stream().filter(name -> !PROPERTIES.contains(name)).findFirst().ifPresent(name -> {
            throw new BadChoice(name, properties.get(name),
                    "'systems' takes only -D" + String.join(", -D", PROPERTIES));
        });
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
            throw new IllegalArgumentException(
                    "--try needs the name or the path of what is to be tried: longhaul systems --try my-store.yaml");
        }
        tell(Cell.OWN, "Longhaul's own node, on Raft, version " + Machine.versions().get("longhaul") + ", Apache-2.0",
                "timeouts as shipped " + SystemChoice.OWN_SHIPPED.label() + " ms; tried",
                "can run here, in virtual time too");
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
            System.out.println("wrong: " + wrong.getMessage());
            return false;
        }
        tell(system.name(), system);
        return system.descriptor().missing().isEmpty() && (!tries || fits(name, system));
    }

    private Selection selection(String system, String world) {
        Map<String, String> chosen = new LinkedHashMap<>(properties);
        chosen.putIfAbsent("regions", world);
        chosen.putAll(Map.of("systems", system, "cluster", "containers"));
        return new Properties(chosen).selection(1);
    }

    /** Why the images cannot be had, which says nothing about the descriptor; empty once they are there. */
    private Optional<String> provide(ImageNames names, DescribedSystem system) {
        if (engine.isEmpty()) {
            return Optional.of(noEngine);
        }
        try {
            Images.between(engine.get(), names, Images.of(engine.get(), names).toxiproxy());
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
        Selection selection = selection(name, placed ? "three-az" : "single-zone");
        Optional<String> missing = provide(selection.images(), system);
        if (missing.isPresent()) {
            System.out.println("    was not tried: " + missing.get());
            return false;
        }
        Optional<String> wrong = new SystemTry(selection, line -> System.out.println("    fits: " + line)).run();
        System.out.println("    "
                + wrong.map(what -> "does not fit: " + what).orElse("all fits: measure it with -Dsystems=" + name));
        return wrong.isEmpty();
    }

    private void tell(String name, DescribedSystem system) {
        SystemDescriptor told = system.descriptor();
        tell(name, told.title() + ", version " + told.version() + ", " + told.licence(),
                "timeouts as shipped "
                        + system.usual().map(usual -> usual.label() + " ms").orElse("are not in its descriptor")
                        + (told.tried() ? "; tried" : "; not tried")
                        + told.timing().filter(timing -> timing.timer() != FollowerTimer.RESET)
                                .map(timing -> "; " + timing.timer().text(timing.usual())).orElse(""),
                here(system));
        if (!told.toFetch().isEmpty()) {
            System.out.println("    needs libraries: a run fetches " + String.join(", ", told.toFetch()));
        }
        told.missing().ifPresent(what -> System.out.println("    missing: " + what));
    }

    private String here(DescribedSystem system) {
        List<ProcessKind> kinds = products(system);
        if (kinds.isEmpty()) {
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
                            .add("no image of " + kind.name() + " here yet; where no registry has it, " + cure(kind)));
        }
        List<String> steps = steps(kinds);
        lines.add(0, steps.isEmpty()
                ? "can run here, from image " + String.join(", ", present)
                : "needs images: a run " + String.join("; ", steps));
        return String.join(System.lineSeparator() + "    ", lines);
    }

    private List<String> steps(List<ProcessKind> kinds) {
        if (commonSteps == null) {
            commonSteps = Images.steps(engine.get(), images);
        }
        return Stream.concat(commonSteps.stream(),
                kinds.stream().flatMap(kind -> Images.steps(engine.get(), kind.images()).stream())).distinct().toList();
    }

    private static List<ProcessKind> products(DescribedSystem system) {
        return system.descriptor().processes().stream().filter(kind -> !kind.isOwnNode()).toList();
    }

    private static String cure(ProcessKind kind) {
        return kind.build().map(build -> "build one with chaos-tests/images/build " + build)
                .orElse("name one that is there under 'images' of its descriptor");
    }

    private static void tell(String name, String... lines) {
        System.out.println(name + ": " + String.join(System.lineSeparator() + "    ", lines));
    }
}

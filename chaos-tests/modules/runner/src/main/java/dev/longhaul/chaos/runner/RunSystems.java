package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.FilledHeap;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.NodeParameter;
import dev.longhaul.chaos.cluster.NodeTuning;
import dev.longhaul.chaos.cluster.Protections;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.Images.Image;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.CureRecords;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Suite;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.input.schedule.Action;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.DisabledFeatures;
import dev.longhaul.chaos.product.descriptor.NodeTiming;
import dev.longhaul.chaos.product.descriptor.ProcessKind;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.host.DiskSpace;
import dev.longhaul.chaos.runner.host.Machine;
import dev.longhaul.chaos.runner.merge.SameKind;
import dev.longhaul.chaos.trial.Fill;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.ImageRecord;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** The systems of a run as they can be had on a backend: what stands in the nodes' place of each cell. */
public final class RunSystems {
    private final Backend backend;
    private final List<SystemRecord> earlier;
    private final NodeTuning tuning;
    private final Protections chosenProtections;
    private final boolean setsSysctls;
    private final boolean shortLog;
    private final double loginShare;
    private final List<Image> used = new ArrayList<>();
    private final Map<String, FillRecord> fills = new HashMap<>();
    private final Map<String, DescribedSystem> others = new HashMap<>();
    /** The election timer of each system that is the built-in node with a product's timers. */
    private final Map<String, ElectionTimer> imitated = new HashMap<>();
    private final List<SystemRecord> records = new ArrayList<>();
    /** What keeps a system from being started, by its name. */
    private final Map<String, Reason> missing = new LinkedHashMap<>();

    /** @throws BadChoice if there is no system that can be started */
    public RunSystems(RunConfig config, Backend backend) {
        this(config, backend, List.of());
    }

    /** @param earlier the systems of the run in {@code -Dadd}, whose images go first */
    RunSystems(RunConfig config, Backend backend, List<SystemRecord> earlier) {
        this.backend = backend;
        this.earlier = earlier;
        tuning = config.tuning();
        loginShare = config.workload().mix().loginShare();
        shortLog = config.suites().contains(Suite.DATA_SIZE);
        chosenProtections = config.get(Settings.PROTECTION);
        setsSysctls = config.others().stream().anyMatch(system -> !system.descriptor().sysctls().isEmpty());
        if (config.installation().isPresent()) {
            installed(config.installation().get().described());
            return;
        }
        for (SystemChoice system : config.systems()) {
            if (system.timersOnly()) {
                imitated(system);
            } else {
                system.described().ifPresentOrElse(other -> described(other, system.timeouts()), this::own);
                SystemRecord placed = records.remove(records.size() - 1)
                        .withCompanions(system.companions(config.worlds())).withRoles(roles(system));
                placed = CureRecords.of(config, system).map(placed::withCures).orElse(placed);
                records.add(system.roles().isEmpty() ? placed : placed.withLinkFaults());
            }
            system.fill().ifPresent(fill -> filled(system, fill, config.worlds()));
        }
        if (missing.size() == config.systems().size()) {
            missing.forEach((system, why) -> {
                throw new BadChoice("systems", system, why.text());
            });
        }
        config.operatorSteps().forEach(step -> step.text(Action.IMAGE).ifPresent(image -> pull(config, step, image)));
    }

    static List<RoleRecord> roles(SystemChoice system) {
        List<String> stores = new ArrayList<>();
        for (ProcessKind kind : system.described().map(one -> one.descriptor().processes()).orElse(List.of())) {
            if (kind.storesData()) {
                boolean isNodes = system.services().isEmpty()
                        && kind.equals(system.described().get().descriptor().nodes());
                stores.add(isNodes ? ServiceInstance.NODE : kind.name());
            }
        }
        return system.roles().stream().map(role -> role.storingIfAnyOf(stores)).toList();
    }

    private static void pull(RunConfig config, Action step, String image) {
        try {
            Images.anyOf(Engine.find(), List.of(image), "check the name, or load the image");
        } catch (EngineException absent) {
            throw image.equals(config.settings().get("upgrade.to"))
                    ? new BadChoice("upgrade.to", image, absent.getMessage())
                    : step.fields().error(Action.IMAGE, absent.getMessage());
        }
    }

    /** Gives the latest record its fill. */
    private void filled(SystemChoice system, FillRecord fill, List<World> worlds) {
        worlds.forEach(world -> DiskSpace.require(fill, system.place(world).nodes().size(), DiskSpace.free()));
        fills.put(system.name(), fill);
        String settings = system.described().map(product -> product.descriptor().procedures().settings(shortLog))
                .orElseGet(() -> "JVM flags " + FilledHeap.flags(fill));
        records.add(records.remove(records.size() - 1).withFill(fill.in(fill.system(), settings)));
    }

    private void own() {
        String variant = tuning.equals(NodeTuning.NONE) ? "" : ", with " + String.join(" ", tuning.arguments());
        records.add(builtIn(Cell.OWN, variant, tuning.timer(), SystemChoice.OWN_SHIPPED, Map.of()));
    }

    private void imitated(SystemChoice system) {
        SystemDescriptor product = system.described().orElseThrow().descriptor();
        imitated.put(system.name(), system.timer());
        Map<String, String> settings = new TreeMap<>();
        system.timeouts().forEach(setting -> settings.put(system.nodeTimeouts(setting).label(),
                product.timing().orElseThrow().words(setting)));
        records.add(builtIn(system.name(), ", simulated with the election timers of " + product.name(), system.timer(),
                system.nodeTimeouts(product.timing().orElseThrow().shipped()), settings));
    }

    private SystemRecord builtIn(String name, String variant, ElectionTimer timer, Timeouts shipped,
            Map<String, String> settings) {
        return new SystemRecord(name, SameKind.OWN_TITLE + variant, Machine.versions().get("longhaul"), "Apache-2.0",
                "", backend.links(true), shipped, false,
                timer == ElectionTimer.RESET ? FollowerTimer.RESET : FollowerTimer.LAST_CONTACT, settings, false)
                .withCategory(SystemRecord.BUILT_IN_CATEGORY).withImages(backend.nodeImage().stream().toList());
    }

    private void described(DescribedSystem system, List<Timeouts> chosen) {
        SystemDescriptor of = system.descriptor();
        boolean lacksPackets = of.needsPackets() && !backend.description().packets();
        (lacksPackets
                ? Optional.of(withoutPackets())
                : of.prepare().or(() -> of.packaging().build().map(Reason::quoted)))
                .ifPresent(lacking -> missing.put(of.name(), Reason.own(of.name() + " ").then(lacking)));
        List<Image> images = lacksPackets
                ? List.of()
                : of.containers().stream().flatMap(kind -> image(of, kind).stream()).toList();
        used.addAll(images);
        others.put(of.name(), new DescribedSystem(of, images.stream().map(Image::name).toList()));
        List<ImageRecord> recorded = images.stream().filter(image -> !image.name().isEmpty()).map(Image::productRecord)
                .distinct().toList();
        Map<String, List<SystemRecord.Setting>> settings = new TreeMap<>();
        chosen.forEach(timeouts -> settings.put(timeouts.label(), NodeTiming.listed(of, timeouts)));
        settings.values().removeIf(List::isEmpty);
        records.add(record(system, backend.links(system.isBuiltIn()), chosen).withImages(recorded)
                .withProductSettings(settings)
                .withSysctls(setsSysctls ? of.file() : "", of.sysctls())
                .withServices(of.packaging().services()).withDisabled(DisabledFeatures.of(of)));
    }

    private Reason withoutPackets() {
        return Optional.ofNullable(backend.facts().get(LinkKind.FALLBACK_FACT))
                .map(Reason.own("needs packet links, which are unavailable: ")::quoting)
                .orElse(Reason.own("needs packet links, and this run has none. Use -Dlinks=packets"));
    }

    private SystemRecord record(DescribedSystem system, String links, List<Timeouts> chosen) {
        SystemDescriptor of = system.descriptor();
        Map<String, String> settings = new TreeMap<>();
        chosen.forEach(timeouts -> settings.put(timeouts.label(), of.timing().orElseThrow().words(timeouts)));
        settings.values().removeIf(String::isEmpty);
        return new SystemRecord(of.name(), of.title(), of.version(), of.licence(), "", links,
                of.timing().orElseThrow().shipped(), of.roles().alone(), of.timing().orElseThrow().timer(), settings,
                of.roles().leaderless()).withCategory(of.category()).withRouting(of.routing(), of.clients(loginShare));
    }

    /** Whatever image it may have is not known. */
    private void installed(DescribedSystem system) {
        SystemDescriptor of = system.descriptor();
        // The download must not count against the run's time; starting the cluster reports a failure.
        of.prepare();
        others.put(of.name(), system);
        records.add(record(system, backend.links(false), List.of()));
    }

    /** Empty if there is none: the other systems run all the same. */
    private Optional<Image> image(SystemDescriptor system, ProcessKind kind) {
        String cure = kind.build()
                .map(name -> "build one with chaos-tests/images/build " + name + " in a source checkout")
                .orElse("pull or build the image")
                + ", or list a local image under 'images' in "
                + (system.packaging().services().isEmpty() ? "the descriptor" : system.file());
        try {
            return Optional
                    .of(backend.image(kind.isBuiltIn() ? kind.images() : earlierFirst(system, kind.images()), cure));
        } catch (EngineException none) {
            missing.putIfAbsent(system.name(), none.reason());
            return Optional.empty();
        }
    }

    /** An image that Longhaul builds, such as Patroni's, has a tag that the descriptor does not list. */
    private List<String> earlierFirst(SystemDescriptor system, List<String> listed) {
        Stream<String> used = earlier.stream()
                .filter(record -> EarlierVariant.base(record.name()).equals(system.name()))
                .flatMap(record -> record.images().stream()).map(ImageRecord::name).filter(name -> listed.contains(name)
                        || name.matches("longhaul/\\w+:[0-9a-f]{12}")
                                && listed.stream().anyMatch(other -> other.startsWith(name.split(":")[0] + ":")));
        return Stream.concat(used, listed.stream()).distinct().toList();
    }

    /** Returns the ID and the registry digests of each product image, as entries of {@link RunHeader#versions}. */
    Map<String, String> digests() {
        Map<String, String> versions = new TreeMap<>();
        for (Image image : used) {
            versions.put(RunHeader.IMAGE_PREFIX + image.name(), image.id());
            // Some engines give a local build a digest too, which no registry knows.
            if (!image.substitute() && !image.digests().isEmpty()) {
                versions.put(RunHeader.DIGEST_PREFIX + image.name(), String.join(", ", image.digests()));
            }
        }
        return versions;
    }

    /** As the run directory keeps them, in the order in which they were chosen. */
    public List<SystemRecord> records() {
        return List.copyOf(records);
    }

    /** Starts the cluster of a cell, and loads its fill. */
    public Cluster open(Cell cell, World world, Streams random, RunSink sink) {
        return open(cell, world, random, sink, (fill, loading) -> loading.accept(added -> {}));
    }

    /** @param shown runs the loading of a fill, and passes it a listener for its progress */
    Cluster open(Cell cell, World world, Streams random, RunSink sink,
            BiConsumer<FillRecord, Consumer<LongConsumer>> shown) {
        Cluster cluster = start(cell, world, random, sink);
        try {
            cluster.filled().ifPresent(filled -> shown.accept(filled.fill(), new Fill(cluster, filled)::load));
            return cluster;
        } catch (RuntimeException | Error failure) {
            cluster.close();
            throw failure;
        }
    }

    private Cluster start(Cell cell, World world, Streams random, RunSink sink) {
        if (missing.containsKey(cell.system())) {
            throw new ClusterFailure(missing.get(cell.system()));
        }
        NodeOptions options = options(cell);
        return cell.own()
                ? Cluster.open(backend, world, options, random, sink)
                : backend.cluster(world, others.get(cell.system()), options, random, sink);
    }

    NodeOptions options(Cell cell) {
        Protections protections = Protections.parse(cell.protection());
        // Lease reads need stickiness, so the unprotected configuration that a run adds uses the default reads.
        NodeOptions options = new NodeOptions(cell.timeouts(), protections, protections.equals(chosenProtections)
                ? tuning
                : tuning.without(new NodeParameter.Reads(ReadKind.LEASE)::equals),
                Optional.ofNullable(fills.get(cell.system())), shortLog);
        return imitated.containsKey(cell.system()) ? options.timedBy(imitated.get(cell.system())) : options;
    }
}

package dev.longhaul.chaos.runner.host;

import dev.longhaul.chaos.cluster.PortRange;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.Host;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.PacketSupport;
import dev.longhaul.chaos.container.compose.ComposeCli;
import dev.longhaul.results.record.EngineFacts;
import java.lang.module.ModuleFinder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Checks whether this machine can run Longhaul. It pulls and builds images only on request. */
public final class Doctor {
    /** Longer than a run waits, so that an engine that is merely slow is not reported as unusable. */
    private static final Duration ENGINE_TIMEOUT = Duration.ofSeconds(75);
    private static final Duration LOAD_SAMPLE = Duration.ofSeconds(1);
    /** The default run needs fewer than half as many. */
    private static final int PORTS_NEEDED = 300;
    private static final String NO_ENGINE = "not checked, because no engine can be used";

    private Doctor() {
    }

    /** How a check ended. After a warning, Longhaul runs with the limit that the line names. */
    enum Status {
        OK,
        WARN,
        FAIL,
        SKIP
    }

    /** One line of the output. Its text includes the fix. */
    record Check(Status status, String name, String text) {
        String line() {
            return String.format("%-4s  %-7s %s", status, name, text);
        }
    }

    /**
     * Reports each check as one line, and returns whether none of them failed.
     *
     * @param build whether to build the image that the check of packet links needs
     */
    public static boolean examine(Path runs, boolean build, Consumer<String> out) throws InterruptedException {
        List<Check> checks = new ArrayList<>();
        Consumer<Check> report = check -> {
            checks.add(check);
            out.accept(check.line());
        };
        report.accept(java(ModuleFinder.ofSystem().find("jdk.compiler").isPresent()));
        List<Check> engine = engine(Doctor::findEngine, ENGINE_TIMEOUT);
        engine.forEach(report);
        Check packets = engine.get(0).status() == Status.OK
                ? packets(Engine.find(), ImageNames.DEFAULTS, build)
                : new Check(Status.SKIP, "packets", NO_ENGINE);
        report.accept(packets);
        report.accept(compose(packets.status(), () -> ComposeCli.find().version(),
                () -> PacketSupport.requireComposeFilter(Engine.find(), ImageNames.DEFAULTS)));
        report.accept(directory("runs", runs, "choose another directory with --runs DIR"));
        report.accept(directory("temp", Path.of(System.getProperty("java.io.tmpdir")),
                "choose another directory with JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=DIR"));
        report.accept(Host.isLinux()
                ? ports(PortRange.countFree(PORTS_NEEDED), Host.readProc("sys/net/ipv4/ip_local_port_range"))
                : new Check(Status.SKIP, "ports", "not checked, because only Linux runs nodes as local processes"));
        try (LagWatch watch = new LagWatch()) {
            watch.awaitFirst();
            report.accept(load(BackgroundLoad.during(LOAD_SAMPLE.toNanos(), watch)));
        }
        return checks.stream().noneMatch(check -> check.status() == Status.FAIL);
    }

    static Check java(boolean hasCompiler) {
        String java = "Java " + System.getProperty("java.version") + " at " + System.getProperty("java.home");
        return hasCompiler
                ? new Check(Status.OK, "java", java)
                : new Check(Status.WARN, "java", java + " has no compiler, which client programs in Java need;"
                        + " install a JDK 25 or later and point JAVA_HOME at it");
    }

    private static List<Check> findEngine() {
        Engine engine = Engine.find();
        return List.of(new Check(Status.OK, "engine", describe(engine)),
                new Check(Status.OK, "socket",
                        "user " + System.getProperty("user.name") + " can use " + Engine.address()),
                images(Images.steps(engine, ImageNames.DEFAULTS)));
    }

    static String describe(Engine engine) {
        return engine.name() + " with " + engine.size().text() + (engine.onThisKernel() ? "" : " " + EngineFacts.REMOTE)
                + ", which publishes ports on " + engine.host();
    }

    /** The checks of the engine, its socket and its images; an engine that hangs does not hold up the others. */
    static List<Check> engine(Supplier<List<Check>> find, Duration timeout) {
        if (Host.isWindows()) {
            return withoutEngine(new Check(Status.FAIL, "engine", Host.NEEDS_WSL));
        }
        List<Check> silent = unusable("the container engine did not answer within " + timeout.toSeconds()
                + " s; check that 'docker info' answers");
        return CompletableFuture.supplyAsync(() -> {
            try {
                return find.get();
            } catch (EngineException missing) {
                return unusable(missing.getMessage());
            }
        }).completeOnTimeout(silent, timeout.toNanos(), TimeUnit.NANOSECONDS).join();
    }

    private static List<Check> unusable(String why) {
        String limit = "Products cannot run; the built-in node still runs "
                + (Host.isLinux() ? "as local processes and in simulation" : "in simulation");
        if (why.startsWith(Engine.NO_PERMISSION)) {
            return List.of(new Check(Status.WARN, "engine", "the engine cannot be used. " + limit),
                    new Check(Status.FAIL, "socket", why), new Check(Status.SKIP, "images", NO_ENGINE));
        }
        return withoutEngine(new Check(Status.WARN, "engine", why + ". " + limit));
    }

    private static List<Check> withoutEngine(Check engine) {
        return List.of(engine, new Check(Status.SKIP, "socket", NO_ENGINE),
                new Check(Status.SKIP, "images", NO_ENGINE));
    }

    /** The check of the default run's images, given what {@link Images#steps} says that a run has to do. */
    static Check images(List<String> steps) {
        String run = "the next run " + String.join(", then ", steps);
        if (steps.stream().anyMatch(step -> step.startsWith("fails"))) {
            return new Check(Status.FAIL, "images", run + "; build Longhaul with mvn package -DskipTests");
        }
        if (steps.stream().anyMatch(step -> step.startsWith("pulls"))) {
            return new Check(Status.WARN, "images",
                    run + "; without a registry, build substitutes with chaos-tests/images/build in a source checkout");
        }
        return new Check(Status.OK, "images", (steps.isEmpty() ? "the default run has its images" : run)
                + "; 'longhaul systems' checks the images of products");
    }

    /** The check starts one container from the router's image. */
    static Check packets(Engine engine, ImageNames names, boolean build) {
        try {
            List<String> steps = PacketSupport.steps(engine, names);
            return build || steps.isEmpty()
                    ? new Check(Status.OK, "packets",
                            "products run on packet links, with the image "
                                    + PacketSupport.require(engine, names).name())
                    : new Check(Status.SKIP, "packets", "not checked, because the check first "
                            + String.join(", then ", steps) + "; run 'longhaul doctor --build'");
        } catch (EngineException unavailable) {
            return new Check(Status.WARN, "packets",
                    "products fall back to a TCP proxy: " + unavailable.getMessage());
        }
    }

    /** Unlike products, Compose projects cannot fall back to a TCP proxy. */
    static Check compose(Status packets, Supplier<String> version, Runnable requireFilter) {
        try {
            String found = "Docker Compose " + version.get() + " is new enough";
            if (packets == Status.SKIP) {
                return new Check(Status.SKIP, "compose", found + ", but its projects also need the check of packets");
            }
            if (packets != Status.OK) {
                return new Check(Status.WARN, "compose", "Compose projects cannot run without packet links");
            }
            requireFilter.run();
            return new Check(Status.OK, "compose", found + ", and the engine can isolate its projects");
        } catch (EngineException unavailable) {
            return new Check(Status.WARN, "compose", "Compose projects cannot run: " + unavailable.getMessage());
        }
    }

    static Check directory(String name, Path directory, String fix) {
        return OutputDirectory.problem(directory).map(problem -> new Check(Status.FAIL, name, problem + "; " + fix))
                .orElse(new Check(Status.OK, name, directory.toAbsolutePath().normalize() + " is writable"));
    }

    /** The check of the nodes' ports, given the kernel's range for outgoing connections, such as "32768 60999". */
    static Check ports(int free, Optional<String> ephemeral) {
        String range = "from " + PortRange.FIRST + " to " + PortRange.LAST;
        if (free < PORTS_NEEDED) {
            return new Check(Status.FAIL, "ports", "only " + free + " loopback ports " + range
                    + " are free; stop the programs that listen there (ss -ltnp), or use -Dcluster=containers");
        }
        boolean overlaps = ephemeral.map(text -> text.strip().split("\\s+")).filter(
                ends -> Integer.parseInt(ends[0]) <= PortRange.LAST && Integer.parseInt(ends[1]) >= PortRange.FIRST)
                .isPresent();
        return overlaps
                ? new Check(Status.WARN, "ports", "outgoing connections can take the ports of nodes, " + range
                        + "; run sudo sysctl net.ipv4.ip_local_port_range='32768 60999'")
                : new Check(Status.OK, "ports", "enough loopback ports " + range + " are free");
    }

    static Check load(BackgroundLoad load) {
        return load.busy()
                ? new Check(Status.WARN, "load", load.told()
                        + "; real trials may be discarded, so close other programs or use -Dcluster=simulated")
                : new Check(Status.OK, "load", load.told());
    }
}

package dev.longhaul.chaos.tool.manual;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.RunSystems;
import dev.longhaul.chaos.runner.ShutdownHook;
import dev.longhaul.chaos.runner.StopSignal;
import dev.longhaul.chaos.trial.FirstProbes;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.Timeouts;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Shows in a minute whether a descriptor fits: starts one cluster, which is set up, written to and read as before every measurement, has clients ask it,
 * and takes a node away. Each thing that fits is a line; the first that does not ends it.
 */
public final class SystemTry {
    private static final int RATE = 20;
    private static final long SECOND = 1_000_000_000;

    private final RunConfig config;
    private final Consumer<String> told;
    private final Consumer<String> warned;

    /**
     * @param config of one system, in one world
     * @param told gets a line for each thing that fits
     */
    public SystemTry(RunConfig config, Consumer<String> told) {
        this(config, told, warning -> told.accept("warning: " + warning));
    }

    /** @param warned gets a line for each finding that does not keep the system from being measured */
    public SystemTry(RunConfig config, Consumer<String> told, Consumer<String> warned) {
        this.config = config;
        this.warned = warned;
        this.told = told;
    }

    /**
     * Tries it.
     *
     * @return what does not fit, with the place in the descriptor where that is known; empty if all does
     */
    public Optional<String> run() {
        try (Backend backend = BackendFactory.open(config.backend(), config.images())) {
            // after a signal, the containers are gone before the process is
            Thread hook = new Thread(backend::abort, "longhaul-interrupted");
            StopSignal.add(hook);
            try {
                return run(backend);
            } finally {
                ShutdownHook.remove(hook);
            }
        } catch (RuntimeException wrong) {
            return Optional.of(wrong.getMessage());
        }
    }

    private Optional<String> run(Backend backend) {
        SystemChoice system = config.systems().get(0);
        World world = system.place(config.worlds().get(0));
        Timeouts timeouts = system.timeouts().get(0);
        Streams random = new Streams(config.seed());
        RunSystems systems = new RunSystems(config, backend);
        Optional.ofNullable(backend.facts().get(LinkKind.FALLBACK_FACT)).ifPresent(
                why -> told.accept("using the embedded proxy, because packet links are unavailable: " + why));
        long begun = backend.now();
        try (Cluster cluster = systems.open(new Cell(world.name(), system.name(), timeouts, config.protection()),
                world, random, line -> {})) {
            told.accept(
                    world.nodes().size() + " nodes started, completed setup, and served a write and a read in "
                            + Numbers.duration(backend.now() - begun));
            long cap = new Trials(timeouts, world, true).leaderWait();
            FirstProbes.show(cluster, config, told, warned);
            if (!system.packaging().has(SystemTrait.SERVICE_FAULTS)) {
                return lose(cluster, cap);
            }
            try (Load load = cluster.start(config.workload().withKeyPrefix("try-"))) {
                new ComposeTry(cluster, system, load, cap, told, warned).run();
                return Optional.empty();
            }
        }
    }

    private Optional<String> lose(Cluster cluster, long cap) {
        Service service = Service.of(cluster);
        long asked = cluster.now();
        Load load = cluster.start(Workload.mixed(RATE, "try-"));
        try {
            if (!cluster.await(asked + cap, view -> load.everyClientAcknowledgedSince(asked)
                    && service.isThere(view, Optional.of(load), asked))) {
                return Optional
                        .of("the cluster was not ready within " + cap / SECOND
                                + " s: a client had no write acknowledged, or there was " + service.wanting());
            }
            ClusterView before = cluster.view();
            told.accept("every client can write"
                    + (before.isLeaderless() ? "" : ", and n" + before.leader() + " is leader"));
            Effect kill = cluster.apply(new Fault.Kill(Target.LEADER));
            if (!kill.tookEffect()) {
                return Optional.of("no node could be killed: " + kill.proof());
            }
            cluster.attend(kill, Purpose.RECOVERY);
            if (!cluster.await(kill.inEffect() + cap,
                    view -> service.isBack(view, before, Optional.of(load), kill))) {
                return Optional
                        .of("there was " + service.wanting() + " within " + cap / SECOND + " s after n"
                                + kill.nodes().get(0) + " was killed");
            }
            told.accept("n" + kill.nodes().get(0) + " was killed: " + (before.isLeaderless()
                    ? "every client could write again"
                    : "n" + cluster.view().leader() + " became leader") + " within "
                    + Numbers.duration(cluster.now() - kill.inEffect()));
            return heal(cluster, kill);
        } finally {
            load.close();
        }
    }

    private Optional<String> heal(Cluster cluster, Effect kill) {
        Effect healed = cluster.heal(kill);
        Optional<String> undone = cluster.attend(kill, Purpose.RETURN).map(Reason::text);
        if (healed.healed() == 0 || undone.isPresent()) {
            return Optional.of("n" + kill.nodes().get(0) + " did not restart: "
                    + undone.orElseGet(healed::proof));
        }
        cluster.compareLeaders();
        told.accept("n" + kill.nodes().get(0) + " restarted with its data");
        return Optional.empty();
    }
}

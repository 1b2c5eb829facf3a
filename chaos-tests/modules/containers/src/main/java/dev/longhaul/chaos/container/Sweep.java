package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** Removes all containers and networks of a run from the engine. As a command of its own it is what the janitor runs. */
public final class Sweep {
    static final String PROJECT_LABEL = "com.docker.compose.project";
    private static final int ROUNDS = 5;
    private static final long PAUSE_MILLIS = 300;

    /** A busy engine takes its time with networks whose containers were just removed. */
    private static final long PATIENCE = 60_000_000_000L;
    /** Runs are often killed because the host is overloaded, and nobody waits for the janitor. */
    private static final int CONNECT_SECONDS = 300;

    private Sweep() {
    }

    /** The command line that sweeps a run. */
    public static List<String> command(String label) {
        return List.of("env", "TESTCONTAINERS_RYUK_DISABLED=true",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData", "-cp", System.getProperty("java.class.path"), Sweep.class.getName(), label);
    }

    /** Sweeps the run whose label is the argument: nobody else will. */
    public static void main(String[] args) throws InterruptedException {
        Engine engine = Engine.findWithin(CONNECT_SECONDS);
        long begun = System.nanoTime();
        while (!swept(engine, args[0]) && System.nanoTime() - begun < PATIENCE) {
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    private static boolean swept(Engine engine, String label) throws InterruptedException {
        try {
            return untilNothing(engine, label);
        } catch (EngineException silent) {
            return false;
        }
    }

    /**
     * Removes what is there, until two looks in a row have found nothing; whether that was reached.
     *
     * @throws EngineException if the engine does not say what is there
     */
    public static boolean untilNothing(Engine engine, String label) throws InterruptedException {
        int empty = 0;
        for (int round = 0; round < ROUNDS && empty < 2; round++) {
            // a container that was being created when its run ended may appear a moment later
            if (round > 0) {
                Thread.sleep(PAUSE_MILLIS);
            }
            int found = EngineException.translating("listing the run's remaining containers and networks",
                    () -> removeHooks(engine.client(), project -> project.startsWith(Owner.projectPrefix(label)))
                            + remove(engine.client(), Engine.LABEL, label));
            empty = found == 0 ? empty + 1 : 0;
        }
        return empty >= 2;
    }

    /** Compose gives the container of a hook only its own labels. It goes first, because it holds a service's volumes. */
    private static int removeHooks(DockerClient client, Predicate<String> project) {
        List<String> hooks = client.listContainersCmd().withShowAll(true).withLabelFilter(List.of(PROJECT_LABEL)).exec()
                .stream().filter(one -> project.test(one.getLabels().get(PROJECT_LABEL)))
                .filter(one -> !one.getLabels().containsKey(Engine.LABEL)).map(Container::getId).toList();
        containers(client, hooks);
        return hooks.size();
    }

    /** Removes the containers, and then the networks and volumes, that have this label, and returns how many there were. */
    private static int remove(DockerClient client, String key, String value) {
        List<Container> containers = client.listContainersCmd().withShowAll(true).withLabelFilter(Map.of(key, value))
                .exec();
        containers(client, containers.stream().map(Container::getId).toList());
        List<Network> networks = client.listNetworksCmd().withFilter("label", List.of(key + "=" + value)).exec();
        EngineCalls.each(networks, network -> gone(() -> client.removeNetworkCmd(network.getId()).exec()));
        List<InspectVolumeResponse> volumes = Objects.requireNonNullElse(
                client.listVolumesCmd().withFilter("label", List.of(key + "=" + value)).exec().getVolumes(), List.of());
        EngineCalls.each(volumes, volume -> gone(() -> client.removeVolumeCmd(volume.getName()).exec()));
        return containers.size() + networks.size() + volumes.size();
    }

    /**
     * Removes what belongs to one cluster.
     *
     * @throws EngineException if the engine does not say what is there
     */
    static void partly(DockerClient client, String cluster) {
        EngineException.translating("listing the remaining containers and networks of " + cluster,
                () -> removeHooks(client, cluster::equals) + remove(client, Engine.CLUSTER_LABEL, cluster));
    }

    /** Whether all of them are gone, with the volumes that were theirs. */
    static boolean containers(DockerClient client, List<String> ids) {
        return EngineCalls.each(ids, id -> gone(
                () -> client.removeContainerCmd(id).withForce(true).withRemoveVolumes(true).exec()))
                .stream().allMatch(gone -> gone);
    }

    /** Whether it is gone: a busy one the next round finds, or one of which a lost connection did not tell. */
    private static boolean gone(Runnable removal) {
        try {
            removal.run();
            return true;
        } catch (NotFoundException before) {
            return true;
        } catch (RuntimeException busyOrUntold) {
            return false;
        }
    }
}

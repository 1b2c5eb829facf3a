package dev.longhaul.chaos.runner.host;

import dev.longhaul.chaos.cluster.Backend;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures what each cluster costs: the CPU time of its containers, and an equal share of this JVM, its child processes
 * and the container engine.
 *
 * <p>It reads each process in {@code /proc}, because a rootless container may have no cgroup, and a killed container
 * takes its cgroup's counters with it. It misses the last second of a container, and brief {@code exec} commands.
 */
public final class ClusterCpu implements AutoCloseable {
    private static final long PERIOD = 1_000_000_000L;
    /** Linux reports 100 ticks a second on every architecture that runs Longhaul. */
    private static final long TICK = 10_000_000;
    private static final Pattern CONTAINER_ID = Pattern.compile("\\p{XDigit}{64}");
    private static final Pattern RESIDENT_KIB = Pattern.compile("VmRSS:\\s+(\\d+)");

    private final Path proc;
    private final Function<String, Optional<String>> clusters;
    private final long self;
    /** The processes at the previous sample. */
    private Set<String> listed = Set.of();
    /** The processes whose owner is settled. */
    private final Set<String> examined = new HashSet<>();
    private final Map<String, String> containerByPid = new HashMap<>();
    /** The ticks of each process that works for all clusters, at the previous sample. */
    private final Map<String, Long> sharedTicks = new HashMap<>();
    /** The ticks of each container at the previous sample. */
    private Map<String, Long> containerTicks = Map.of();
    private final Map<String, Long> nanosByCluster = new HashMap<>();
    private volatile boolean closed;

    ClusterCpu(Path proc, long self, Function<String, Optional<String>> clusters) {
        this.proc = proc;
        this.self = self;
        this.clusters = clusters;
    }

    /** Takes a sample every second until {@link #close}, if the backend has containers on this kernel. */
    public static ClusterCpu watch(Backend backend) {
        ClusterCpu cpu = new ClusterCpu(Path.of("/proc"), ProcessHandle.current().pid(), backend.containerClusters());
        cpu.closed = !backend.name().equals(Backend.CONTAINERS) || backend.remoteEngine().isPresent();
        Thread.ofPlatform().daemon().name("longhaul-costs").start(() -> {
            while (!cpu.closed) {
                cpu.sample();
                LockSupport.parkNanos(cpu, PERIOD);
            }
        });
        return cpu;
    }

    /** Returns a cluster's CPU nanoseconds so far, which never fall; empty if none of its processes has been seen. */
    public synchronized OptionalLong used(String cluster) {
        sample();
        Long nanos = nanosByCluster.get(cluster);
        return nanos == null ? OptionalLong.empty() : OptionalLong.of(nanos);
    }

    /** Returns the resident bytes of a cluster's processes. A page counts once for each process that maps it. */
    public synchronized OptionalLong memory(String cluster) {
        return containerByPid.keySet().stream()
                .filter(pid -> clusters.apply(containerByPid.get(pid)).equals(Optional.of(cluster)))
                .flatMap(pid -> RESIDENT_KIB.matcher(read(pid, "status")).results())
                .mapToLong(found -> Long.parseLong(found.group(1)) << 10).reduce(Long::sum);
    }

    synchronized void sample() {
        if (closed) {
            return;
        }
        examineProcesses();
        Set<String> running = chargeContainers();
        long shared = sharedSincePreviousSample();
        running.forEach(cluster -> nanosByCluster.merge(cluster, shared * TICK / running.size(), Long::sum));
    }

    private void examineProcesses() {
        String[] names = proc.toFile().list((folder, name) -> Character.isDigit(name.charAt(0)));
        Set<String> pids = names == null ? Set.of() : Stream.of(names).collect(Collectors.toSet());
        examined.retainAll(pids);
        containerByPid.keySet().retainAll(pids);
        sharedTicks.keySet().retainAll(pids);
        for (String pid : pids) {
            // A process that has just appeared may still be on its way into a container.
            if (listed.contains(pid) && examined.add(pid)) {
                task(pid).ifPresent(task -> examine(pid, task));
            }
        }
        listed = pids;
    }

    private void examine(String pid, Task task) {
        if (task.pid() == self || task.parent() == self || task.isEngine() && containers(pid).findAny().isEmpty()) {
            sharedTicks.put(pid, task.used());
        } else {
            containers(pid).findFirst().ifPresent(container -> containerByPid.put(pid, container));
        }
    }

    /** Returns a process's containers. Without a cgroup, the source of the mounted host name reveals one. */
    private Stream<String> containers(String pid) {
        Stream<String> mounts = read(pid, "mountinfo").lines().filter(line -> line.contains(" /etc/hostname "));
        return Stream.concat(read(pid, "cgroup").lines(), mounts)
                .flatMap(line -> CONTAINER_ID.matcher(line).results()).map(MatchResult::group);
    }

    /** Adds each container's new ticks to its cluster, and returns the clusters that have processes. */
    private Set<String> chargeContainers() {
        Map<String, Long> current = new HashMap<>();
        // The time of a process that ends passes to its parent, so a container's sum keeps it.
        containerByPid.forEach((pid, container) -> {
            if (clusters.apply(container).isPresent()) {
                task(pid).ifPresent(task -> current.merge(container, task.used() + task.reaped(), Long::sum));
            } else if (containerTicks.containsKey(container)) {
                current.put(container, containerTicks.get(container));
            }
        });
        Set<String> running = new HashSet<>();
        current.forEach((container, ticks) -> clusters.apply(container).ifPresent(cluster -> {
            long more = Math.max(0, ticks - containerTicks.getOrDefault(container, 0L));
            nanosByCluster.merge(cluster, more * TICK, Long::sum);
            running.add(cluster);
        }));
        containerTicks = current;
        return running;
    }

    private long sharedSincePreviousSample() {
        long more = 0;
        for (Map.Entry<String, Long> process : sharedTicks.entrySet()) {
            long ticks = task(process.getKey()).map(Task::used).orElse(0L);
            more += Math.max(0, ticks - process.setValue(ticks));
        }
        return more;
    }

    private Optional<Task> task(String pid) {
        return Optional.of(read(pid, "stat")).filter(stat -> !stat.isEmpty()).map(Task::parse);
    }

    /** Returns nothing for a process that has ended. Process names need not be valid UTF-8. */
    private String read(String pid, String file) {
        try {
            return Files.readString(proc.resolve(pid).resolve(file), StandardCharsets.ISO_8859_1);
        } catch (IOException exited) {
            return "";
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}

package dev.longhaul.chaos.runner.host;

import dev.longhaul.chaos.client.CpuTicks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Adds up the time during which the host's CPUs were saturated, and other programs took a large share. Saturation
 * alone proves nothing, because a product may use every core itself. Without {@code /proc}, the sum stays 0.
 */
public final class CpuStarvation implements AutoCloseable {
    public static final long PERIOD = 1_000_000_000L;
    /** A saturated host has less than this share of its CPU time idle. */
    static final double IDLE = 0.1;
    /** Above this load, the CPUs never catch up with the waiting work. */
    static final double FULL = 0.98;
    /** Starting containers causes that load for up to this many samples. */
    public static final int BURST = 4;
    /** Linux shares the CPUs among groups first, so any number of busy programs may get only half of the time. */
    private static final double OTHERS = 0.4;
    /** Low-priority programs get some time even on a saturated host. Above this share, the host has time to spare. */
    private static final double SPARE = 0.25;
    /** A priority holds only within a session or cgroup. With more runnable threads per core, ours are waiting too. */
    private static final int MAX_QUEUE = 3;
    private static final Pattern RUNNABLE = Pattern.compile("procs_running (\\d+)");
    private static final Pattern CORE = Pattern.compile("cpu\\d");
    private static final Pattern CONTAINER_ID = Pattern.compile("\\p{XDigit}{64}");
    /** Processes are not read at one instant, so reused ids could form a cycle of parents. */
    private static final int MAX_ANCESTORS = 100;

    /**
     * Nanoseconds since the first sample.
     *
     * @param saturated how long the CPUs were saturated, by any program
     * @param starved how long other programs also took a large share
     * @param backlogged how long the CPUs stayed without idle time, beyond {@link #BURST} samples in a row
     * @param overloaded how long a remote engine was overloaded, by programs that Longhaul cannot tell apart
     */
    public record Totals(long saturated, long starved, long backlogged, long overloaded) {
        static final Totals ZERO = new Totals(0, 0, 0);

        /** The totals of this host. */
        public Totals(long saturated, long starved, long backlogged) {
            this(saturated, starved, backlogged, 0);
        }

        public Totals since(Totals earlier) {
            return new Totals(saturated - earlier.saturated, starved - earlier.starved,
                    backlogged - earlier.backlogged, overloaded - earlier.overloaded);
        }
    }

    private final Path proc;
    private Predicate<String> foreignContainer = id -> false;
    private long sampled;
    private int fullSamples;
    private CpuTicks ticks = CpuTicks.ZERO;
    /** The processes at the previous sample; empty unless the host was saturated then. */
    private Map<Long, Task> tasks = Map.of();
    /** The totals after each saturated sample, by its time. */
    private final NavigableMap<Long, Totals> history = emptyHistory();
    /** For each cluster, the part of those totals in which it used most of the CPU time itself. */
    private final Map<String, NavigableMap<Long, Totals>> selfInflicted = new ConcurrentHashMap<>();
    private Function<String, Optional<String>> clusters = id -> Optional.empty();
    private volatile boolean closed;

    CpuStarvation(Path proc) {
        this.proc = proc;
    }

    /** Counts the containers whose IDs match as other programs. Call this method before the first sample. */
    CpuStarvation knowing(Predicate<String> foreign) {
        foreignContainer = foreign;
        return this;
    }

    /** Sets the lookup from a container's ID to its cluster. Call this method before the first sample. */
    CpuStarvation attributing(Function<String, Optional<String>> lookup) {
        clusters = lookup;
        return this;
    }

    /** Takes a sample every second until {@link #close}. */
    void start() {
        Thread thread = new Thread(() -> {
            while (!closed) {
                sample(System.nanoTime());
                LockSupport.parkNanos(this, PERIOD);
            }
        }, "longhaul-cpu");
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the totals as they were at an instant of {@link System#nanoTime()}. */
    Totals totals(long instant) {
        return history.floorEntry(instant).getValue();
    }

    /** Returns the same without the load that a cluster caused itself, which is no excuse for its outages. */
    Totals totals(long instant, String cluster) {
        return totals(instant)
                .since(selfInflicted.getOrDefault(cluster, emptyHistory()).floorEntry(instant).getValue());
    }

    private static NavigableMap<Long, Totals> emptyHistory() {
        return new ConcurrentSkipListMap<>(Map.of(Long.MIN_VALUE, Totals.ZERO));
    }

    /** Judges the time since the previous sample. Reading every process takes CPU time, so it waits for saturation. */
    void sample(long now) {
        try {
            String stat = read("stat");
            CpuTicks current = CpuTicks.parse(stat);
            boolean queued = hasLongQueue(stat);
            CpuTicks spent = current.since(ticks);
            double busy = queued ? 1 - (double) spent.idle() / Math.max(1, spent.total()) : spent.busy();
            fullSamples = busy > FULL ? fullSamples + 1 : 0;
            Map<Long, Task> running = spent.idle() < IDLE * spent.total() ? readTasks() : Map.of();
            if (!running.isEmpty() && !ticks.equals(CpuTicks.ZERO)) {
                boolean starved = !tasks.isEmpty() && othersCompete(spent, running, queued);
                long saturated = busy > 1 - IDLE ? now - sampled : 0;
                long backlogged = fullSamples > BURST ? now - sampled : 0;
                add(history, now, new Totals(saturated, starved ? now - sampled : 0, backlogged));
                dominant(spent, running).ifPresent(cluster -> add(
                        selfInflicted.computeIfAbsent(cluster, any -> emptyHistory()), now,
                        new Totals(saturated, 0, backlogged)));
            }
            ticks = current;
            tasks = running;
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException unreadable) {
            tasks = Map.of();
        }
        sampled = now;
    }

    private static void add(NavigableMap<Long, Totals> sums, long now, Totals more) {
        Totals before = sums.lastEntry().getValue();
        sums.put(now, new Totals(before.saturated + more.saturated, before.starved + more.starved,
                before.backlogged + more.backlogged));
    }

    /** Returns the cluster whose containers used more than half of the CPU time. */
    private Optional<String> dominant(CpuTicks spent, Map<Long, Task> running) {
        Map<String, Long> shares = new HashMap<>();
        running.values().stream().filter(task -> !tasks.isEmpty() && used(task) > 0)
                .forEach(task -> containers(task).flatMap(id -> clusters.apply(id).stream()).findFirst()
                        .ifPresent(cluster -> shares.merge(cluster, used(task), Long::sum)));
        return shares.keySet().stream().filter(cluster -> 2 * shares.get(cluster) > spent.total()).findAny();
    }

    /** Returns the ticks since the previous sample. */
    private long used(Task task) {
        Task before = tasks.get(task.pid());
        return task.used() - (before != null && before.started() == task.started() ? before.used() : 0);
    }

    private static boolean hasLongQueue(String stat) {
        return RUNNABLE.matcher(stat).results()
                .anyMatch(found -> Long.parseLong(found.group(1)) > MAX_QUEUE * CORE.matcher(stat).results().count());
    }

    private boolean othersCompete(CpuTicks spent, Map<Long, Task> running, boolean queued) throws IOException {
        Task self = Task.parse(read("self/stat"));
        long spare = spent.idle();
        long others = spent.stolen();
        for (Task task : running.values()) {
            long used = used(task);
            if (task.lowPriority() && !queued) {
                spare += used;
            } else if (used > 0 && (containers(task).anyMatch(foreignContainer) || !mayBeOurs(task, self, running))) {
                others += used;
            }
        }
        return spare < SPARE * spent.total() && others > OTHERS * spent.total();
    }

    /** Returns the IDs of a process's containers, without the one in which this JVM may itself run. */
    private Stream<String> containers(Task task) {
        try {
            String own = read("self/cgroup");
            return CONTAINER_ID.matcher(read(task.pid() + "/cgroup")).results().map(MatchResult::group)
                    .filter(id -> !own.contains(id));
        } catch (IOException exited) {
            return Stream.empty();
        }
    }

    /** The engine works for us too, and any process in a container may be a node if it is younger than this JVM. */
    private boolean mayBeOurs(Task task, Task self, Map<Long, Task> running) {
        Task ancestor = task;
        for (int depth = 0; ancestor != null && depth < MAX_ANCESTORS; depth++) {
            if (ancestor.pid() == self.pid() || ancestor.isEngine()) {
                return true;
            }
            ancestor = running.get(ancestor.parent());
        }
        try {
            // A process in a nested PID namespace has more than one id.
            return task.started() >= self.started() && read(task.pid() + "/status").lines()
                    .noneMatch(line -> line.matches("NSpid:\\s+\\d+\\s*"));
        } catch (IOException exited) {
            return true;
        }
    }

    private Map<Long, Task> readTasks() throws IOException {
        Map<Long, Task> found = new HashMap<>();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(proc, "[0-9]*")) {
            for (Path folder : folders) {
                try {
                    Task task = Task.parse(read(folder.getFileName() + "/stat"));
                    found.put(task.pid(), task);
                } catch (IOException exited) {
                    // The process has ended since the listing.
                }
            }
        }
        return found;
    }

    /** Process names need not be valid UTF-8. */
    private String read(String file) throws IOException {
        return Files.readString(proc.resolve(file), StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() {
        closed = true;
    }
}

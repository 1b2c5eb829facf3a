package dev.longhaul.chaos.cost;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Adds up the CPU time of a Linux host's processes by role. A process that lives only between two samples counts for
 * the parent that reaps it.
 */
final class ProcessCosts {
    /** Linux reports CPU time to programs in this unit on every architecture. */
    private static final double TICKS_PER_SECOND = 100;
    private static final int MAX_ANCESTORS = 100;

    /** A process has the first role whose pattern matches its command line, or else the role of its parent. */
    enum Role {
        HARNESS("Harness", "\\S*java .*(chaos\\.cli\\.Main|longhaul\\.jar|classworlds|surefire).*"),
        LINKS("Packet routers and proxies", "\\S*java .*(longhaul\\.links\\.|longhaul-links).*|\\S*toxiproxy.*"),
        BUILT_IN("Built-in nodes", "\\S*java .*(longhaul\\.node\\.Main|longhaul-node\\.jar).*"),
        ENGINE("Container engine",
                "(\\S*/)?(dockerd|docker-proxy|docker-init|containerd\\S*|runc|podman|conmon)( .*)?|.*Wires a pod.*"),
        PRODUCTS("Products", "(?!)"),
        OTHER("Kernel threads and other programs", "(?!)");

        final String label;
        private final Pattern command;

        Role(String label, String command) {
            this.label = label;
            this.command = Pattern.compile(command, Pattern.DOTALL);
        }
    }

    /** Times are clock ticks. {@code reaped} is the CPU time of the children that have exited. */
    private record Task(long pid, long parent, long started, long own, long reaped, String command, boolean contained) {
        boolean is(Task other) {
            return other != null && other.started == started;
        }
    }

    private final Path proc;
    private final Map<Role, Long> ticks = new EnumMap<>(Role.class);
    private Map<Long, Task> tasks;

    /** Counts from now. */
    ProcessCosts(Path proc) throws IOException {
        this.proc = proc;
        this.tasks = readTasks();
    }

    double seconds(Role role) {
        return ticks.getOrDefault(role, 0L) / TICKS_PER_SECOND;
    }

    void sample() throws IOException {
        Map<Long, Task> current = readTasks();
        Map<Long, Long> counted = new HashMap<>();
        for (Task gone : tasks.values()) {
            Task ancestor = gone;
            for (int depth = 0; ancestor != null && !ancestor.is(current.get(ancestor.pid()))
                    && depth < MAX_ANCESTORS; depth++) {
                ancestor = tasks.get(ancestor.parent());
            }
            if (ancestor != null && ancestor != gone) {
                counted.merge(ancestor.pid(), gone.own() + gone.reaped(), Long::sum);
            }
        }
        for (Task task : current.values()) {
            Task before = tasks.get(task.pid());
            boolean known = task.is(before);
            long reaped = task.reaped() - (known ? before.reaped() : 0) - counted.getOrDefault(task.pid(), 0L);
            ticks.merge(role(task, current), task.own() - (known ? before.own() : 0) + Math.max(0, reaped), Long::sum);
        }
        tasks = current;
    }

    /** Whatever else runs in a container is a product, unless one of Longhaul's processes there has started it. */
    private static Role role(Task task, Map<Long, Task> all) {
        Task ancestor = task;
        for (int depth = 0; ancestor != null && ancestor.contained() == task.contained()
                && depth < MAX_ANCESTORS; depth++) {
            for (Role role : Role.values()) {
                boolean init = role == Role.ENGINE && task.contained() && ancestor.command().contains("docker-init");
                if (!init && role.command.matcher(ancestor.command()).matches()) {
                    return role;
                }
            }
            ancestor = all.get(ancestor.parent());
        }
        return task.contained() ? Role.PRODUCTS : Role.OTHER;
    }

    private Map<Long, Task> readTasks() throws IOException {
        Map<Long, Task> found = new HashMap<>();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(proc, "[0-9]*")) {
            for (Path folder : folders) {
                try {
                    Task task = readTask(folder);
                    found.put(task.pid(), task);
                } catch (IOException exited) {
                    // Its parent will account for it.
                }
            }
        }
        return found;
    }

    private Task readTask(Path folder) throws IOException {
        String stat = read(folder.resolve("stat"));
        // Index 0 is field 3 of proc(5).
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ");
        long pid = Long.parseLong(folder.getFileName().toString());
        long started = Long.parseLong(fields[19]);
        long own = Long.parseLong(fields[11]) + Long.parseLong(fields[12]);
        Task before = tasks == null ? null : tasks.get(pid);
        boolean known = before != null && before.started() == started;
        // A process that has used no CPU time cannot have changed its command. A zombie no longer shows it.
        String command = known && own == before.own() ? "" : read(folder.resolve("cmdline")).replace('\0', ' ').strip();
        // A process in a nested PID namespace has more than one id.
        boolean contained = known
                ? before.contained()
                : read(folder.resolve("status")).lines().anyMatch(line -> line.matches("NSpid:(\\s+\\d+){2,}\\s*"));
        return new Task(pid, Long.parseLong(fields[1]), started, own,
                Long.parseLong(fields[13]) + Long.parseLong(fields[14]),
                command.isEmpty() && known ? before.command() : command, contained);
    }

    private static String read(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }
}

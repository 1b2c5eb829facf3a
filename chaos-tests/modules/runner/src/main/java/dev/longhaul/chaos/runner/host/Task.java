package dev.longhaul.chaos.runner.host;

import java.util.Set;

/**
 * One {@code /proc/PID/stat}. Times are clock ticks.
 *
 * @param reaped the CPU time of the children that the process has waited for
 */
record Task(long pid, String name, long parent, long used, long reaped, long started, boolean lowPriority) {
    private static final Set<String> ENGINES = Set.of("dockerd", "containerd", "podman");
    /** At this nice value, a process gets a tenth of the CPU time of a normal one. */
    private static final int LOW_NICE = 10;
    private static final int SCHED_IDLE = 5;

    static Task parse(String stat) {
        // The name may contain spaces and parentheses. Index 0 is field 3 of proc(5).
        int nameEnd = stat.lastIndexOf(')');
        String[] fields = stat.substring(nameEnd + 1).strip().split(" ");
        return new Task(Long.parseLong(stat.substring(0, stat.indexOf(' '))),
                stat.substring(stat.indexOf('(') + 1, nameEnd), Long.parseLong(fields[1]),
                Long.parseLong(fields[11]) + Long.parseLong(fields[12]),
                Long.parseLong(fields[13]) + Long.parseLong(fields[14]), Long.parseLong(fields[19]),
                Integer.parseInt(fields[16]) >= LOW_NICE || Integer.parseInt(fields[38]) == SCHED_IDLE);
    }

    boolean isEngine() {
        return ENGINES.contains(name);
    }
}

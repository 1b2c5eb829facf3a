package dev.longhaul.links.embedded;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/** The state of this process, as Prometheus reads it: under the usual names of processes, and those of JVMs. */
final class RuntimeMetrics {

    private static final Path MEMORY = Path.of("/proc/self/statm");
    private static final long PAGE = 4096;

    private RuntimeMetrics() {
    }

    static String text() {
        StringBuilder text = new StringBuilder();
        var heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        add(text, "jvm_memory_heap_max_bytes", "gauge", "Maximum heap size in bytes.", heap.getMax());
        add(text, "jvm_memory_heap_used_bytes", "gauge", "Used heap memory in bytes.", heap.getUsed());
        add(text, "jvm_threads_current", "gauge", "Number of threads.",
                ManagementFactory.getThreadMXBean().getThreadCount());
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
            add(text, "process_cpu_seconds_total", "counter", "Total user and system CPU time spent in seconds.",
                    system.getProcessCpuTime() / 1e9);
            add(text, "process_max_fds", "gauge", "Maximum number of open file descriptors.",
                    system.getMaxFileDescriptorCount());
            add(text, "process_open_fds", "gauge", "Number of open file descriptors.",
                    system.getOpenFileDescriptorCount());
        }
        memory(text);
        add(text, "process_start_time_seconds", "gauge", "Start time of the process since unix epoch in seconds.",
                ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3);
        return text.toString();
    }

    /** Only Linux has the file. */
    private static void memory(StringBuilder text) {
        try {
            String[] pages = Files.readString(MEMORY).split(" ");
            add(text, "process_resident_memory_bytes", "gauge", "Resident memory size in bytes.",
                    Long.parseLong(pages[1]) * PAGE);
            add(text, "process_virtual_memory_bytes", "gauge", "Virtual memory size in bytes.",
                    Long.parseLong(pages[0]) * PAGE);
        } catch (IOException elsewhere) {
            // the other figures do without
        }
    }

    private static void add(StringBuilder text, String name, String type, String help, Number value) {
        text.append("# HELP ").append(name).append(' ').append(help).append("\n# TYPE ").append(name).append(' ')
                .append(type).append('\n').append(name).append(' ').append(value).append('\n');
    }
}

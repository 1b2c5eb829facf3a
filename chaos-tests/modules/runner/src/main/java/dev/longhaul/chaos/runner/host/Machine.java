package dev.longhaul.chaos.runner.host;

import dev.longhaul.chaos.container.Host;
import dev.longhaul.results.record.Builds;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.TreeMap;

/** Facts about where a run takes place. */
public final class Machine {
    private Machine() {
    }

    /** System, cores, memory and JVM, name to value. */
    public static Map<String, String> facts() {
        Map<String, String> facts = new TreeMap<>();
        facts.put("os", System.getProperty("os.name") + " " + System.getProperty("os.version"));
        facts.put("architecture", System.getProperty("os.arch"));
        facts.put("cores", Integer.toString(Runtime.getRuntime().availableProcessors()));
        if (ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system) {
            facts.put("memory", system.getTotalMemorySize() / (1024 * 1024) + " MiB");
        }
        facts.put("java", System.getProperty("java.vm.name") + " " + System.getProperty("java.runtime.version"));
        return facts;
    }

    /** The host's name. CI runners can share a name, so the start of Linux's boot ID follows. */
    public static String host() {
        String boot = Host.readProc("sys/kernel/random/boot_id").map(" (boot %.8s)"::formatted).orElse("");
        return Host.readProc("sys/kernel/hostname").map(String::strip).orElseGet(Machine::resolvedName) + boot;
    }

    private static String resolvedName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException unresolved) {
            return String.valueOf(unresolved.getMessage()).split(":")[0];
        }
    }

    /** Of Longhaul and of Java. */
    public static Map<String, String> versions() {
        Map<String, String> versions = new TreeMap<>();
        versions.put("longhaul", version());
        versions.put(Builds.KEY, BuildId.current());
        versions.put("java", System.getProperty("java.version"));
        return versions;
    }

    /** Of the packed project, or as the build says; "unpacked" when neither is there. */
    private static String version() {
        String version = Machine.class.getPackage().getImplementationVersion();
        return version == null ? System.getProperty("longhaul.version", "unpacked") : version;
    }
}

package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.container.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Programs that tests run in a JVM of their own, to see what is left when it ends, or how they do on other libraries. */
public final class JavaProgram {
    /** Of signal 2 in a mask of the kernel. */
    private static final long SIGINT = 1 << 1;

    private JavaProgram() {
    }

    /** To start {@code main}; it hears SIGINT, also where these tests do not. */
    public static ProcessBuilder of(Class<?> main, String... arguments) throws IOException {
        return of(System.getProperty("java.class.path"), main, arguments);
    }

    /** The same with another class path. */
    public static ProcessBuilder of(String classPath, Class<?> main, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (isInterruptIgnored()) {
            command.addAll(List.of("env", "--default-signal=INT"));
        }
        command.addAll(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-D" + Host.LINUX + "=" + Host.isLinux(), "-cp",
                classPath, main.getName()));
        Collections.addAll(command, arguments);
        return new ProcessBuilder(command);
    }

    /** As in the background of a script; whatever is started from there inherits that. */
    private static boolean isInterruptIgnored() {
        return Host.readProc("self/status").orElse("").lines().filter(line -> line.startsWith("SigIgn:"))
                .anyMatch(line -> (Long.parseUnsignedLong(line.split("\\s+")[1], 16) & SIGINT) != 0);
    }
}

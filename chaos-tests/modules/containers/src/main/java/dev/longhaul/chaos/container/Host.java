package dev.longhaul.chaos.container;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The operating system of the harness, and the only way to the facilities that Linux alone has. With the system
 * property {@code longhaul.linux=false}, Longhaul behaves on Linux as it does on macOS.
 */
public final class Host {
    /** The system property that switches the Linux-only facilities off when it is {@code false}. */
    public static final String LINUX = "longhaul.linux";
    /** The message for everything that cannot run on native Windows. */
    public static final String NEEDS_WSL = "on Windows, real clusters need WSL2: run Longhaul in a WSL2 shell"
            + " (wsl --install), or simulate with -Dcluster=simulated";

    private Host() {
    }

    /** Whether {@code /proc} and the tools of Linux may be used. */
    public static boolean isLinux() {
        return System.getProperty("os.name").equals("Linux") && !"false".equals(System.getProperty(LINUX));
    }

    /** Whether this is native Windows, which has no {@code sh}. WSL2 counts as Linux. */
    public static boolean isWindows() {
        return System.getProperty("os.name").startsWith("Windows");
    }

    /** A path below {@code /proc}, such as {@code 12/environ}; empty on other systems than Linux. */
    public static Optional<Path> proc(String path) {
        return isLinux() ? Optional.of(Path.of("/proc", path)) : Optional.empty();
    }

    /** The text of a file below {@code /proc}; empty on other systems, or if the file is gone or unreadable. */
    public static Optional<String> readProc(String path) {
        Optional<Path> file = proc(path);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        // Files.readString begins with a read of one byte, after which a numeric sysctl reports its end.
        try (Reader reader = Files.newBufferedReader(file.get())) {
            StringWriter text = new StringWriter();
            reader.transferTo(text);
            return Optional.of(text.toString());
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}

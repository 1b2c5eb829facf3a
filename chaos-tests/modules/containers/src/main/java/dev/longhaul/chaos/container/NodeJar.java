package dev.longhaul.chaos.container;

import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Where the node's code is that this harness came with. */
public final class NodeJar {
    /** The class that is started. */
    public static final String MAIN = "dev.longhaul.node.Main";
    /** Folder of resources that are files of {@code node/}: what its image is built of. */
    public static final String FILES = "dev/longhaul/node/image/";
    /** Among them: flags of every node's JVM. */
    public static final String FLAGS = "jvm.options";
    static final String NAME = "longhaul-node.jar";
    /** Holds the whole harness, with the node and the link server. */
    private static final String HARNESS = "longhaul.jar";

    private NodeJar() {
    }

    /** The jar or folder of the node's own classes. */
    public static Path code() {
        return code(MAIN);
    }

    static Path code(String mainClass) {
        try {
            Class<?> main = Class.forName(mainClass, false, NodeJar.class.getClassLoader());
            return Path.of(main.getProtectionDomain().getCodeSource().getLocation().toURI()).toAbsolutePath();
        } catch (ClassNotFoundException | URISyntaxException e) {
            throw new EngineException(mainClass + " is not on the class path: " + e.getMessage(), e);
        }
    }

    /** The jar that has the node and all it needs; empty where the build has not come to it. */
    public static Optional<Path> whole() {
        return whole(MAIN, NAME);
    }

    /** The jar that has this class and all it needs: the one with this name, or the harness. */
    static Optional<Path> whole(String mainClass, String name) {
        Path code = code(mainClass);
        if (!Files.isRegularFile(code)) {
            return Optional.empty();
        }
        Path beside = code.resolveSibling(name);
        return Files.isRegularFile(beside)
                ? Optional.of(beside)
                : Optional.of(code).filter(jar -> jar.endsWith(HARNESS));
    }
}

package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.NodeJar;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The JVM command of the built-in node. It uses the flags in {@code node/jvm.options}, and keeps all files of the JVM
 * in the run's temporary directory.
 */
record NodeCommand(NodeClasses classes, Path temporary) {
    /** Writes the flags file that the command refers to. */
    static NodeCommand create(NodeClasses classes, Path temporary) {
        try (InputStream flags = NodeCommand.class.getClassLoader()
                .getResourceAsStream(NodeJar.FILES + NodeJar.FLAGS)) {
            Files.copy(flags, temporary.resolve(NodeJar.FLAGS));
        } catch (IOException e) {
            throw new ClusterFailure("cannot write the JVM options file for the nodes: " + e.getMessage(), e);
        }
        return new NodeCommand(classes, temporary);
    }

    /** The launch of a node, without the node's arguments. */
    Launch launch(String... moreFlags) {
        List<String> line = new ArrayList<>();
        line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        line.add("@" + temporary.resolve(NodeJar.FLAGS));
        line.add("-XX:ErrorFile=" + temporary.resolve("crash-%p.log"));
        line.add("-Djava.io.tmpdir=" + temporary);
        line.addAll(List.of(moreFlags));
        line.addAll(List.of("-cp", classes.path(), NodeJar.MAIN));
        return new Launch("", line, List.of(), Map.of(), Map.of());
    }
}

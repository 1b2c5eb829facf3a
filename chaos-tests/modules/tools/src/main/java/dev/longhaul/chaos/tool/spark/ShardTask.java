package dev.longhaul.chaos.tool.spark;

import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.store.PrivateFile;
import java.io.IOException;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs one shard on a worker. The shard gets its own JVM, because Spark's libraries would replace Longhaul's, and
 * because its output must stay out of Spark's logs. This class is no record, whose text would show the secrets.
 */
public final class ShardTask implements Serializable {
    static final String LOG = "console.log";
    private static final long serialVersionUID = 1;
    private static final int QUOTED_LINES = 8;

    private final String[] command;
    private final String workingDirectory;
    private final PackedFile[] inputs;
    private final HashMap<String, String> secrets;

    /** A shard without a result. Spark logs the message, and only the driver's console shows the output. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;
        final String output;

        Failure(String message, String output) {
            super(message, null, false, false);
            this.output = output;
        }
    }

    /**
     * @param command the main class and its arguments, with paths relative to this process's directory
     * @param files absolute paths; the worker gets the same layout under a private directory
     * @param secrets environment variables
     */
    public ShardTask(List<String> command, Collection<Path> files, Map<String, String> secrets) throws IOException {
        Path here = Path.of("").toAbsolutePath();
        this.command = command.toArray(String[]::new);
        this.workingDirectory = here.getRoot().relativize(here).toString();
        this.inputs = PackedFile.pack(here.getRoot(), files).toArray(PackedFile[]::new);
        this.secrets = new HashMap<>(secrets);
    }

    /** Returns the files of the shard's run directory. A verdict is a result, so a retry can never replace it. */
    List<PackedFile> run(Shard shard, String classPath) throws IOException, InterruptedException {
        Path root = Files.createTempDirectory("longhaul-shard-");
        boolean killed = true;
        try {
            PackedFile.unpack(List.of(inputs), root.resolve(ShardProcess.INPUTS));
            int exit = await(start(shard, classPath, root));
            killed = exit > 128;
            Optional<Path> run = PackedFile.tree(Files.createDirectories(root.resolve("out"))).stream()
                    .filter(file -> file.endsWith("junit.xml")).map(Path::getParent).findFirst();
            if (killed || run.isEmpty()) {
                List<String> lines = new String(Files.readAllBytes(root.resolve(LOG)), StandardCharsets.UTF_8).lines()
                        .toList();
                throw new Failure("shard " + shard + " ended with exit code " + exit + " and no report"
                        + (killed ? ". The worker keeps its partial run in " + root.resolve("out") : ""),
                        String.join("\n", lines.subList(Math.max(0, lines.size() - QUOTED_LINES), lines.size())));
            }
            Files.move(root.resolve(LOG), run.get().resolve(LOG));
            return PackedFile.pack(run.get(), PackedFile.tree(run.get()));
        } finally {
            List<Path> files = PackedFile
                    .tree(killed ? Files.createDirectories(root.resolve(ShardProcess.INPUTS)) : root);
            for (int i = files.size() - 1; i >= 0; i--) {
                // After a kill, the janitor starts a JVM, which needs its working directory.
                if (!killed || !Files.isDirectory(files.get(i))) {
                    Files.deleteIfExists(files.get(i));
                }
            }
        }
    }

    private Process start(Shard shard, String classPath, Path root) throws IOException {
        List<String> line = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED", "-D" + ShardProcess.ROOT + "=" + root, "-cp", classPath));
        line.addAll(List.of(command));
        line.addAll(List.of("-D" + Shard.SETTING + "=" + shard, "--runs=" + root.resolve("out")));
        ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true)
                .redirectOutput(PrivateFile.ensure(root.resolve(LOG)).toFile())
                .directory(
                        Files.createDirectories(root.resolve(ShardProcess.INPUTS).resolve(workingDirectory)).toFile());
        builder.environment().putIfAbsent("TESTCONTAINERS_RYUK_DISABLED", "true");
        builder.environment().putAll(secrets);
        return builder.start();
    }

    private static int await(Process process) throws IOException, InterruptedException {
        try {
            return process.waitFor();
        } finally {
            process.getOutputStream().close();
        }
    }
}

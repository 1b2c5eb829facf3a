package dev.longhaul.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A process that has played its {@link Rehearsal} before anybody needs it, and becomes the node that it is told to be: started with
 * {@code --spare FOLDER} as its last arguments. Until it is told it has neither a data directory nor an address.
 */
final class Spare {
    static final String FLAG = "--spare";
    /** Appears in the folder when it has rehearsed, or has stopped being a node. */
    private static final String WAITING = "waiting";

    private final BufferedReader input;

    /** Starts a node. */
    interface Start {
        void node(String[] arguments) throws IOException;
    }

    /** @param in has the arguments of a node, a line each, and an empty one */
    Spare(InputStream in) {
        input = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    /**
     * Rehearses in a folder of its own, and then is what it is told to be: a node, and with {@code --spare FOLDER} again one that waits. Returns at the
     * end of the input; a node goes on then.
     *
     * @param stop ends the node that was started last, if it runs
     */
    void serve(Path folder, Start start, Runnable stop) throws IOException {
        rehearse(folder);
        waits(folder);
        for (Optional<String[]> told = next(); told.isPresent(); told = next()) {
            String[] arguments = told.get();
            stop.run();
            if (arguments.length == 2 && arguments[0].equals(FLAG)) {
                // now, and not while the next node is timed
                System.gc();
                waits(Path.of(arguments[1]));
            } else {
                start.node(arguments);
            }
        }
    }

    private static void rehearse(Path folder) {
        NodeConfig config = new ConfigReader(
                Flags.read(new String[]{"0", "--" + Key.DATA_DIR.text(), folder.toString()})).toConfig();
        try (Rehearsal rehearsal = new Rehearsal(config, () -> {})) {
            rehearsal.await();
        } catch (InterruptedException nobodyDoes) {
            Thread.currentThread().interrupt();
        }
    }

    private static void waits(Path folder) throws IOException {
        Files.write(Files.createDirectories(folder).resolve(WAITING), new byte[0]);
    }

    /** Empty if the input ends before the empty line. */
    private Optional<String[]> next() throws IOException {
        List<String> arguments = new ArrayList<>();
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            if (line.isEmpty()) {
                return Optional.of(arguments.toArray(String[]::new));
            }
            arguments.add(line);
        }
        return Optional.empty();
    }
}

package dev.longhaul.chaos.tool.manual;

import dev.longhaul.chaos.runner.StopSignal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The client's side of {@code longhaul exec}: runs a command with the {@code docker} program, on this terminal. */
public final class RegionCommand {
    private final String container = "longhaul-exec-" + UUID.randomUUID();
    private final Reply access;

    private RegionCommand(Reply access) {
        this.access = access;
    }

    /**
     * Runs a command in a new container, and returns its exit code.
     *
     * @param image an image or a service; empty for the cluster's default
     * @throws IOException if the command cannot start
     */
    public static int run(Optional<String> cluster, String region, String image, List<String> command)
            throws IOException, InterruptedException {
        Reply access = ControlSocket.ask(ControlDirectory.ofUser(), cluster,
                List.of(ControlSocket.EXEC, region, image));
        if (access.status() != Reply.DONE) {
            throw new IOException(access.text());
        }
        return new RegionCommand(access).run(command);
    }

    private int run(List<String> command) throws IOException, InterruptedException {
        // Without an init process, the command would be process 1 and ignore Ctrl-C.
        List<String> arguments = new ArrayList<>(List.of("run", "--rm", "--init", "--interactive",
                "--tty=" + hasTerminal(), "--name=" + container, "--entrypoint=" + command.get(0)));
        arguments.addAll(access.options());
        arguments.addAll(command.subList(1, command.size()));
        Process process;
        try {
            process = docker(arguments).inheritIO().start();
        } catch (IOException absent) {
            throw new IOException("'longhaul exec' needs the program 'docker'. Install it, or add it to PATH.", absent);
        }
        StopSignal.add(new Thread(() -> stop(process), "longhaul-interrupted"));
        return process.waitFor();
    }

    /** System.console() does not tell in every version of Java. */
    private static boolean hasTerminal() throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-c", "test -t 0 && test -t 1").inheritIO().start().waitFor() == 0;
    }

    private void stop(Process process) {
        try {
            if (process.isAlive()) {
                docker(List.of("rm", "--force", "--volumes", container)).redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().onExit().join();
            }
        } catch (IOException failed) {
            // The container is removed with the cluster.
        }
    }

    private ProcessBuilder docker(List<String> arguments) {
        ProcessBuilder builder = new ProcessBuilder("docker");
        builder.command().addAll(arguments);
        builder.environment().remove("DOCKER_CONTEXT");
        builder.environment().putAll(access.environment());
        return builder;
    }
}

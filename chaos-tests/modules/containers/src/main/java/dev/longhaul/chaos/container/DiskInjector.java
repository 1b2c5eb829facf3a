package dev.longhaul.chaos.container;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The harness's connection to {@code disk-injector.pl}, which runs in a container in one node's PID namespace. The
 * engine closes the script's input when the harness dies, and that ends its faults.
 */
public final class DiskInjector implements AutoCloseable {
    private static final int REPLY_SECONDS = 20;
    private static final String OK = "ok";

    private final Process process;
    private final BlockingQueue<String> replies = new LinkedBlockingQueue<>();
    private volatile boolean running = true;
    private volatile String error = "";

    /**
     * Starts an injector that has no faults yet.
     *
     * @param node the id of the node's running container
     * @param inPod whether that container shares the PID namespace of its pod
     * @param cgroups if not empty, a pattern for the cgroups of the only processes to hit, whenever they start
     * @param hits gets the fault's name and a description of the call, for each call that a fault changes
     */
    DiskInjector(Owner owner, String image, String node, boolean inPod, String cgroups,
            BiConsumer<String, String> hits) {
        List<String> command = List.of("perl", "-e", BuiltImage.script("disk-injector.pl"), inPod ? "pod" : "own",
                cgroups);
        // DAC_OVERRIDE is for the /proc entries of a node that runs as another user.
        process = ClientContainer.start(owner, "the disk injector, which needs perl and the capability SYS_PTRACE,",
                image, new ClientLaunch(List.of(image), command, Map.of("LC_ALL", "C"), Map.of()),
                create -> create.withUser("0").getHostConfig().withNetworkMode("none").withInit(false)
                        .withPidMode("container:" + node).withCapAdd(Capability.SYS_PTRACE, Capability.DAC_OVERRIDE)
                        .withSecurityOpts(securityOptions(create.getHostConfig().getSecurityOpts(),
                                owner.client().inspectContainerCmd(node).exec().getHostConfig())));
        Thread reader = new Thread(() -> read(hits), "longhaul-disk-injector");
        reader.setDaemon(true);
        reader.start();
        awaitReply();
    }

    /** The engine's default AppArmor profile may trace only processes that have the same profile. */
    static List<String> securityOptions(List<String> usual, HostConfig node) {
        boolean otherProfile = Boolean.TRUE.equals(node.getPrivileged()) || Stream.ofNullable(node.getSecurityOpts())
                .flatMap(List::stream).anyMatch(option -> option.matches("apparmor[=:](?!docker-default$).*"));
        return otherProfile ? Stream.concat(usual.stream(), Stream.of("apparmor=unconfined")).toList() : usual;
    }

    private void read(BiConsumer<String, String> hits) {
        try (BufferedReader lines = process.inputReader(); BufferedReader errors = process.errorReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] words = line.split(" ", 3);
                switch (words[0]) {
                    case OK -> replies.add(OK);
                    case "hit" -> hits.accept(words[1], words[2]);
                    default -> error = line.replaceFirst("^error ", "");
                }
            }
            error += errors.lines().collect(Collectors.joining(" "));
        } catch (IOException | UncheckedIOException lost) {
            error = "the connection to the disk injector was lost";
        } finally {
            running = false;
            replies.add(error.isEmpty() ? "the disk injector has exited" : error);
            close();
        }
    }

    private void awaitReply() {
        String reply = EngineException.translating("waiting for the disk injector",
                () -> replies.poll(REPLY_SECONDS, TimeUnit.SECONDS));
        if (!OK.equals(reply)) {
            close();
            throw new EngineException(Objects.requireNonNullElse(reply, "the disk injector does not respond"));
        }
    }

    /**
     * Replaces the active faults. Without any, the injector exits, and removes its container.
     *
     * @param delay the nanoseconds by which syncs are delayed
     * @throws EngineException if the injector has ended, and so injects nothing
     */
    public void set(long delay, List<String> faults) {
        try {
            OutputStream input = process.getOutputStream();
            input.write((delay + " " + String.join(" ", faults) + "\n").getBytes(StandardCharsets.US_ASCII));
            input.flush();
        } catch (IOException exited) {
            // The last reply says why.
        }
        awaitReply();
    }

    /** An injector ends with the node's processes. */
    public boolean running() {
        return running;
    }

    /** Why the injector gave up; empty if it has not. */
    public String error() {
        return error;
    }

    @Override
    public void close() {
        running = false;
        process.destroy();
    }
}

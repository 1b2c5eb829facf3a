package dev.longhaul.chaos.container;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Device;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import dev.longhaul.links.LinkException;
import dev.longhaul.links.packet.RouterClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.testcontainers.containers.output.OutputFrame.OutputType;

/** The container of the packet router. It publishes no port, and exits when the harness disconnects. */
final class RouterContainer extends UnreapedContainer {
    static final String SCRIPT = "packet-router.sh";
    private static final String TUN = "/dev/net/tun";
    private static final int ANSWER_SECONDS = 30;
    private static final int EXIT_SECONDS = 5;
    /** 64 times the default, so that busy nodes do not starve the router. */
    private static final int CPU_SHARES = 65_536;
    private static final int SIGKILL_STATUS = 137;
    /** A packet from the TUN device has a source that is routed elsewhere, which a reverse-path filter rejects. */
    private static final Map<String, String> SYSCTLS = Map.of("net.ipv4.ip_forward", "1",
            "net.ipv4.conf.all.rp_filter", "0", "net.ipv4.conf.default.rp_filter", "0");

    private final RouterClient client = new RouterClient(this::request);
    private LineChannel channel;

    RouterContainer(Owner owner, String image) {
        super(owner, image);
        // If the harness can see this process, it can also see a supervised node, which has the same user.
        owner.engine().harnessUser().ifPresent(user -> withEnv("ROUTER_USER", user));
        withCreateContainerCmdModifier(RouterContainer::configure);
        // Docker ignores a weight that it cannot apply, but Podman may refuse the container.
        if (owner.engine().name().startsWith("Docker")) {
            withCreateContainerCmdModifier(create -> create.getHostConfig().withCpuShares(CPU_SHARES));
        }
    }

    /** Grants what {@link #SCRIPT} needs. */
    static HostConfig permit(HostConfig host) {
        return host.withCapAdd(Capability.NET_ADMIN).withDevices(new Device("rw", TUN, TUN)).withSysctls(SYSCTLS);
    }

    private static void configure(CreateContainerCmd create) {
        create.withEntrypoint("/bin/sh", "-c", BuiltImage.script(SCRIPT)).withStdinOpen(true).withStdInOnce(true);
        permit(create.getHostConfig()).withInit(false)
                .withLogConfig(new LogConfig(LogConfig.LoggingType.JSON_FILE, Map.of("max-size", "1m")));
    }

    /** Starts the router in the networks that it has joined, and waits until it answers. */
    void open() {
        startPublishing(List.of());
        channel = LineChannel.attach(dockerClient, getContainerId(), "the packet router");
        client.clear(0);
    }

    RouterClient client() {
        return client;
    }

    private String request(String command) {
        try {
            return channel.request(command).orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS).join().line();
        } catch (CompletionException silent) {
            throw new LinkException(silent.getCause() instanceof TimeoutException
                    ? "the packet router did not answer within " + ANSWER_SECONDS + " s"
                    : "the packet router has stopped: " + exitReason(), silent);
        }
    }

    private String exitReason() {
        try {
            int status = dockerClient.waitContainerCmd(getContainerId()).start().awaitStatusCode(EXIT_SECONDS,
                    TimeUnit.SECONDS);
            return status == SIGKILL_STATUS
                    ? "it was killed (exit code " + status + "), possibly because the host ran out of memory"
                    : "exit code " + status
                            + getLogs(OutputType.STDERR).lines().findFirst().map(line -> ", " + line).orElse("");
        } catch (RuntimeException unknown) {
            return "its container was removed, or the connection to the container engine was lost";
        }
    }
}

package dev.longhaul.chaos.container;

import com.github.dockerjava.api.model.HostConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Finds out whether a container engine can run the packet router and wire pods to it. */
public final class PacketSupport {
    private static final String PASSED = "passed";
    private static final String SELINUX_FIX = "; if SELinux denies /dev/net/tun, run"
            + " 'sudo setsebool container_use_devices on'";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final List<String> ADDRESSES = List.of("SUBNET=198.18.0.0/28", "ENGINE=198.18.0.1",
            "ROUTER=198.18.0.2", "OWN=198.18.0.3", "FORWARD=7000=198.18.0.4:7000");
    private static final Map<String, Optional<String>> CHECKED = new ConcurrentHashMap<>();

    private PacketSupport() {
    }

    /**
     * Returns the router's image, which is built if necessary, once the engine has shown that it can carry packets.
     *
     * @throws EngineException with the reason and the fix, if packet links are unavailable
     */
    public static Images.Image require(Engine engine, ImageNames names) {
        Images.Image router = Images.router(engine.client(), names);
        check(engine, router).ifPresent(reason -> {
            throw new EngineException(reason + "; run 'sudo modprobe -a tun nf_tables' on the engine's host, and let"
                    + " the engine grant NET_ADMIN" + (engine.usesSelinux() ? SELINUX_FIX : ""));
        });
        return router;
    }

    /**
     * Tests the packet filter that confines Compose services. It needs kernel modules that packet links do not.
     *
     * @throws EngineException with the reason and the fix, if the engine cannot load the filter
     */
    public static void requireComposeFilter(Engine engine, ImageNames names) {
        attempt(engine, require(engine, names), true).ifPresent(reason -> {
            throw new EngineException(reason + "; run 'sudo modprobe nft_reject_inet' on the engine's host");
        });
    }

    /** Returns what {@link #require} would have to pull or build first, as {@link Images#steps} does. */
    public static List<String> steps(Engine engine, ImageNames names) {
        return Images.routerSteps(engine.client(), names);
    }

    /** Returns why the engine cannot carry packets, or empty if it can. The first call starts one container. */
    public static Optional<String> check(Engine engine, Images.Image image) {
        return CHECKED.computeIfAbsent(image.id(), first -> attempt(engine, image, false));
    }

    /** Runs the real scripts. The container has no network and removes itself, so a killed harness leaves nothing. */
    private static Optional<String> attempt(Engine engine, Images.Image image, boolean closed) {
        String script = "(" + BuiltImage.script(RouterContainer.SCRIPT) + ") </dev/null\n[ $? = 0 ] || exit\n"
                + "ip address add $OWN/28 dev tun0\n" + (closed ? "CLOSED=yes\n" : "")
                + BuiltImage.script(PacketPods.SCRIPT) + "echo " + PASSED;
        HostConfig host = RouterContainer.permit(HostConfig.newHostConfig()).withNetworkMode("none");
        try {
            String output = EngineException.translating("starting a container with a TUN device",
                    () -> ContainerCommand.runOnce(engine.client(), engine.newContainer(image.name(), Map.of(), host)
                            .withEntrypoint("/bin/sh", "-c", script).withEnv(ADDRESSES), TIMEOUT));
            return output.strip().endsWith(PASSED)
                    ? Optional.empty()
                    : Optional.of("the engine's kernel failed a test of TUN, policy routing and nftables ("
                            + output.strip().lines().findFirst().orElse("no output") + ")");
        } catch (EngineException refused) {
            return Optional.of(refused.getMessage());
        }
    }
}

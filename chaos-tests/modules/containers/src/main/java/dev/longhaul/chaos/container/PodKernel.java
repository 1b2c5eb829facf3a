package dev.longhaul.chaos.container;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kernel settings of a pod's network namespace. The engine sets them when it creates the pod's idle container, so
 * no container needs a privilege for them.
 *
 * @param sysctls the values to set, by the short names of {@link Sysctls}
 */
record PodKernel(Owner owner, UnreapedContainer holder, boolean hasShell, Map<String, String> sysctls) {
    /** These decide how long TCP waits for a silent peer, so every run records them. */
    private static final List<String> ALWAYS_READ = List.of("tcp_retries2", "tcp_syn_retries", "tcp_keepalive_time",
            "tcp_keepalive_intvl", "tcp_keepalive_probes");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    /** On packet links, the route to the other pods overrides the namespace's congestion control. */
    private static final String SCRIPT = """
            exec 2>/dev/null
            cd /proc/sys
            echo "version=$(cat kernel/osrelease)"
            route=$(ip route | sed -n 's/.* congctl \\([a-z0-9_]*\\).*/\\1/p')
            echo "congestion_control=${route:-$(cat net/ipv4/tcp_congestion_control)}"
            for file; do echo "${file##*/}=$(cat "$file")"; done
            """;

    /** Call this before the idle container starts. */
    void configure() {
        Map<String, String> byFullName = sysctls.keySet().stream()
                .collect(Collectors.toMap(Sysctls::fullName, sysctls::get));
        holder.withCreateContainerCmdModifier(create -> create.getHostConfig().withSysctls(byFullName));
    }

    /** Throws an {@link EngineException} unless the running pod has every sysctl that was set. */
    void verify() {
        if (sysctls.isEmpty()) {
            return;
        }
        if (!hasShell) {
            throw new EngineException("cannot check the sysctls of " + owner.cluster() + ", because the image of"
                    + " -Dimage.node has no known shell. Remove -Dimage.node, or use -Dlinks=packets");
        }
        Map<String, String> actual = read();
        sysctls.forEach((name, value) -> {
            if (!value.equals(actual.get(name))) {
                throw new EngineException("the container engine did not apply " + name + "=" + value + " to a pod of "
                        + owner.cluster() + ": the value is " + actual.getOrDefault(name, "unreadable")
                        + ". Remove the sysctl, or use another engine");
            }
        });
    }

    /** Returns {@code version}, {@code congestion_control} and sysctls, without the values that cannot be read. */
    Map<String, String> read() {
        if (!hasShell) {
            return Map.of();
        }
        Stream<String> files = Stream.concat(ALWAYS_READ.stream(), sysctls.keySet().stream()).distinct()
                .map(name -> Sysctls.fullName(name).replace('.', '/'));
        List<String> command = Stream.concat(Stream.of("sh", "-c", SCRIPT, "sh"), files).toList();
        return ContainerCommand.run(owner.client(), holder.getContainerId(), command, TIMEOUT).printed().lines()
                .filter(line -> line.matches("\\w+=.+")).map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1].replace('\t', ' ')));
    }
}

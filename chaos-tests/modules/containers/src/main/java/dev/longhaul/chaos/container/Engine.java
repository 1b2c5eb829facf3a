package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Info;
import com.github.dockerjava.api.model.Version;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.testcontainers.DockerClientFactory;

/** A container engine that answers: Docker, or what speaks its API. */
public final class Engine {
    /** Label of all that a run makes; its value is the run's own. */
    public static final String LABEL = "dev.longhaul.run";
    /** Environment variable with the run's label in each process of the run. */
    public static final String RUN = "LONGHAUL_RUN";
    /** What the message begins with if the socket of an engine exists and this user may not use it. */
    public static final String NO_PERMISSION = "no permission for the engine's socket ";
    /** Label of what belongs to one cluster; its value is the cluster's name, with a part of the run's label. */
    static final String CLUSTER_LABEL = "dev.longhaul.cluster";

    private static final String RYUK = "TESTCONTAINERS_RYUK_DISABLED";
    private static final String SOCKET = "/var/run/docker.sock";
    private static final int FOUND_WITHIN = 60;
    private static final Map<DockerClient, Optional<OpenFiles>> OPEN_FILES = new ConcurrentHashMap<>();

    private final DockerClient client;
    private final Info info;
    private final PublishedPorts ports;
    private final boolean elsewhere;
    private volatile String name;

    private Engine(DockerClient client, Info info, PublishedPorts ports, boolean elsewhere) {
        this.client = client;
        this.info = info;
        this.ports = ports;
        this.elsewhere = elsewhere;
    }

    /** The same one, taken for one on another kernel: nobody looks for the processes of its containers here. */
    public Engine asIfElsewhere() {
        return new Engine(client, info, ports, true);
    }

    /**
     * Finds the engine as Testcontainers does: {@code DOCKER_HOST}, the usual sockets, rootless ones, Docker Desktop.
     *
     * @throws EngineException if none answers
     */
    public static Engine find() {
        return findWithin(FOUND_WITHIN);
    }

    static Engine findWithin(int seconds) {
        return find(seconds, () -> {
            PublishedPorts.find();
            return DockerClientFactory.instance().client();
        });
    }

    /** By this connection; see {@link #find()}. */
    public static Engine find(Callable<DockerClient> connection) {
        return find(FOUND_WITHIN, connection);
    }

    private static Engine find(int seconds, Callable<DockerClient> connection) {
        if (!Boolean.parseBoolean(System.getenv(RYUK))) {
            throw new EngineException(
                    "set the environment variable " + RYUK + "=true. Longhaul removes its own containers and does not"
                            + " use the Ryuk container (the Maven commands set the variable for you)");
        }
        try {
            return EngineCalls.submit(() -> connect(connection.call())).get(seconds, TimeUnit.SECONDS);
        } catch (ExecutionException silent) {
            if (silent.getCause() instanceof EngineException refused) {
                throw refused;
            }
            throw new EngineException(
                    unreachable(System.getenv().getOrDefault("DOCKER_HOST", SOCKET), silent.getCause()),
                    silent.getCause());
        } catch (TimeoutException slow) {
            throw new EngineException("the container engine was not ready within " + seconds
                    + " s. Check that 'docker info' works", slow);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new EngineException("interrupted while looking for a container engine", interrupted);
        }
    }

    private static Engine connect(DockerClient client) {
        return new Engine(client, client.infoCmd().exec(), PublishedPorts.find(), false);
    }

    static String unreachable(String dockerHost, Throwable failure) {
        File socket = new File(dockerHost.replaceFirst("^unix://", ""));
        return socket.exists() && !socket.canWrite()
                ? NO_PERMISSION + socket + ". Join the 'docker' group (sudo usermod -aG docker $USER), then log"
                        + " in again"
                : "no container engine was found (" + reason(failure) + "). Start Docker or set DOCKER_HOST";
    }

    private static String reason(Throwable failure) {
        String message = Optional.ofNullable(failure.getMessage()).orElse(failure.toString());
        return message.lines().findFirst().orElse("").replaceAll("\\.? *Please see.*", "");
    }

    /** The value of {@code DOCKER_HOST} that leads another program to the engine that {@link #find()} finds. */
    public static String address() {
        find();
        return DockerClientFactory.instance().getTransportConfig().getDockerHost().toString();
    }

    DockerClient client() {
        return client;
    }

    /** Returns the command that creates a container, with Longhaul's limit on open files. */
    CreateContainerCmd newContainer(String image, Map<String, String> labels, HostConfig host) {
        CreateContainerCmd create = client.createContainerCmd(image).withLabels(labels).withHostConfig(host);
        openFiles(image, labels).ifPresent(limit -> limit.applyTo(create));
        return create;
    }

    /** Returns the limit for all containers; empty if the default stays. The first call starts a container. */
    Optional<OpenFiles> openFiles(String image, Map<String, String> labels) {
        return OPEN_FILES.computeIfAbsent(client, first -> OpenFiles.measure(this, image, labels));
    }

    /** For people, for example {@code Docker 20.10.24}. */
    public String name() {
        if (name == null) {
            name = name(
                    EngineException.translating("reading the container engine's version", client.versionCmd()::exec));
        }
        return name;
    }

    static String name(Version version) {
        boolean podman = version.getComponents() != null
                && version.getComponents().stream().anyMatch(part -> part.getName().startsWith("Podman"));
        return (podman ? "Podman " : "Docker ") + version.getVersion();
    }

    /** Whether its containers run on the same kernel as the harness, and not in a VM or on another machine. */
    public boolean onThisKernel() {
        return !elsewhere && Host.isLinux() && System.getProperty("os.version").equals(info.getKernelVersion());
    }

    /**
     * The {@code uid:gid} under which a container must run so that the harness may see and signal its processes. Empty
     * if the harness is root, or if no user helps: the engine runs on another kernel or maps user ids.
     */
    Optional<String> harnessUser() {
        String security = String.valueOf(info.getSecurityOptions());
        if (!onThisKernel() || security.contains("rootless") || security.contains("userns")) {
            return Optional.empty();
        }
        try {
            Map<String, Object> owner = Files.readAttributes(Host.proc("self").orElseThrow(), "unix:uid,gid");
            return Optional.of(owner.get("uid") + ":" + owner.get("gid")).filter(user -> !user.startsWith("0:"));
        } catch (IOException noProc) {
            return Optional.empty();
        }
    }

    /** Whether the engine confines containers with SELinux. */
    public boolean usesSelinux() {
        return String.valueOf(info.getSecurityOptions()).contains("selinux");
    }

    /** A rootless engine can pause containers only if it manages their cgroups, which needs cgroup v2. */
    boolean canPause() {
        return !String.valueOf(info.getSecurityOptions()).contains("rootless")
                || "2".equals(info.getCGroupVersion()) && !"none".equals(info.getCGroupDriver());
    }

    /** The system it runs on, for example {@code Debian GNU/Linux 12 (bookworm), kernel 6.1.0}. */
    public String system() {
        return info.getOperatingSystem() + ", kernel " + info.getKernelVersion();
    }

    /** The cores and memory of the engine's VM or host. */
    public EngineSize size() {
        return new EngineSize(Objects.requireNonNullElse(info.getNCPU(), 1),
                Objects.requireNonNullElse(info.getMemTotal(), 0L));
    }

    /** Where published ports answer. */
    public String host() {
        return ports.host();
    }

    /** The address that ports are published on: loopback, the local bridge, or one that the user named. */
    String publishedOn() {
        return ports.binding();
    }
}

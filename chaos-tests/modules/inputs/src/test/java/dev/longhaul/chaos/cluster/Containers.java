package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.cluster.real.RealBackend;
import dev.longhaul.chaos.cluster.real.RealCluster;
import dev.longhaul.chaos.cluster.runtime.ContainerProvider;
import dev.longhaul.chaos.cluster.runtime.ContainerRuntime;
import dev.longhaul.chaos.cluster.runtime.ContainerSetup;
import dev.longhaul.chaos.cluster.runtime.NodeRuntimes;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.PodSet;
import dev.longhaul.chaos.container.compose.ComposeCli;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.ProcessKind;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.testcontainers.DockerClientFactory;

/**
 * Whether tests can have containers. Where there is no engine they are left out, which is said in one line, unless {@code -Dcontainers=required}:
 * then they fail. {@code -Dcontainers=off} leaves them out in any case.
 */
public final class Containers {
    private static String missing;

    private Containers() {
    }

    /** A container backend; ends the test where there is none. */
    public static Backend open() {
        return open(setup());
    }

    /** A container backend on this engine and these images. */
    public static RealBackend open(ContainerSetup setup) {
        return new RealBackend(new NodeRuntimes.Choice(new ContainerProvider(setup)));
    }

    /** The pods of a cluster in containers. */
    public static PodSet pods(Cluster cluster) {
        return ((ContainerRuntime) ((RealCluster) cluster).runtime()).pods();
    }

    /** The id of the container in which the proxy or the packet router of these pods runs. */
    public static String gateway(PodSet pods) {
        return DockerClientFactory.lazyClient().listContainersCmd().withLabelFilter(List.of(Engine.LABEL)).exec()
                .stream()
                .filter(container -> container.getNetworkSettings().getNetworks().values().stream()
                        .anyMatch(network -> pods.gatewayAddress(0).equals(network.getIpAddress())))
                .findFirst().orElseThrow().getId();
    }

    /** The engine and its images; ends the test where there is none. */
    public static synchronized ContainerSetup setup() {
        String wanted = System.getProperty("containers", "if there is an engine");
        if (missing == null && wanted.equals("off")) {
            missing = "-Dcontainers=off";
            System.out.println("left out: all tests with containers; " + missing);
        }
        if (missing == null) {
            try {
                return ContainerSetup.find(new NodeRuntimes.Options(ImageNames.DEFAULTS));
            } catch (EngineException none) {
                missing = none.getMessage();
                System.out.println("left out: all tests with containers; " + missing);
            }
        }
        return leftOut(missing);
    }

    /** Ends the test: as one that is left out, or, where containers are required, as one that failed. */
    private static <T> T leftOut(String why) {
        if (required()) {
            throw new AssertionError("containers are required: " + why);
        }
        return Assumptions.abort(why);
    }

    /** Ends the test where a tool or an image is missing. */
    public static void require(boolean present, String otherwise) {
        if (!present) {
            leftOut(otherwise);
        }
    }

    /** Ends the test where there is no Docker Compose. */
    public static void requireCompose() {
        try {
            ComposeCli.find();
        } catch (EngineException missing) {
            leftOut(missing.getMessage());
        }
    }

    /** Another system, with the images of {@link #requireImages}. */
    public static DescribedSystem system(String name) {
        setup();
        SystemDescriptor descriptor = SystemFiles.load(name);
        return new DescribedSystem(descriptor, requireImages(descriptor.processes()));
    }

    /** Returns the local image of each process type; ends the test where one is missing. */
    public static List<String> requireImages(List<ProcessKind> kinds) {
        ContainerSetup here = setup();
        List<String> images = new ArrayList<>();
        for (ProcessKind kind : kinds) {
            images.add(requireImage(here.engine(), kind.images(), "no image of " + kind.name()
                    + "; chaos-tests/images/build " + kind.build().orElse("") + " makes one"));
        }
        return images;
    }

    /** Returns the local name of an image. Only a build that requires containers pulls it. */
    public static String requireImage(Engine engine, List<String> names, String otherwise) {
        return required() || Images.steps(engine, names).stream().allMatch(step -> step.startsWith("builds "))
                ? Images.anyOf(engine, names, otherwise).name()
                : leftOut(otherwise);
    }

    private static boolean required() {
        return System.getProperty("containers", "").equals("required");
    }

    public static void requireHelm() {
        require(Stream.of(System.getenv("PATH").split(":")).anyMatch(bin -> Files.isExecutable(Path.of(bin, "helm"))),
                "Helm is not installed");
    }
}

package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.command.PullImageCmd;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.PullResponseItem;
import dev.longhaul.results.record.ImageRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The images of a run, all of them present. One that the run does not need has an empty name. */
public record Images(Image node, Image toxiproxy) {
    /** Built by {@code chaos-tests/images/build} where no registry answers. */
    private static final String OWN_TOXIPROXY = "longhaul/toxiproxy:2.12.0";
    /** Built by that script too; earlier versions of it set no label by which to find it. */
    private static final String OWN_LINKS = "longhaul/links:0.1.0";
    private static final String SUBSTITUTE = "dev.longhaul.substitute";
    /** What to do in a project of others, which has no jar to make an image of. */
    static final String NODE_ELSEWHERE = "run Longhaul once in a source checkout with -Dcluster=containers to build the"
            + " node image, then use -Dimage.node=" + ImageNames.NODE;
    private static final Image UNUSED = new Image("", "", List.of());
    private static final int PULL_MINUTES = 5;

    /**
     * An image as it is named, and what is behind the name now.
     *
     * @param supervisable its entry point, if it is one of this project's node and so has a shell, in which a {@link Supervisor} can start it;
     *        else empty
     * @param substitute whether {@code chaos-tests/images/build} made it, or its base, in place of an official image
     * @param router whether it is an image of the packet router
     * @param digests its registry digests, such as {@code postgres@sha256:...}; usually none if it was built locally
     */
    public record Image(String name, String id, List<String> supervisable, boolean substitute, boolean router,
            List<String> digests) {
        /** An image that is neither a substitute nor a router. */
        public Image(String name, String id, List<String> supervisable) {
            this(name, id, supervisable, false, false, List.of());
        }

        /** The text of its {@link #record()}; empty where there is no image. */
        public String text() {
            return name.isEmpty() ? "" : record().text();
        }

        /** For the record of a run. Only a substitute under a vendor's name is marked. */
        public ImageRecord record() {
            return record(substitute && ImageSource.mayPull(name));
        }

        /** The same for a product, whose substitute is marked under any name. */
        public ImageRecord productRecord() {
            return record(substitute);
        }

        private ImageRecord record(boolean marked) {
            return new ImageRecord(name, id.replace("sha256:", "").substring(0, 12), marked);
        }
    }

    /**
     * Finds, pulls or builds what is needed.
     *
     * @throws EngineException naming the image that cannot be had, and both cures
     */
    public static Images of(Engine engine, ImageNames names) {
        DockerClient client = engine.client();
        Image toxiproxy = names.needsToxiproxy() ? toxiproxy(client, names).get(cure("image.toxiproxy")) : UNUSED;
        if (names.routerOnly()) {
            return new Images(UNUSED, toxiproxy);
        }
        if (names.node().isEmpty()) {
            return new Images(BuiltImage.NODE.on(client, jre(client, names).get(cure("image.jre"))), toxiproxy);
        }
        String cure = BuiltImage.NODE.buildable()
                ? "remove -Dimage.node= so that Longhaul builds the image, or set it to an existing image"
                : NODE_ELSEWHERE;
        return new Images(newestNode(client, names)
                .orElseGet(() -> BuiltImage.used(source(client, names.node(), List.of()).get(cure))), toxiproxy);
    }

    /**
     * What stands between the nodes of a system that is not Longhaul's own: its own link server, which is built if necessary, for that leaves no trace
     * in how such a system fails over; the real Toxiproxy where it was asked for, or where nothing was asked for and the other cannot be had.
     *
     * @throws EngineException if Longhaul's own was asked for and cannot be had, with the cures
     */
    public static Image between(Engine engine, ImageNames names, Image toxiproxy) {
        return between(engine.client(), names, toxiproxy);
    }

    static Image between(DockerClient client, ImageNames names, Image toxiproxy) {
        if (names.choosesPackets()) {
            return router(client, names);
        }
        if (asksForOwnLinks(names)) {
            return names.proxy().map(name -> chosen(client, name, "image.links")).or(() -> earlierLinks(client, names))
                    .orElseGet(() -> BuiltImage.LINKS.on(client, jre(client, names).get(cure("image.jre"))));
        }
        if (names.links().isPresent() || names.toxiproxy().isPresent()) {
            return toxiproxy;
        }
        return earlierLinks(client, names).or(() -> jre(client, names).present()
                .filter(jre -> BuiltImage.LINKS.buildable()).map(jre -> BuiltImage.LINKS.on(client, jre)))
                .orElse(toxiproxy);
    }

    /** The image of the packet router, which is built if necessary. */
    static Image router(DockerClient client, ImageNames names) {
        Image image = names.router().map(name -> chosen(client, name, "image.packets"))
                .orElseGet(() -> BuiltImage.PACKETS.on(client, jre(client, names).get(cure("image.jre"))));
        if (!image.router()) {
            throw new EngineException(image.name() + " is not an image of Longhaul's packet router; remove"
                    + " -Dimage.packets= so that Longhaul builds the image");
        }
        return image;
    }

    private static Image chosen(DockerClient client, String name, String property) {
        return BuiltImage.used(new ImageSource(client, List.of(tagged(name)))
                .get("load the image, or remove -D" + property + "= so that Longhaul builds one"));
    }

    private static boolean asksForOwnLinks(ImageNames names) {
        return names.links().filter(links -> links == LinkServer.LONGHAUL || links == LinkServer.NONE).isPresent();
    }

    /** An image of the link server from any version, where the jar or the base for one of this version is missing. */
    private static Optional<Image> earlierLinks(DockerClient client, ImageNames names) {
        return BuiltImage.LINKS.buildable() && jre(client, names).present().isPresent()
                ? Optional.empty()
                : BuiltImage.LINKS.newest(client).or(() -> present(client, OWN_LINKS));
    }

    /** What a run has to do to have one of these images, as phrases such as "pulls postgres:15". Pulls and builds nothing. */
    public static List<String> steps(Engine engine, List<String> names) {
        return new ImageSource(engine.client(), names).steps();
    }

    /** The same for the images that every run needs. */
    public static List<String> steps(Engine engine, ImageNames names) {
        return steps(engine.client(), names);
    }

    static List<String> steps(DockerClient client, ImageNames names) {
        if (names.routerOnly()) {
            return routerSteps(client, names);
        }
        List<String> steps = new ArrayList<>(names.needsToxiproxy() ? toxiproxy(client, names).steps() : List.of());
        if (names.node().isEmpty()) {
            steps.addAll(jre(client, names).stepsToBuild(BuiltImage.NODE));
        } else if (newestNode(client, names).isEmpty()) {
            steps.addAll(source(client, names.node(), List.of()).steps());
        }
        if (asksForOwnLinks(names) && names.proxy().isPresent()) {
            steps.addAll(source(client, names.proxy(), List.of()).steps());
        } else if (asksForOwnLinks(names) && (names.node().isEmpty() && BuiltImage.LINKS.buildable()
                || earlierLinks(client, names).isEmpty())) {
            steps.addAll(jre(client, names).stepsToBuild(BuiltImage.LINKS));
        }
        if (names.choosesPackets()) {
            steps.addAll(routerSteps(client, names));
        }
        return steps.stream().distinct().toList();
    }

    static List<String> routerSteps(DockerClient client, ImageNames names) {
        return names.router().isPresent()
                ? source(client, names.router(), List.of()).steps()
                : jre(client, names).stepsToBuild(BuiltImage.PACKETS);
    }

    /** The first of these images that is there. */
    public static Optional<Image> there(Engine engine, List<String> names) {
        return new ImageSource(engine.client(), names).present();
    }

    /**
     * The first of these images that is there, or else the first that can be pulled, or else one that a run builds. No {@code longhaul/*} is pulled.
     *
     * @param cure what helps where none can be had
     * @throws EngineException with that
     */
    public static Image anyOf(Engine engine, List<String> names, String cure) {
        return new ImageSource(engine.client(), names).get(cure);
    }

    /** Like {@link #anyOf(Engine, List, String)}, for a platform such as {@code linux/amd64}; empty for any. */
    public static Image anyOf(Engine engine, List<String> names, String platform, String cure) {
        return new ImageSource(engine.client(), names).get(platform.isEmpty() ? null : platform, cure);
    }

    private static Optional<Image> newestNode(DockerClient client, ImageNames names) {
        return names.node().filter(ImageNames.NODE::equals).flatMap(name -> BuiltImage.NODE.newest(client));
    }

    private static ImageSource toxiproxy(DockerClient client, ImageNames names) {
        return source(client, names.toxiproxy(), List.of(ImageNames.TOXIPROXY, OWN_TOXIPROXY));
    }

    private static ImageSource jre(DockerClient client, ImageNames names) {
        return source(client, names.jre(), BuiltImage.NODE.bases());
    }

    private static ImageSource source(DockerClient client, Optional<String> chosen, List<String> usual) {
        return new ImageSource(client, chosen.map(name -> List.of(tagged(name))).orElse(usual));
    }

    private static String cure(String property) {
        return "build the images with chaos-tests/images/build in a source checkout, or specify an existing image with -D"
                + property + "=";
    }

    /** With the tag that is meant where a name has neither tag nor digest: the engine would pull all that there are. */
    static String tagged(String name) {
        boolean exact = name.contains("@") || name.substring(name.lastIndexOf('/') + 1).contains(":");
        return exact ? name : name + ":latest";
    }

    static Optional<Image> present(DockerClient client, String name) {
        return EngineException.translating("looking for image " + name, () -> {
            try {
                InspectImageResponse found = client.inspectImageCmd(name).exec();
                ContainerConfig config = found.getConfig();
                Map<String, String> labels = config == null || config.getLabels() == null
                        ? Map.of()
                        : config.getLabels();
                boolean node = "node".equals(labels.get(BuiltImage.LABEL)) && config.getEntrypoint() != null;
                return Optional.of(new Image(name, found.getId(), node ? List.of(config.getEntrypoint()) : List.of(),
                        labels.containsKey(SUBSTITUTE), "packets".equals(labels.get(BuiltImage.LABEL)),
                        Objects.requireNonNullElse(found.getRepoDigests(), List.of())));
            } catch (NotFoundException missing) {
                return Optional.empty();
            }
        });
    }

    /** Keeps what the registry's answer says of errors: it ends well all the same. */
    private static final class Pull extends ResultCallback.Adapter<PullResponseItem> {
        private volatile String failure = "the image is still missing after the pull";

        @Override
        public void onNext(PullResponseItem item) {
            if (item.getErrorDetail() != null && item.getErrorDetail().getMessage() != null) {
                failure = item.getErrorDetail().getMessage();
            }
        }
    }

    /** @param platform null for the engine's own */
    static String pull(DockerClient client, String name, String platform) {
        System.err.println("pulling image " + name + ", which may take minutes");
        try {
            PullImageCmd command = client.pullImageCmd(name);
            Pull pull = (platform == null ? command : command.withPlatform(platform)).exec(new Pull());
            return pull.awaitCompletion(PULL_MINUTES, TimeUnit.MINUTES)
                    ? firstLine(pull.failure)
                    : "timed out after " + PULL_MINUTES + " minutes";
        } catch (RuntimeException refused) {
            return firstLine(String.valueOf(refused.getMessage()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new EngineException("interrupted while pulling " + name, interrupted);
        }
    }

    private static String firstLine(String text) {
        return text.strip().lines().findFirst().orElse("refused");
    }
}

package dev.longhaul.chaos.container;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.BuildImageCmd;
import com.github.dockerjava.api.model.Image;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The images that a run builds on an official base. Each tag is a digest of the inputs, so it is never stale. */
enum BuiltImage {
    NODE("node", NodeJar.MAIN, NodeJar.NAME),
    LINKS("links", "dev.longhaul.links.embedded.Main", "longhaul-links.jar"),
    PACKETS("packets", "", ""),
    PATRONI("patroni", "", "");

    /** Each Dockerfile sets this label to the kind of its image. */
    static final String LABEL = "dev.longhaul.image";
    private static final String DOCKERFILES = "dev/longhaul/chaos/container/";
    private static final int DIGITS = 12;
    private static final int BUILD_MINUTES = 15;
    /** Somebody may have pinned a younger image, or use it between two clusters. */
    private static final Duration KEPT = Duration.ofDays(30);
    /** Ids of the images that this process has used. */
    private static final Set<String> USED = ConcurrentHashMap.newKeySet();

    private final String kind;
    private final String main;
    private final String jar;

    BuiltImage(String kind, String main, String jar) {
        this.kind = kind;
        this.main = main;
        this.jar = jar;
    }

    /** The image that a descriptor means by one of these names. */
    static Optional<BuiltImage> named(List<String> names) {
        return Optional.of(PATRONI).filter(patroni -> names.contains("longhaul/patroni:4.1.5"));
    }

    String repository() {
        return "longhaul/" + kind;
    }

    /** The images on which it can be built, the official one first. A mirror may have only the unpinned JRE. */
    List<String> bases() {
        return this == PATRONI
                ? List.of("postgres:15-bookworm", "longhaul/postgres:15")
                : List.of(ImageNames.JRE, "eclipse-temurin:25-jre", "longhaul/jre:25");
    }

    /** False if its jar is missing, as in a project that only depends on Longhaul's modules. */
    boolean buildable() {
        return jar.isEmpty() || NodeJar.whole(main, jar).isPresent();
    }

    /** The image of this version on this base, if the engine has it. */
    Optional<Images.Image> present(DockerClient client, Images.Image base) {
        return buildable() ? Images.present(client, tag(base, files())) : Optional.empty();
    }

    /** The image of this version on a base that the engine has; builds it if necessary. */
    Images.Image on(DockerClient client, Images.Image base) {
        Map<String, byte[]> files = files();
        String name = tag(base, files);
        return used(Images.present(client, name).orElseGet(() -> {
            build(client, name, base, files);
            removeOld(client);
            return Images.present(client, name)
                    .orElseThrow(() -> new EngineException("the image " + name
                            + " is missing although its build succeeded"));
        }));
    }

    private Map<String, byte[]> files() {
        Map<String, byte[]> files = new TreeMap<>();
        try {
            if (this == NODE) {
                files.put("Dockerfile", resource(NodeJar.FILES + "Dockerfile"));
                files.put(NodeJar.FLAGS, resource(NodeJar.FILES + NodeJar.FLAGS));
            } else {
                files.put("Dockerfile", resource(DOCKERFILES + kind + ".Dockerfile"));
            }
            if (this == PACKETS) {
                files.put(RouterJar.NAME, RouterJar.bytes());
            }
            if (!jar.isEmpty()) {
                files.put(jar, Files.readAllBytes(NodeJar.whole(main, jar).orElseThrow(this::noJar)));
            }
            return files;
        } catch (IOException e) {
            throw new EngineException("cannot read a file needed to build the image " + repository() + ": "
                    + e.getMessage(), e);
        }
    }

    private EngineException noJar() {
        return new EngineException("cannot build an image, because " + jar + " was not found next to "
                + NodeJar.code(main) + ". In a source checkout, run 'mvn package -DskipTests' first. Otherwise, "
                + (this == NODE ? Images.NODE_ELSEWHERE : "use Toxiproxy with -Dlinks=toxiproxy"));
    }

    /** A shell script that runs in one of these images. */
    static String script(String name) {
        return new String(EngineException.translating("reading " + name, () -> resource(DOCKERFILES + name)),
                StandardCharsets.UTF_8);
    }

    private static byte[] resource(String path) throws IOException {
        try (InputStream in = BuiltImage.class.getClassLoader().getResourceAsStream(path)) {
            return in.readAllBytes();
        }
    }

    private String tag(Images.Image base, Map<String, byte[]> files) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(base.id().getBytes(StandardCharsets.US_ASCII));
            files.values().stream().map(BuiltImage::checksums).forEach(digest::update);
            return repository() + ":" + HexFormat.of().formatHex(digest.digest()).substring(0, DIGITS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Without the optimizing compiler, SHA-256 needs seconds for the harness's jar. These two need milliseconds. */
    private static byte[] checksums(byte[] file) {
        ByteBuffer sums = ByteBuffer.allocate(3 * Long.BYTES).putLong(file.length);
        for (Checksum sum : List.of(new CRC32(), new CRC32C())) {
            sum.update(file);
            sums.putLong(sum.getValue());
        }
        return sums.array();
    }

    /** Calls the engine directly, because Testcontainers would pull the base under a name of its own choice. */
    private void build(DockerClient client, String name, Images.Image base, Map<String, byte[]> files) {
        if (this == PATRONI || this == PACKETS) {
            System.err.println("building image " + name + " on " + base.name() + ", which may take minutes");
        }
        try {
            Path context = Files.createTempDirectory("longhaul-image");
            try {
                fill(context, files);
                BuildImageCmd command = client.buildImageCmd(context.toFile());
                BuildProxies.arguments(System.getenv()).forEach(command::withBuildArg);
                command.withTags(Set.of(name)).withPull(false).withForcerm(true)
                        .withBuildArg(this == NODE ? "JRE" : "BASE", base.name()).start()
                        .awaitImageId(BUILD_MINUTES, TimeUnit.MINUTES);
            } finally {
                try (Stream<Path> written = Files.list(context)) {
                    Stream.concat(written.toList().stream(), Stream.of(context)).forEach(p -> p.toFile().delete());
                }
            }
        } catch (IOException | RuntimeException e) {
            throw new EngineException("cannot build the image " + repository() + " from " + base.name() + ": "
                    + reason(e) + "; " + cure(), e);
        }
    }

    /** The engine quotes the whole command that failed, and the router's Dockerfile has only one. */
    private String reason(Exception failure) {
        String message = String.valueOf(failure.getMessage());
        return this == PACKETS && message.contains("apt-get") ? "apt could not install iproute2 and nftables" : message;
    }

    private void fill(Path context, Map<String, byte[]> files) throws IOException {
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            // Whatever the umask is, any user of the image may read it.
            Files.write(context.resolve(file.getKey()), file.getValue()).toFile().setReadable(true, false);
        }
        if (this == PATRONI) {
            Optional<Path> trusted = Stream
                    .of(System.getenv("SSL_CERT_FILE"), "/etc/ssl/certs/ca-certificates.crt", "/etc/ssl/cert.pem")
                    .filter(Objects::nonNull).map(Path::of).filter(Files::isRegularFile).findFirst();
            Files.write(context.resolve("host-certificates.pem"),
                    trusted.isPresent() ? Files.readAllBytes(trusted.get()) : new byte[0]);
        }
    }

    private String cure() {
        return switch (this) {
            case NODE -> "choose another base image with -Dimage.jre=, or a complete node image with -Dimage.node=";
            case LINKS -> "choose another base image with -Dimage.jre=, or use Toxiproxy with -Dlinks=toxiproxy";
            case PACKETS -> "let containers reach a package mirror (behind a proxy, set 'proxies' in"
                    + " ~/.docker/config.json), or load the image from another machine and select it with"
                    + " -Dimage.packets=";
            case PATRONI ->
                "the build downloads Debian and Python packages, so check that containers can reach the network";
        };
    }

    /** The image that was built last, of any version. */
    Optional<Images.Image> newest(DockerClient client) {
        return newest(all(client)).flatMap(tag -> Images.present(client, tag)).map(BuiltImage::used);
    }

    Optional<String> newest(List<Image> images) {
        return images.stream().sorted(Comparator.comparing(Image::getCreated).reversed()).flatMap(BuiltImage::tags)
                .filter(tag -> ImageSource.onDockerHub(tag).startsWith(repository() + ":")).findFirst();
    }

    private static Stream<String> tags(Image image) {
        return Stream.ofNullable(image.getRepoTags()).flatMap(Stream::of);
    }

    private List<Image> all(DockerClient client) {
        return EngineException.translating("looking for images of " + repository(),
                () -> client.listImagesCmd().withLabelFilter(Map.of(LABEL, kind)).exec());
    }

    private void removeOld(DockerClient client) {
        for (Image image : all(client)) {
            tags(image).filter(tag -> isOld(tag, image.getId(), image.getCreated(), Instant.now())).forEach(tag -> {
                try {
                    client.removeImageCmd(tag).exec();
                } catch (RuntimeException inUse) {
                    // Another run uses it; a later build removes it.
                }
            });
        }
    }

    /** Whether a run built this image long ago; {@code created} is in seconds since 1970. */
    boolean isOld(String tag, String id, long created, Instant now) {
        return ImageSource.onDockerHub(tag).matches(repository() + ":[0-9a-f]{" + DIGITS + "}")
                && created < now.minus(KEPT).getEpochSecond() && !USED.contains(id);
    }

    /** Keeps this process from removing the image. */
    static Images.Image used(Images.Image image) {
        USED.add(image.id());
        return image;
    }
}

package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.Installation.Place;
import dev.longhaul.chaos.product.descriptor.ClientProgram;
import dev.longhaul.chaos.product.descriptor.Forms;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.request.Trust;
import dev.longhaul.results.record.Reason;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/**
 * Decides whether the connections to an existing cluster use TLS. Nothing leaves this machine unencrypted unless the
 * cluster's file says so.
 */
final class Encryption {
    static final String CERTIFICATE = "certificate";
    private static final String ADDRESS = "address";
    private static final String HTTPS = "https://";
    private static final List<String> PLAIN_SCHEMES = List.of("http://", "tcp://");
    private static final String POSTGRES = "jdbc:postgresql:";
    private static final Pattern OWN_SSL_MODE = Pattern.compile("[?&]ssl(mode)?(=|&|$)");
    private static final Pattern OWN_TRUST = Pattern.compile("[?&]ssl(rootcert|factory)=");
    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
    private static final long RETRY_MILLIS = 100;

    private final Fields file;
    private final List<Fields> nodes;
    private final List<Place> places;
    private final SystemDescriptor system;
    private final Optional<Path> certificate;
    private final Mode mode;
    private final SSLContext context;

    private enum Mode {
        REQUIRED,
        /** Addresses without a scheme are all on this machine. */
        PREFERRED,
        /** Every address has a plain scheme. */
        WAIVED
    }

    /**
     * Reads the decision from the file, without connecting.
     *
     * @param places the resolved {@code nodes}
     * @throws ProfileException if the file contradicts itself, or if Longhaul cannot ensure TLS where it is required
     */
    Encryption(Fields file, Path folder, List<Fields> nodes, List<Place> places, SystemDescriptor system) {
        this.file = file;
        this.nodes = nodes;
        this.places = places;
        this.system = system;
        certificate = Forms.optional(file, CERTIFICATE, key -> UserPaths.find(file.text(key), Optional.of(folder)));
        mode = mode();
        refuseUnknownEncryption();
        context = loadContext();
    }

    private static boolean isHttps(Fields node) {
        return node.text(ADDRESS).startsWith(HTTPS);
    }

    private static boolean isPlain(Fields node) {
        return PLAIN_SCHEMES.stream().anyMatch(node.text(ADDRESS)::startsWith);
    }

    private Mode mode() {
        boolean anyPlain = nodes.stream().anyMatch(Encryption::isPlain);
        if (anyPlain && certificate.isPresent()) {
            throw file.error(CERTIFICATE, "a certificate is set, but an address starts with http:// or tcp://. Remove"
                    + " that scheme, or this key.");
        }
        Optional<Fields> https = nodes.stream().filter(Encryption::isHttps).findFirst();
        if (https.isPresent() && anyPlain) {
            throw https.get().error(ADDRESS,
                    "this node uses HTTPS but others do not. Use the same scheme for all nodes.");
        }
        if (https.isPresent() && !system.protocol().overTls()) {
            throw https.get().error(ADDRESS, "Longhaul connects to " + system.name() + " through "
                    + system.protocol().name() + ", not HTTPS. Remove https:// from the address.");
        }
        Optional<Fields> exposed = exposedNode();
        if (exposed.isPresent() && anyPlain) {
            throw exposed.get().error(ADDRESS, "this address has no scheme, so it needs TLS, but other nodes do not use"
                    + " TLS. Use the same scheme for all nodes, such as https:// or http://.");
        }
        if (https.isPresent() || certificate.isPresent() || exposed.isPresent()) {
            return Mode.REQUIRED;
        }
        return nodes.stream().allMatch(Encryption::isPlain) ? Mode.WAIVED : Mode.PREFERRED;
    }

    /** Returns a node whose traffic can leave this machine, and whose address does not waive TLS. */
    private Optional<Fields> exposedNode() {
        return IntStream.range(0, nodes.size()).filter(node -> !staysLocal(places.get(node))).mapToObj(nodes::get)
                .filter(node -> !isPlain(node)).findFirst();
    }

    private boolean staysLocal(Place node) {
        // Only a library that discovers further nodes needs to run inside a region.
        boolean discoversNodes = system.program().filter(ClientProgram::inRegion).isPresent();
        boolean namesOtherHosts = system.connect().filter(url -> !url.text().matches(".*[/@]\\$\\{address}([/?;].*)?"))
                .isPresent();
        return node.address().getAddress().isLoopbackAddress() && !discoversNodes && !namesOtherHosts;
    }

    /** Longhaul can turn TLS on only for HTTP and PostgreSQL. */
    private void refuseUnknownEncryption() {
        if (mode != Mode.REQUIRED || nodes.stream().anyMatch(Encryption::isHttps)) {
            return;
        }
        boolean otherDriver = system.connect().filter(url -> !url.text().startsWith(POSTGRES)).isPresent();
        if (!otherDriver && system.program().isEmpty()) {
            return;
        }
        String client = otherDriver ? "JDBC driver" : "client program";
        if (certificate.isPresent()) {
            throw file.error(CERTIFICATE,
                    "Longhaul cannot pass a certificate to this " + client
                            + ". Set up TLS there, and remove this key.");
        }
        throw exposedNode().orElseThrow().error(ADDRESS, "the " + client + " can connect beyond this machine, and"
                + " Longhaul cannot tell whether it encrypts its secrets. Set up TLS there, or accept unencrypted"
                + " connections. Then start each address with tcp://.");
    }

    private SSLContext loadContext() {
        try {
            return Trust.of(certificate);
        } catch (IOException missing) {
            throw file.error(CERTIFICATE, "cannot read the certificate file '" + file.text(CERTIFICATE) + "'");
        } catch (GeneralSecurityException other) {
            throw file.error(CERTIFICATE, "'" + file.text(CERTIFICATE) + "' contains no certificate. Use a PEM file"
                    + " with BEGIN CERTIFICATE and END CERTIFICATE lines.");
        }
    }

    /** Returns the JDBC URL. By default, PostgreSQL's driver would verify nothing, and fall back to plain text. */
    Optional<Template> jdbcUrl() {
        return system.connect()
                .map(url -> mode == Mode.REQUIRED && url.text().startsWith(POSTGRES) ? secure(url) : url);
    }

    private Template secure(Template url) {
        boolean hasOwnMode = OWN_SSL_MODE.matcher(url.text()).find();
        boolean hasOwnTrust = OWN_TRUST.matcher(url.text()).find();
        String text = hasOwnMode ? url.text() : withParameter(url.text(), "sslmode", "verify-full");
        if (!hasOwnTrust && certificate.isPresent()) {
            text = withParameter(text, "sslrootcert", certificate.get().toAbsolutePath().toString());
        } else if (!hasOwnTrust && !hasOwnMode) {
            text = withParameter(text, "sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
        }
        return Template.of(text, url.names().toList());
    }

    private static String withParameter(String url, String name, String value) {
        return url + (url.contains("?") ? "&" : "?") + name + "=" + Template.spelling("url").apply(value);
    }

    /** Returns the context for HTTPS, or nothing for plain HTTP. This connects only if the file leaves it open. */
    Optional<SSLContext> https() throws InterruptedException {
        if (mode == Mode.REQUIRED) {
            return Optional.of(context);
        }
        if (mode == Mode.WAIVED || !system.protocol().overTls()) {
            return Optional.empty();
        }
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        for (int node = 0; node < nodes.size(); node++) {
            if (!isPlain(nodes.get(node)) && !servesPlainHttp(places.get(node), deadline)) {
                return Optional.of(context);
            }
        }
        return Optional.empty();
    }

    private boolean servesPlainHttp(Place node, long deadline) throws InterruptedException {
        while (System.nanoTime() < deadline) {
            try {
                return system.protocol().isServedWithoutTls(context, node.address());
            } catch (IOException starting) {
                Thread.sleep(RETRY_MILLIS);
            }
        }
        throw new SystemFailure(
                Reason.own("these nodes of " + system.name() + " do not respond: ")
                        .quoting(node.name() + " at " + node.text()));
    }
}

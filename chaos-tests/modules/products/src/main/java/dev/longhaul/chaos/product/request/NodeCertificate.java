package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.container.HostCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/**
 * A certificate for the nodes of a run, signed by nobody else, and its key. The JDK makes one by its program alone, which every JRE has.
 *
 * @param certificate in PEM
 * @param key in PEM, for nobody but nodes
 * @param trust of clients that believe it
 */
public record NodeCertificate(String certificate, String key, SSLContext trust) {
    private static final Map<SortedSet<String>, NodeCertificate> MADE = new ConcurrentHashMap<>();
    private static final String ALIAS = "node";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int LINE = 64;
    private static final int PASSWORD_BYTES = 18;

    /**
     * The one of this process for these hosts.
     *
     * @param hosts names and addresses by which nodes are reached
     */
    public static NodeCertificate of(SortedSet<String> hosts) {
        return MADE.computeIfAbsent(hosts, NodeCertificate::make);
    }

    private static NodeCertificate make(SortedSet<String> hosts) {
        byte[] chance = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(chance);
        String password = Base64.getUrlEncoder().encodeToString(chance);
        try {
            Path folder = Files.createTempDirectory("longhaul-certificate");
            Path file = folder.resolve("node.p12");
            try {
                run(file, password, hosts);
                KeyStore store = KeyStore.getInstance("PKCS12");
                try (InputStream keys = Files.newInputStream(file)) {
                    store.load(keys, password.toCharArray());
                }
                return new NodeCertificate(pem("CERTIFICATE", store.getCertificate(ALIAS).getEncoded()),
                        pem("PRIVATE KEY", store.getKey(ALIAS, password.toCharArray()).getEncoded()),
                        Trust.of(List.of(store.getCertificate(ALIAS))));
            } finally {
                Files.deleteIfExists(file);
                Files.delete(folder);
            }
        } catch (IOException | GeneralSecurityException failed) {
            throw new ClusterFailure("cannot create a TLS certificate for the nodes: " + failed.getMessage(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterFailure("interrupted while creating a TLS certificate", interrupted);
        }
    }

    /** The password is handed over in the environment: others can read a command line. */
    private static void run(Path file, String password, SortedSet<String> hosts)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-dname", "CN=longhaul",
                // the clock of an engine in a VM can be behind this machine's
                "-startdate", "-1d", "-validity", "31",
                "-alias", ALIAS, "-keystore", file.toString(), "-storetype", "PKCS12",
                "-storepass:env", "LONGHAUL_PASSWORD", "-ext",
                "san=" + hosts.stream().map(NodeCertificate::named).collect(Collectors.joining(","))));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("LONGHAUL_PASSWORD", password);
        try {
            HostCommand.Result keytool = HostCommand.run(builder, TIMEOUT);
            if (keytool.status() != 0) {
                throw new IOException(
                        "keytool exited with status " + keytool.status() + ": " + keytool.output().strip());
            }
        } catch (TimeoutException hung) {
            throw new IOException("keytool did not finish within " + TIMEOUT.toMinutes() + " min", hung);
        }
    }

    private static String named(String host) {
        return (host.matches("[0-9.]+|.*:.*") ? "ip:" : "dns:") + host;
    }

    private static String pem(String what, byte[] bytes) {
        return "-----BEGIN " + what + "-----\n"
                + Base64.getMimeEncoder(LINE, new byte[]{'\n'}).encodeToString(bytes) + "\n-----END " + what
                + "-----\n";
    }
}

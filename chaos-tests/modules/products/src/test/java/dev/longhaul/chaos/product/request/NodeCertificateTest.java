package dev.longhaul.chaos.product.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.TreeSet;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NodeCertificateTest {
    private static final char[] PASSWORD = "p".toCharArray();

    /** As a node has it that is given both texts as files. */
    private static SSLContext ofNode(NodeCertificate made) throws GeneralSecurityException, IOException {
        byte[] key = Base64.getMimeDecoder().decode(made.key().replaceAll("-----.*-----", ""));
        PrivateKey own = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key));
        Certificate shown = CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(made.certificate().getBytes(StandardCharsets.US_ASCII)));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("node", own, PASSWORD, new Certificate[]{shown});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    private static int ask(SSLContext trust, int port) throws IOException, InterruptedException {
        return HttpClient.newBuilder().sslContext(trust).build()
                .send(HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port)).build(),
                        BodyHandlers.discarding())
                .statusCode();
    }

    @Tag("long")
    @Test
    void clientsBelieveTheNodesThatShowItAndNobodyElseDoes() throws Exception {
        NodeCertificate made = NodeCertificate.of(new TreeSet<>(List.of("127.0.0.1", "localhost", "n0")));
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(ofNode(made)));
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        try {
            assertEquals(204, ask(made.trust(), server.getAddress().getPort()));
            assertThrows(SSLHandshakeException.class,
                    () -> ask(SSLContext.getDefault(), server.getAddress().getPort()));
        } finally {
            server.stop(0);
        }
    }

    @Tag("long")
    @Test
    void itIsMadeOnceForTheSameHosts() {
        assertSame(NodeCertificate.of(new TreeSet<>(List.of("n1"))), NodeCertificate.of(new TreeSet<>(List.of("n1"))));
    }
}

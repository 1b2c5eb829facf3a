package dev.longhaul.chaos.product.protocol;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/** Finds out whether a node of an existing cluster speaks TLS. Nothing that it sends contains a secret. */
final class TlsCheck {
    private static final int TIMEOUT_MILLIS = 5000;
    /** Some plain servers never answer a handshake. A slow TLS server is safe, because it fails the second check. */
    private static final int LOOPBACK_HANDSHAKE_MILLIS = 500;
    private static final int STATUS_BYTES = "HTTP/1.1 400".length();
    private static final int MAX_RESPONSE_BYTES = 2048;
    private static final Pattern DEMANDS_TLS = Pattern.compile("(?i)\\b(HTTPS|SSL|TLS)\\b");

    private TlsCheck() {
    }

    /**
     * Returns whether a node on this machine fails a TLS handshake, and serves plain HTTP instead.
     *
     * @throws IOException if the node accepts no connection
     */
    static boolean isPlain(SSLContext trust, InetSocketAddress node) throws IOException {
        Optional<IOException> failure = handshake(trust, node, LOOPBACK_HANDSHAKE_MILLIS);
        if (failure.isEmpty() || isAboutCertificate(failure.get())) {
            return false;
        }
        return servesPlainHttp(node);
    }

    /** Says why TLS does not work with a node, and what to do. A node that is down is reported elsewhere. */
    static Optional<String> problem(SSLContext trust, InetSocketAddress node) {
        try {
            return handshake(trust, node, TIMEOUT_MILLIS).map(failure -> describe(failure, node));
        } catch (IOException down) {
            return Optional.empty();
        }
    }

    private static String describe(IOException failure, InetSocketAddress node) {
        String address = node.getHostString() + ":" + node.getPort();
        String failed = "the TLS handshake with " + address + " failed: " + failure.getMessage() + ". ";
        if (isAboutCertificate(failure)) {
            return failed + "Specify the CA certificate (certificate: ca.pem), and use the host name that is in the"
                    + " node's certificate.";
        }
        return failed + "Longhaul sent no request. Enable TLS on the node and use https://" + address
                + ", or write http://" + address + " to send requests and their secrets unencrypted.";
    }

    private static boolean isAboutCertificate(Throwable failure) {
        return failure != null && (failure instanceof CertificateException || isAboutCertificate(failure.getCause()));
    }

    /** Returns the handshake's failure, if any. */
    private static Optional<IOException> handshake(SSLContext trust, InetSocketAddress node, int millis)
            throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(node, TIMEOUT_MILLIS);
            socket.setSoTimeout(millis);
            try {
                HttpConnector.secure(trust, socket, node).close();
                return Optional.empty();
            } catch (IOException failure) {
                return Optional.of(failure);
            }
        }
    }

    private static boolean servesPlainHttp(InetSocketAddress node) {
        try (Socket socket = new Socket()) {
            socket.connect(node, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                    .getBytes(StandardCharsets.US_ASCII));
            String status = read(socket.getInputStream(), STATUS_BYTES);
            if (!status.startsWith("HTTP/")) {
                return false;
            }
            // The TLS listeners of Go, nginx and Apache answer plain HTTP with a 400 that says so.
            return !status.endsWith(" 400")
                    || !DEMANDS_TLS.matcher(read(socket.getInputStream(), MAX_RESPONSE_BYTES)).find();
        } catch (IOException silent) {
            return false;
        }
    }

    private static String read(InputStream response, int bytes) throws IOException {
        return new String(response.readNBytes(bytes), StandardCharsets.US_ASCII);
    }
}

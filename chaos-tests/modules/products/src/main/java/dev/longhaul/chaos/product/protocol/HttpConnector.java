package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.Connector;
import dev.longhaul.chaos.product.request.Dialect;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Asks nodes over HTTP. Redirects are not followed: they name nodes as only other nodes know them. */
final class HttpConnector implements Connector {
    /** Bytes of an answer, at most; a longer one counts as none. */
    static final int MOST_ANSWER = 1 << 20;
    private static final Duration CONNECT_WITHIN = Duration.ofSeconds(2);

    private final Optional<SSLContext> trust;
    private final HttpClient client;
    private final String scheme;

    record Response(int statusCode, Map<String, List<String>> headers, InputStream body) {}

    /** @param trust of nodes; empty: they are asked without TLS */
    HttpConnector(Optional<SSLContext> trust) {
        this.trust = trust;
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_WITHIN);
        trust.ifPresent(builder::sslContext);
        client = builder.build();
        scheme = trust.isPresent() ? "https://" : "http://";
    }

    @Override
    public HttpAnswer ask(InetSocketAddress node, HttpAsked asked, Duration within)
            throws IOException, InterruptedException {
        return read(send(node, asked, Optional.empty(), within));
    }

    /** {@link HttpClient} passes each request between three threads, which takes several times as much CPU time. */
    @Override
    public HttpAnswer poll(InetSocketAddress node, HttpAsked asked, Duration within)
            throws IOException, InterruptedException {
        if (trust.isPresent() || asked.setsHost() || !asked.method().equals("GET") || !asked.body().isEmpty()) {
            return ask(node, asked, within);
        }
        HttpURLConnection connection;
        try {
            connection = (HttpURLConnection) address(node, asked).toURL().openConnection();
            connection.setRequestProperty("Accept", "*/*");
            asked.headers().forEach(connection::setRequestProperty);
        } catch (IllegalArgumentException quotesTheValue) {
            return ask(node, asked, within);
        }
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout((int) within.toMillis());
        connection.setReadTimeout((int) within.toMillis());
        int status = connection.getResponseCode();
        return read(status, status < HttpURLConnection.HTTP_BAD_REQUEST
                ? connection.getInputStream()
                : Objects.requireNonNullElseGet(connection.getErrorStream(), InputStream::nullInputStream));
    }

    @Override
    public HttpAnswer upload(InetSocketAddress node, HttpAsked asked, Path body, Duration within)
            throws IOException, InterruptedException {
        return read(send(node, asked, Optional.of(body), within));
    }

    @Override
    public InputStream download(InetSocketAddress node, HttpAsked asked, Duration within)
            throws IOException, InterruptedException {
        Response response = send(node, asked, Optional.empty(), within);
        if (response.statusCode() / 100 != 2) {
            response.body().close();
            throw new IOException("the request for the backup got status " + response.statusCode());
        }
        // The timeout of a request ends with the response's headers.
        CompletableFuture.delayedExecutor(within.toNanos(), TimeUnit.NANOSECONDS).execute(() -> {
            try {
                response.body().close();
            } catch (IOException closed) {
                // The reader has its own error.
            }
        });
        return response.body();
    }

    private static BodyPublisher text(HttpAsked asked) {
        return asked.body().isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(asked.body());
    }

    private Response send(InetSocketAddress node, HttpAsked asked, Optional<Path> file, Duration within)
            throws IOException, InterruptedException {
        BodyPublisher body = file.isPresent() ? BodyPublishers.ofFile(file.get()) : text(asked);
        HttpRequest.Builder request = HttpRequest.newBuilder().timeout(within).method(asked.method(), body);
        try {
            request.uri(address(node, asked));
            if (asked.setsHost()) {
                return VirtualHostRequest.send(node, trust, asked, file, within);
            }
            asked.headers().forEach(request::header);
        } catch (IllegalArgumentException invalid) {
            // Its message quotes the value, which may be a secret.
            throw new IOException("the path or a header cannot be sent. Encode its variables, as in ${NAME|url} or"
                    + " ${NAME|base64}, and remove headers such as Connection");
        }
        HttpResponse<InputStream> response = client.send(request.build(), BodyHandlers.ofInputStream());
        return new Response(response.statusCode(), response.headers().map(), response.body());
    }

    private URI address(InetSocketAddress node, HttpAsked asked) {
        return URI.create(scheme + node.getHostString() + ":" + node.getPort() + asked.path());
    }

    private static HttpAnswer read(Response response) throws IOException {
        return read(response.statusCode(), response.body()).withHeaders(response.headers());
    }

    private static HttpAnswer read(int status, InputStream body) throws IOException {
        try (body) {
            byte[] bytes = body.readNBytes(MOST_ANSWER + 1);
            if (bytes.length > MOST_ANSWER) {
                throw new IOException("the response is longer than " + MOST_ANSWER + " bytes");
            }
            return HttpAnswer.of(status, new String(bytes, StandardCharsets.UTF_8));
        }
    }

    @Override
    public Transport.Maker clients(Wires wires, Dialect dialect) {
        return (client, idleLost) -> wires.http(new HttpCalls(dialect), trust).of(client, idleLost);
    }

    @Override
    public Optional<String> refusal(InetSocketAddress node) {
        return trust.flatMap(believed -> TlsCheck.problem(believed, node));
    }

    /** Performs the TLS handshake on a connected socket. */
    static Socket secure(SSLContext trust, Socket plain, InetSocketAddress node) throws IOException {
        SSLSocket socket = (SSLSocket) trust.getSocketFactory().createSocket(plain, node.getHostString(),
                node.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }
}

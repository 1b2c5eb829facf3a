package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/**
 * Sends one request with its own {@code Host} header, and streams the response's body. The JDK's clients allow that
 * header only through a system property, which must be set before their first use in the JVM.
 */
final class VirtualHostRequest extends InputStream {
    private static final int BUFFER = 1 << 16;

    private final EmbeddedChannel decoder = new EmbeddedChannel(new HttpResponseDecoder(BUFFER, BUFFER, BUFFER));
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private InputStream wire;
    private InputStream chunk = nullInputStream();
    private boolean complete;

    /** @throws IllegalArgumentException if a header is invalid */
    static HttpConnector.Response send(InetSocketAddress node, Optional<SSLContext> trust, HttpAsked asked,
            Optional<Path> file, Duration within) throws IOException {
        VirtualHostRequest request = new VirtualHostRequest();
        // Unlike a plain socket, a channel's responds to an interrupt.
        Socket plain = SocketChannel.open().socket();
        request.closed.orTimeout(within.toNanos(), TimeUnit.NANOSECONDS).whenComplete((done, late) -> {
            try {
                plain.close();
            } catch (IOException ignored) {
                // The reader has its own error.
            }
        });
        try {
            plain.setTcpNoDelay(true);
            plain.connect(new InetSocketAddress(node.getHostString(), node.getPort()));
            return request.exchange(trust.isPresent() ? HttpConnector.secure(trust.get(), plain, node) : plain, asked,
                    file);
        } catch (IOException | IllegalArgumentException failed) {
            request.close();
            if (request.closed.isCompletedExceptionally()) {
                throw new IOException("request timed out", failed);
            }
            throw failed;
        }
    }

    private HttpConnector.Response exchange(Socket socket, HttpAsked asked, Optional<Path> file) throws IOException {
        byte[] text = (file.isPresent() ? "" : asked.body()).getBytes(StandardCharsets.UTF_8);
        HttpHeaders headers = new DefaultHttpHeaders();
        asked.headers().forEach(headers::set);
        StringBuilder head = new StringBuilder(asked.method() + " " + asked.path() + " HTTP/1.1\r\n");
        headers.set("Connection", "close")
                .set("Content-Length", file.isPresent() ? Files.size(file.get()) : text.length)
                .forEach(header -> head.append(header.getKey()).append(": ").append(header.getValue()).append("\r\n"));
        socket.getOutputStream().write((head + "\r\n").getBytes(StandardCharsets.UTF_8));
        socket.getOutputStream().write(text);
        if (file.isPresent()) {
            Files.copy(file.get(), socket.getOutputStream());
        }
        wire = socket.getInputStream();
        complete = asked.method().equals("HEAD");
        while (true) {
            if (next() instanceof HttpResponse response && response.status().code() >= 200) {
                return new HttpConnector.Response(response.status().code(), response.headers().names().stream()
                        .collect(Collectors.toMap(name -> name, response.headers()::getAll)), this);
            }
        }
    }

    private HttpObject next() throws IOException {
        while (decoder.inboundMessages().isEmpty() && decoder.isOpen()) {
            byte[] bytes = new byte[BUFFER];
            int count = wire.read(bytes);
            if (count < 0) {
                decoder.finish();
            } else {
                decoder.writeInbound(Unpooled.wrappedBuffer(bytes, 0, count));
            }
        }
        HttpObject part = decoder.readInbound();
        if (part == null || part.decoderResult().isFailure()) {
            throw new IOException("the response is incomplete, or is not HTTP");
        }
        return part;
    }

    private InputStream content() throws IOException {
        while (chunk.available() == 0 && !complete) {
            HttpContent part = (HttpContent) next();
            chunk = new ByteArrayInputStream(ByteBufUtil.getBytes(part.content()));
            complete = part instanceof LastHttpContent;
            part.release();
        }
        return chunk;
    }

    @Override
    public int read() throws IOException {
        return content().read();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return content().read(bytes, offset, length);
    }

    @Override
    public void close() {
        closed.complete(null);
    }
}

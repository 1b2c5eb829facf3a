package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AcceptorTest {
    private final AtomicLong now = new AtomicLong();
    private final AtomicInteger served = new AtomicInteger();
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<String> remarks = new CopyOnWriteArrayList<>();
    private Acceptor acceptor;

    @BeforeEach
    void open() {
        acceptor = new Acceptor(group, "rest", new Address("127.0.0.1", 0), 2);
        acceptor.serve(pipeline -> {
            pipeline.addLast(new Idleness(now::get));
            served.incrementAndGet();
        }, pipeline -> RestServer.refuse(pipeline, new Remarks(remarks::add)));
    }

    @AfterEach
    void close() {
        acceptor.close();
        group.shutdownGracefully();
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket("127.0.0.1", acceptor.address().port());
        socket.setSoTimeout(10_000);
        return socket;
    }

    @Test
    void oneTooManyIsToldSoUntilAnotherIsIdle() throws IOException {
        Socket first = connect();
        Awaitility.await().until(() -> served.get() == 1);
        now.incrementAndGet();
        try (first; Socket second = connect(); Socket third = connect()) {
            third.getOutputStream().write("GET /status HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            String told = new String(third.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertTrue(told.startsWith("HTTP/1.1 503 ") && told.contains("the request was not"
                    + " applied; try again"), told);
            assertTrue(remarks.get(0).startsWith("the limit of 4096 client connections"
                    + " has been reached"), remarks.toString());
            assertEquals(2, served.get());
            now.set(Idleness.LEAST);
            try (Socket fourth = connect()) {
                Awaitility.await().until(() -> fourth.isConnected() && served.get() == 3);
                assertEquals(-1, first.getInputStream().read(), "it has been idle for longer than " + second);
            }
        }
    }
}

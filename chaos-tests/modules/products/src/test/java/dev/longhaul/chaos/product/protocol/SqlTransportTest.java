package dev.longhaul.chaos.product.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.product.request.Dialects;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SqlTransportTest {
    private static final String URL = "jdbc:hanging:";
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);

    private final EventLoop loop = new DefaultEventLoop();
    private final CountDownLatch hanging = new CountDownLatch(1);
    private final CompletableFuture<Boolean> abortedOnLoop = new CompletableFuture<>();

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(SqlTransportTest.class.getClassLoader(), new Class<?>[]{type},
                handler));
    }

    /** Its statements hang until their connection is aborted. */
    private Driver driver() {
        Connection connection = fake(Connection.class, (self, method, arguments) -> {
            if (method.getName().equals("abort")) {
                return abortedOnLoop.complete(loop.inEventLoop());
            }
            hanging.countDown();
            abortedOnLoop.get();
            throw new SQLException("aborted", "08000");
        });
        return fake(Driver.class, (self, method, arguments) -> switch (method.getName()) {
            case "acceptsURL" -> URL.equals(arguments[0]);
            case "connect" -> URL.equals(arguments[0]) ? connection : null;
            default -> method.invoke(this, arguments);
        });
    }

    @Test
    void abortingAStatementCannotBlockTheOtherClients() throws Exception {
        Driver driver = driver();
        DriverManager.registerDriver(driver);
        Wires wires = new Wires(loop, System::nanoTime, List.of(List.of(new InetSocketAddress("127.0.0.1", 1))));
        Transport transport = SqlTransport.on(wires, Dialects.of("patroni"), new Drivers(""), address -> URL)
                .of(0, node -> {});
        try {
            loop.submit(() -> transport.send(0, new Transport.Call.Put("key", "value", HOUR), HOUR,
                    fake(Transport.Exchange.class, (self, method, arguments) -> null))).get();
            hanging.await();
            loop.submit(transport::end).get();

            assertThat(abortedOnLoop.get()).isFalse();
        } finally {
            DriverManager.deregisterDriver(driver);
            loop.shutdownGracefully();
        }
    }
}

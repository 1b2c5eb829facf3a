package dev.longhaul.chaos.cluster.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.SharedBackend;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** A cluster that fails before it has nodes. */
@NeedsLinux
class FailedStartIT {
    @Test
    void anErrorClosesTheClusterWithoutASecondFailure() {
        RealBackend backend = (RealBackend) SharedBackend.ofProcesses();
        AtomicReference<Path> data = new AtomicReference<>();
        Error error = new NoClassDefFoundError("a driver");
        SystemUnderTest broken = (SystemUnderTest) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[]{SystemUnderTest.class}, (self, method, arguments) -> {
                    if (method.getName().equals("deploy")) {
                        data.set(Path.of(((Ground) arguments[0]).data(0)));
                        throw error;
                    }
                    return method.invoke(backend.own(), arguments);
                });
        NodeOptions options = new NodeOptions(new Timeouts(150_000_000, 300_000_000, 75_000_000), "all");

        Throwable thrown = catchThrowable(
                () -> backend.cluster(World.load("single-zone"), broken, options, new Streams(1), line -> {}));

        assertThat(thrown).isSameAs(error).hasNoSuppressedExceptions();
        assertThat(data.get().getParent()).doesNotExist();
    }
}

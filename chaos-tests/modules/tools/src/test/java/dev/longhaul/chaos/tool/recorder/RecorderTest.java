package dev.longhaul.chaos.tool.recorder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.regions.RecordingFile;
import dev.longhaul.regions.RecordingLine;
import dev.longhaul.regions.RecordingLine.Type;
import dev.longhaul.regions.World;
import dev.longhaul.text.BadFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Recorders on loopback. */
@Timeout(60)
class RecorderTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @TempDir
    private Path folder;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<String> console = new ConcurrentLinkedQueue<>();
    private final Map<Recorder, Future<Boolean>> running = new HashMap<>();
    private InetSocketAddress a;
    private InetSocketAddress b;

    @BeforeEach
    void findPorts() throws IOException {
        try (ServerSocket one = new ServerSocket(0, 1, LOOPBACK); ServerSocket two = new ServerSocket(0, 1, LOOPBACK)) {
            a = new InetSocketAddress(LOOPBACK, one.getLocalPort());
            b = new InetSocketAddress(LOOPBACK, two.getLocalPort());
        }
    }

    @AfterEach
    void stopAll() throws Exception {
        for (Recorder recorder : running.keySet()) {
            stop(recorder);
        }
        threads.shutdown();
    }

    private Recorder recorder(String site, long limit, long duration) {
        boolean isA = site.equals("a");
        return new Recorder(new Recorder.Options(site, isA ? a : b,
                List.of(new Recorder.Peer(isA ? "b" : "a", isA ? b : a)), file(site), limit, duration), console::add);
    }

    private Path file(String site) {
        return folder.resolve(site + ".rec");
    }

    private Recorder start(String site) {
        return start(recorder(site, 1_000_000, Long.MAX_VALUE));
    }

    private Recorder start(Recorder recorder) {
        running.put(recorder, threads.submit(() -> recorder.run()));
        return recorder;
    }

    private void stop(Recorder recorder) throws Exception {
        recorder.stop();
        assertThat(running.get(recorder).get()).isTrue();
    }

    private void awaitLine(String part) throws InterruptedException {
        while (console.stream().noneMatch(line -> line.contains(part))) {
            Thread.sleep(10);
        }
    }

    private List<RecordingLine> lines(String site, Type type) throws IOException {
        List<RecordingLine> lines = new ArrayList<>();
        RecordingFile.read(site, new ByteArrayInputStream(Files.readAllBytes(file(site))), lines::add);
        return lines.stream().filter(line -> line.type() == type).toList();
    }

    @Test
    void aRestartedRecorderResumesAfterATornLineAndItsAbsenceIsUnobserved() throws Exception {
        for (int round = 0; round < 2; round++) {
            console.clear();
            Recorder first = start("a");
            Recorder second = start("b");
            awaitLine("a is connected");
            awaitLine("b is connected");
            stop(second);
            Thread.sleep(300);
            stop(first);
            Files.writeString(file("a"), "silence 17987", StandardOpenOption.APPEND);
        }
        assertThat(console).anyMatch(line -> line.startsWith("Resuming the recording of a"));
        assertThat(lines("a", Type.LINK)).hasSize(2).allMatch(line -> line.rtt() > 0);
        assertThat(lines("a", Type.SILENCE)).isEmpty();
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("a.rec", "b.rec");

        World world = World.load(Files.writeString(folder.resolve("t.yaml"),
                "{title: t, nodes: [a, b], recordings: [a.rec, b.rec]}").toString());
        assertThat(world.exposure().disturbances()).hasSize(5).allMatch(series -> series.period() > 0);
    }

    @Test
    void recordersShareTheTimelineOfTheClockThatIsAhead() throws Exception {
        long nextYear = System.currentTimeMillis() + Duration.ofDays(365).toMillis();
        Files.writeString(file("b"), "longhaul-recording 1 b\nhost " + nextYear + " 1\n");
        Recorder behind = start("a");
        start("b");
        awaitLine("b is connected");
        stop(behind);
        assertThat(lines("a", Type.LINK)).isNotEmpty().allMatch(line -> line.start() >= nextYear);
    }

    @Tag("long")
    @Test
    void aCurrentPeerGetsAPersistentConnectionAndAnOlderOneAWarning() throws Exception {
        try (ServerSocket peer = new ServerSocket(b.getPort(), 50, LOOPBACK)) {
            start("a");
            long route = Heartbeat.route("a", "b");
            for (int round = 0; round < 3; round++) {
                assertThat(answerNextConnection(peer, 1)).isEqualTo(route);
            }
            awaitLine("b runs an older recorder");
            long next = route;
            while (next == route) {
                next = answerNextConnection(peer, 2);
            }
            assertThat(next).isEqualTo(route + Heartbeat.PERSISTENT);
        }
    }

    /** Echoes the first heartbeat of the next connection that has one, and returns its route. */
    private long answerNextConnection(ServerSocket peer, long session) throws IOException {
        try (Socket in = peer.accept(); Socket out = new Socket(LOOPBACK, a.getPort())) {
            ByteBuffer bytes = ByteBuffer.wrap(in.getInputStream().readNBytes(Heartbeat.BYTES));
            Heartbeat beat = Heartbeat.read(bytes).orElseThrow();
            new Heartbeat(Heartbeat.route("b", "a"), session, beat.sent(), 1, 0, 0, 0, beat.session(), beat.sent(), 0)
                    .write(bytes.clear());
            out.getOutputStream().write(bytes.array());
            return beat.route();
        } catch (SocketException replaced) {
            return answerNextConnection(peer, session);
        }
    }

    @Test
    void aSlowFsyncIsAStall() throws Exception {
        Recorder recorder = recorder("a", 1_000_000, Duration.ofSeconds(30).toNanos());
        try (RecordingWriter writer = new RecordingWriter(file("a"), "a", 1_000_000)) {
            recorder.run(writer, () -> {
                // An fsync that overlaps a pause of this JVM is no stall, so one slow fsync may not be enough.
                if (lines("a", Type.STALL).stream().anyMatch(stall -> stall.longest() >= 600)) {
                    recorder.stop();
                    return;
                }
                long end = System.nanoTime() + 600 * Heartbeat.MILLI;
                while (System.nanoTime() < end) {
                    LockSupport.parkNanos(end - System.nanoTime());
                }
            });
        }
        assertThat(lines("a", Type.STALL)).anyMatch(stall -> stall.longest() >= 600);
    }

    @Test
    void otherMessagesAndOtherSitesAreRefused() throws Exception {
        start("a");
        awaitLine("Starting");
        ByteBuffer otherSite = ByteBuffer.allocate(Heartbeat.BYTES);
        new Heartbeat(Heartbeat.route("c", "a"), 1, 1, 1, 0, 0, 0, 0, 0, 0).write(otherSite);
        for (byte[] message : List.of(new byte[Heartbeat.BYTES], otherSite.array())) {
            try (Socket socket = new Socket(LOOPBACK, a.getPort())) {
                socket.getOutputStream().write(message);
                assertReset(socket);
            }
        }
        awaitLine("something other than heartbeats");
        awaitLine("other site names");
    }

    @Test
    void anAddressThatNoPeerHasIsRefused() throws Exception {
        b = new InetSocketAddress("127.0.0.2", b.getPort());
        start("a");
        awaitLine("Starting");
        assertThatThrownBy(() -> {
            try (Socket socket = new Socket(LOOPBACK, a.getPort())) {
                socket.getInputStream().read();
            }
        }).isInstanceOf(SocketException.class);
        awaitLine("refused a connection from 127.0.0.1");
    }

    @Test
    void idleConnectionsAreBoundedAndDoNotLockThePeerOut() throws Exception {
        start("a");
        awaitLine("Starting");
        List<Socket> idle = new ArrayList<>();
        try {
            while (idle.size() < 40) {
                idle.add(new Socket(LOOPBACK, a.getPort()));
            }
            idle.subList(0, 24).forEach(RecorderTest::assertReset);
            start("b");
            awaitLine("b is connected");
        } finally {
            idle.forEach(Dialer::abort);
        }
    }

    private static void assertReset(Socket socket) {
        assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketException.class);
    }

    @Test
    void theFileStaysWithinItsLimit() throws Exception {
        assertThat(recorder("a", 50, Heartbeat.MILLI).run()).isTrue();
        assertThat(recorder("a", 50, Heartbeat.MILLI).run()).isFalse();
        assertThat(lines("a", Type.HOST)).hasSize(1);
    }

    @Test
    void aFileThatIsNotThisSitesRecordingIsLeftAlone() throws Exception {
        Map.of("my notes", "not a recording", "longhaul-recording 1 b\n", "a recording of site b",
                "longhaul-recording 1 a\nhost x\n", "a.rec:2: the recording is damaged").forEach((text, error) -> {
                    assertThatThrownBy(() -> {
                        Files.writeString(file("a"), text);
                        recorder("a", 1000, 1).run();
                    }).isInstanceOf(BadFile.class).hasMessageContaining(error);
                    assertThat(file("a")).hasContent(text);
                });
    }

    @Test
    void aFileHasOneRecorder() throws Exception {
        start("a");
        awaitLine("Starting");
        assertThatThrownBy(() -> recorder("a", 1000, 1).run()).hasMessageContaining("another recorder");
    }
}

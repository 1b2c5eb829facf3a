package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import com.github.dockerjava.api.model.StreamType;
import com.github.dockerjava.api.model.WaitResponse;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * A client program in a container, as a {@link Process} whose standard streams are the engine's attach stream. The
 * container has no capability and no mount. The engine keeps no log of it, because its output may contain secrets.
 */
final class ClientContainer extends Process {
    private static final int ATTACH_SECONDS = 30;
    private static final int UNKNOWN_STATUS = -1;

    private final DockerClient client;
    private final String id;
    /** The operating system's pipes are bounded, so a program that floods or stalls cannot fill the heap. */
    private final Pipe input = Pipe.open();
    private final Pipe output = Pipe.open();
    private final Pipe errors = Pipe.open();
    private final Attachment attachment = new Attachment();
    private final Exit exit = new Exit();
    private final AtomicBoolean removed = new AtomicBoolean();

    private ClientContainer(DockerClient client, String id) throws IOException {
        this.client = client;
        this.id = id;
    }

    /**
     * Starts the program in the network namespace of another container.
     *
     * @throws EngineException if the program does not start; its container is removed
     */
    static Process start(Owner owner, String network, String image, ClientLaunch launch) {
        return start(owner, "the client program", image, launch,
                create -> create.getHostConfig().withNetworkMode("container:" + network));
    }

    /** Starts any program. The caller places its container in namespaces, and may add capabilities. */
    static Process start(Owner owner, String what, String image, ClientLaunch launch,
            Consumer<CreateContainerCmd> place) {
        return EngineException.translating("starting " + what + " from image " + image, () -> {
            byte[] files = archive(launch.files());
            CreateContainerCmd create = create(owner, image, launch);
            place.accept(create);
            ClientContainer container = new ClientContainer(owner.client(), create.exec().getId());
            try {
                container.run(files);
                return container;
            } catch (RuntimeException | InterruptedException failed) {
                container.destroy();
                close(container.output.source(), container.errors.source());
                throw failed;
            }
        });
    }

    private static CreateContainerCmd create(Owner owner, String image, ClientLaunch launch) {
        List<String> command = launch.command();
        HostConfig host = HostConfig.newHostConfig().withCapDrop(Capability.ALL)
                .withSecurityOpts(List.of("no-new-privileges"))
                .withLogConfig(new LogConfig(LogConfig.LoggingType.NONE));
        return owner.newContainer(image, host)
                .withEntrypoint(command.get(0)).withCmd(command.subList(1, command.size()))
                .withEnv(launch.environment().entrySet().stream().map(set -> set.getKey() + "=" + set.getValue())
                        .toList())
                .withWorkingDir(ClientLaunch.FOLDER).withStdinOpen(true).withStdInOnce(true).withAttachStdin(true);
    }

    /** Attaches before the start, so that no output is lost. */
    private void run(byte[] files) throws InterruptedException {
        client.copyArchiveToContainerCmd(id).withRemotePath("/").withTarInputStream(new ByteArrayInputStream(files))
                .exec();
        client.attachContainerCmd(id).withStdIn(new Input()).withStdOut(true)
                .withStdErr(true).withFollowStream(true).exec(attachment);
        if (!attachment.awaitStarted(ATTACH_SECONDS, TimeUnit.SECONDS)) {
            throw new EngineException("the engine did not attach to the container within " + ATTACH_SECONDS + " s");
        }
        client.startContainerCmd(id).exec();
        client.waitContainerCmd(id).exec(exit);
    }

    /** Every user of the image may read the files, and may write in the working directory. */
    private static byte[] archive(Map<String, Path> files) throws IOException {
        String folder = ClientLaunch.FOLDER.substring(1) + "/";
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            add(tar, folder, 041777, new byte[0]);
            for (Map.Entry<String, Path> file : files.entrySet()) {
                add(tar, folder + file.getKey(), Files.isExecutable(file.getValue()) ? 0100755 : 0100644,
                        Files.readAllBytes(file.getValue()));
            }
        }
        return bytes.toByteArray();
    }

    private static void add(TarArchiveOutputStream tar, String name, int mode, byte[] content) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setMode(mode);
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
    }

    /** Ends normally when the pipe is closed, because the client library would print a stack trace otherwise. */
    private final class Input extends FilterInputStream {
        Input() {
            super(Channels.newInputStream(input.source()));
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            try {
                return super.read(buffer, offset, length);
            } catch (ClosedChannelException closed) {
                return -1;
            }
        }
    }

    private final class Attachment extends ResultCallback.Adapter<Frame> {
        private final OutputStream toOutput = Channels.newOutputStream(output.sink());
        private final OutputStream toErrors = Channels.newOutputStream(errors.sink());

        @Override
        public void onNext(Frame frame) {
            try {
                (frame.getStreamType() == StreamType.STDERR ? toErrors : toOutput).write(frame.getPayload());
            } catch (IOException unread) {
                // The reader has given up on the program, and destroys it.
            }
        }

        /** A broken stream ends the output, which the reader reports. */
        @Override
        public void onError(Throwable broken) {
            ClientContainer.close(this);
        }

        @Override
        public void close() throws IOException {
            ClientContainer.close(output.sink(), errors.sink(), input.sink(), input.source());
            super.close();
        }
    }

    private static final class Exit extends ResultCallback.Adapter<WaitResponse> {
        private final CountDownLatch exited = new CountDownLatch(1);
        private volatile int status = UNKNOWN_STATUS;

        @Override
        public void onNext(WaitResponse response) {
            status = response.getStatusCode();
        }

        @Override
        public void onError(Throwable lost) {
            ClientContainer.close(this);
        }

        @Override
        public void close() throws IOException {
            exited.countDown();
            super.close();
        }
    }

    /** The client library cannot half-close the stream. Detaching makes the engine close the program's input. */
    @Override
    public OutputStream getOutputStream() {
        return new BufferedOutputStream(Channels.newOutputStream(input.sink())) {
            @Override
            public void close() throws IOException {
                attachment.close();
            }
        };
    }

    @Override
    public InputStream getInputStream() {
        return Channels.newInputStream(output.source());
    }

    @Override
    public InputStream getErrorStream() {
        return Channels.newInputStream(errors.source());
    }

    @Override
    public int waitFor() throws InterruptedException {
        exit.exited.await();
        return exit.status;
    }

    @Override
    public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
        return exit.exited.await(timeout, unit);
    }

    @Override
    public int exitValue() {
        if (exit.exited.getCount() > 0) {
            throw new IllegalThreadStateException("container " + id + " is still running");
        }
        return exit.status;
    }

    /** The program's children end with its container. */
    @Override
    public Stream<ProcessHandle> descendants() {
        return Stream.empty();
    }

    /** If the removal fails, the run's final sweep finds the container by its label. */
    @Override
    public void destroy() {
        close(attachment);
        if (removed.compareAndSet(false, true)) {
            Sweep.containers(client, List.of(id));
            close(exit);
        }
    }

    private static void close(Closeable... streams) {
        for (Closeable stream : streams) {
            try {
                stream.close();
            } catch (IOException broken) {
                // A broken stream is as good as closed.
            }
        }
    }
}

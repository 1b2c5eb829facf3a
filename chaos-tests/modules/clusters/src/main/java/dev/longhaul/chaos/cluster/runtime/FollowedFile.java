package dev.longhaul.chaos.cluster.runtime;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** What is appended to a file from now on, line by line. One that becomes shorter has begun anew. */
final class FollowedFile {
    private static final int LOOK_MILLIS = 2;
    private static final int MOST_LINE = 1 << 16;

    private final Path file;
    private long at;

    FollowedFile(Path file) {
        this.file = file;
        at = file.toFile().length();
    }

    /** Passes on each line as soon as it is complete, until nobody writes any more. */
    void lines(BooleanSupplier written, Consumer<String> told) throws InterruptedException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        boolean last = false;
        while (!last) {
            last = !written.getAsBoolean();
            for (byte[] bytes = more(); bytes.length > 0; bytes = more()) {
                for (byte value : bytes) {
                    if (value == '\n' || line.size() == MOST_LINE) {
                        told.accept(line.toString(StandardCharsets.UTF_8));
                        line.reset();
                    }
                    if (value != '\n') {
                        line.write(value);
                    }
                }
            }
            if (!last) {
                Thread.sleep(LOOK_MILLIS);
            }
        }
    }

    private byte[] more() {
        try (FileChannel channel = FileChannel.open(file)) {
            long size = channel.size();
            at = size < at ? 0 : at;
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(MOST_LINE, size - at));
            int read = channel.read(bytes, at);
            at += Math.max(0, read);
            return java.util.Arrays.copyOf(bytes.array(), Math.max(0, read));
        } catch (IOException notYetOrNoMore) {
            return new byte[0];
        }
    }
}

package dev.longhaul.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Reads what a {@link SnapshotWriter} wrote, block by block; damage is refused by file and offset before anything of its block is served. */
final class SnapshotReader extends InputStream {
    private final Path file;
    private final FileChannel channel;
    private final ByteBuffer block = ByteBuffer.allocate(SnapshotWriter.BLOCK);
    private long offset;
    private int blocks;
    private boolean ended;

    SnapshotReader(Path file) throws IOException {
        this.file = file;
        this.channel = FileChannel.open(file, StandardOpenOption.READ);
        block.limit(0);
    }

    /** @throws CannotStart when anything in it is damaged */
    static void check(Path file) throws IOException {
        try (SnapshotReader reader = new SnapshotReader(file)) {
            while (reader.next()) {
                continue;
            }
        }
    }

    /** False at the end. */
    private boolean next() throws IOException {
        if (ended) {
            return false;
        }
        read(SnapshotWriter.HEADER);
        int payload = block.getInt(0);
        int checksum = block.getInt(4);
        long begins = offset;
        offset += SnapshotWriter.HEADER;
        if (payload == 0) {
            ended = true;
            if (checksum != blocks || offset != channel.size()) {
                throw damaged(begins);
            }
            block.limit(0);
            return false;
        }
        if (payload < 0 || payload > SnapshotWriter.BLOCK - SnapshotWriter.HEADER) {
            throw damaged(begins);
        }
        read(payload);
        if (checksum != SnapshotWriter.checksum(block.array(), 0, payload)) {
            throw damaged(begins);
        }
        offset += payload;
        blocks++;
        return true;
    }

    /** Fills the block with so many bytes from the present offset on. */
    private void read(int length) throws IOException {
        block.clear().limit(length);
        while (block.hasRemaining()) {
            if (channel.read(block, offset + block.position()) < 0) {
                throw damaged(offset);
            }
        }
        block.flip();
    }

    private CannotStart damaged(long at) {
        return FileStorage.corrupt(file, at, "the snapshot is corrupt");
    }

    @Override
    public int read() throws IOException {
        return block.hasRemaining() || next() ? block.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        if (!block.hasRemaining() && !next()) {
            return -1;
        }
        int part = Math.min(length, block.remaining());
        block.get(bytes, from, part);
        return part;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}

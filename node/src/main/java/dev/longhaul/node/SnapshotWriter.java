package dev.longhaul.node;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.zip.CRC32C;

/**
 * Cuts what is written into blocks of {@value #BLOCK} bytes: length of the payload (4), CRC32C of the payload (4), payload. Only the last
 * may be shorter; behind it stands an end mark, a length of 0 with the number of blocks.
 */
final class SnapshotWriter extends OutputStream {
    static final int BLOCK = 64 << 10;
    static final int HEADER = 8;
    /** What is not synced must not become so much that a sync of the log would wait for it. */
    static final long SYNC_BYTES = 4 << 20;

    private final Disk disk;
    private final FileChannel channel;
    private final ByteBuffer block = ByteBuffer.allocate(BLOCK);
    private long size;
    private int blocks;

    /** @param channel of an empty file; closed with this */
    SnapshotWriter(Disk disk, FileChannel channel) {
        this.disk = disk;
        this.channel = channel;
        block.position(HEADER);
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[]{(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int from = offset;
        int left = length;
        while (left > 0) {
            int part = Math.min(left, block.remaining());
            block.put(bytes, from, part);
            from += part;
            left -= part;
            if (!block.hasRemaining()) {
                put();
            }
        }
    }

    private void put() throws IOException {
        int payload = block.position() - HEADER;
        block.putInt(0, payload).putInt(4, checksum(block.array(), HEADER, payload));
        append();
        blocks++;
        if (size % SYNC_BYTES == 0) {
            disk.force(channel, false);
        }
    }

    private void append() throws IOException {
        block.flip();
        int length = block.limit();
        disk.write(channel, block, size);
        size += length;
        block.clear().position(HEADER);
    }

    static int checksum(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }

    /** Ends it and makes it durable. Returns its size in bytes. */
    long finish() throws IOException {
        if (block.position() > HEADER) {
            put();
        }
        block.putInt(0, 0).putInt(4, blocks);
        append();
        disk.force(channel, true);
        return size;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}

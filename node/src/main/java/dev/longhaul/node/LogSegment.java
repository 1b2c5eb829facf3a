package dev.longhaul.node;

import dev.longhaul.raft.Entry;
import dev.longhaul.raft.ServerId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** One file of the log: a header, then the records of consecutive entries. Named after its first index. */
final class LogSegment implements AutoCloseable {
    /** "LHLG" */
    private static final int MAGIC = 0x4C484C47;
    private static final int HEADER = 4 + 4 + 8 + 4;

    private final DataDirectory directory;
    private final Path file;
    private final long firstIndex;
    private FileChannel channel;
    /** Where each record begins; one more than there are records: the last is the end of the file. */
    private long[] starts = new long[64];
    private int count;

    private LogSegment(DataDirectory directory, Path file, FileChannel channel, long firstIndex) {
        this.directory = directory;
        this.file = file;
        this.channel = channel;
        this.firstIndex = firstIndex;
        starts[0] = HEADER;
    }

    static String name(long firstIndex) {
        return String.format("log-%019d", firstIndex);
    }

    /** What a file of this name begins with; {@link Long#MAX_VALUE} when no segment has such a name. */
    static long firstIndex(Path file) {
        String name = file.getFileName().toString();
        return name.matches("log-[0-9]{19}")
                ? new BigInteger(name.substring(4)).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue()
                : Long.MAX_VALUE;
    }

    /** A new, empty segment; its header is whole or the file is not there. */
    static LogSegment create(DataDirectory directory, ServerId node, long firstIndex) throws IOException {
        Path file = directory.path().resolve(name(firstIndex));
        directory.replace(file, header(node, firstIndex));
        return new LogSegment(directory, file, open(file), firstIndex);
    }

    private static FileChannel open(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    private static ByteBuffer header(ServerId node, long firstIndex) {
        ByteBuffer header = ByteBuffer.allocate(HEADER);
        header.putInt(MAGIC).putInt(node.value()).putLong(firstIndex);
        CRC32C crc = new CRC32C();
        crc.update(header.array(), 0, HEADER - 4);
        return header.putInt((int) crc.getValue()).flip();
    }

    /**
     * Reads a segment and adds its entries to {@code log}.
     *
     * @param last whether a record cut short at its very end is a torn write, to be removed
     * @param anew whether what is read may be in the kernel's cache alone, and is to be written anew; durable on return then
     * @throws CannotStart when anything else is wrong
     */
    static LogSegment recover(DataDirectory directory, Path file, ServerId node, boolean last, boolean anew,
            FoundLog log) throws IOException {
        ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file));
        long firstIndex = log.nextIndex();
        if (!file.getFileName().toString().equals(name(firstIndex))) {
            throw FileStorage.corrupt(file, 0, "expected a log segment that starts at entry " + firstIndex);
        }
        if (content.limit() < HEADER || !content.slice(0, HEADER).equals(header(node, firstIndex))) {
            throw FileStorage.corrupt(file, 0, "the segment header is corrupt or belongs to another node");
        }
        LogSegment segment = new LogSegment(directory, file, open(file), firstIndex);
        try {
            segment.readRecords(content, last, log);
            if (anew) {
                segment.replaceBy(content.slice(0, (int) segment.size()));
            }
            return segment;
        } catch (IOException | RuntimeException e) {
            segment.close();
            throw e;
        }
    }

    private void readRecords(ByteBuffer content, boolean last, FoundLog log) throws IOException {
        int offset = HEADER;
        while (offset < content.limit()) {
            boolean whole = LogRecord.headerIsSound(content, offset)
                    && LogRecord.length(content, offset) <= content.limit() - offset;
            Entry entry = whole ? LogRecord.read(content, offset) : null;
            if (entry == null) {
                if (last && isTorn(content, offset)) {
                    return;
                }
                throw FileStorage.corrupt(file, offset, "the record of entry " + log.nextIndex() + " is corrupt");
            }
            if (entry.index() != log.nextIndex() || entry.term() < log.lastTerm()) {
                throw FileStorage.corrupt(file, offset, "entry " + entry.index() + " of term " + entry.term()
                        + " cannot follow entry " + (log.nextIndex() - 1) + " of term " + log.lastTerm());
            }
            log.add(entry);
            offset += (int) LogRecord.length(content, offset);
            added(offset);
        }
    }

    /**
     * Into a new file: to write over the old one is not enough, for where its blocks were allocated and the write of them failed, a file
     * system may go on taking them for empty.
     */
    private void replaceBy(ByteBuffer content) throws IOException {
        channel.close();
        directory.replace(file, content);
        channel = open(file);
    }

    /**
     * A write that a crash cut short leaves less than a header, or a sound header with too little behind it; or, when the file had
     * grown but its last blocks had not arrived, zeros from within the first damaged record to the end.
     */
    private static boolean isTorn(ByteBuffer content, int offset) {
        int left = content.limit() - offset;
        if (left < LogRecord.HEADER) {
            return true;
        }
        boolean sound = LogRecord.headerIsSound(content, offset);
        if (sound && LogRecord.length(content, offset) > left) {
            return true;
        }
        int zeros = content.limit();
        while (zeros > offset && content.get(zeros - 1) == 0) {
            zeros--;
        }
        long recordEnd = offset + (sound ? LogRecord.length(content, offset) : LogRecord.HEADER);
        return zeros < content.limit() && zeros < recordEnd;
    }

    long firstIndex() {
        return firstIndex;
    }

    /** One more than the index of the last entry. */
    long nextIndex() {
        return firstIndex + count;
    }

    /** Bytes of the entries behind {@code index}. */
    long bytesAfter(long index) {
        long before = Math.max(0, Math.min(count, index + 1 - firstIndex));
        return size() - starts[(int) before];
    }

    /** Term of an entry, as it stands in the file. */
    long term(long index) throws IOException {
        ByteBuffer term = ByteBuffer.allocate(8);
        long at = LogRecord.termAt(starts[(int) (index - firstIndex)]);
        while (term.hasRemaining() && channel.read(term, at + term.position()) >= 0) {
            continue;
        }
        return term.getLong(0);
    }

    /** Bytes of the file. */
    long size() {
        return starts[count];
    }

    /** Writes records that follow the last one; not yet durable. {@code lengths} of the records in {@code bytes}, in order. */
    void append(ByteBuffer bytes, int[] lengths, int records) throws IOException {
        directory.disk().write(channel, bytes, size());
        for (int i = 0; i < records; i++) {
            added(size() + lengths[i]);
        }
    }

    private void added(long end) {
        count++;
        if (count == starts.length) {
            starts = Arrays.copyOf(starts, count * 2);
        }
        starts[count] = end;
    }

    /** Removes the entry at {@code index} and all after it; durable on return. */
    void truncateFrom(long index) throws IOException {
        count = (int) (index - firstIndex);
        directory.disk().truncate(channel, size());
        directory.disk().force(channel, true);
    }

    void sync() throws IOException {
        directory.disk().force(channel, false);
    }

    void delete() throws IOException {
        close();
        Files.delete(file);
        directory.syncEntries();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}

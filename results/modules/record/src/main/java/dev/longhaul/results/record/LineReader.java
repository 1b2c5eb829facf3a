package dev.longhaul.results.record;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Reads one file of JSON lines, plain or packed. */
public final class LineReader<T> {
    private static final int BLOCK = 1 << 16;

    private final Path path;
    private final ObjectReader reader;
    private final Class<T> type;
    private final Map<String, String> imitated;
    private final String[] recent = new String[1 << 14];
    private int number;
    private long handedOver;

    public LineReader(Path path, Class<T> type) {
        this(path, type, Map.of());
    }

    /** @param imitated the run's {@link RunHeader#imitatedProducts()}, which older lines do not name */
    LineReader(Path path, Class<T> type, Map<String, String> imitated) {
        this.imitated = imitated;
        this.path = path;
        this.type = type;
        this.reader = RunFormat.MAPPER.readerFor(type);
    }

    /**
     * Hands over each line in order.
     *
     * @return what is wrong with the last line, when it has no end and cannot be read: the writer was torn from it
     * @throws RunFormatException for any other line that cannot be read, with file and line
     */
    public Optional<String> forEach(Consumer<T> sink) throws IOException {
        Path file = file();
        try (InputStream in = open(file)) {
            ByteArrayOutputStream line = new ByteArrayOutputStream(512);
            byte[] block = new byte[BLOCK];
            for (int length = in.read(block); length >= 0; length = in.read(block)) {
                int from = 0;
                for (int i = 0; i < length; i++) {
                    if (block[i] == '\n') {
                        append(line, block, from, i);
                        from = i + 1;
                        number++;
                        sink.accept(parse(line.toByteArray()));
                        handedOver++;
                        line.reset();
                    }
                }
                append(line, block, from, length);
            }
            return line.size() == 0 ? Optional.empty() : last(line.toByteArray(), sink);
        } catch (EOFException | ZipException damaged) {
            throw new RunFormatException(
                    file + " is a truncated or corrupt gzip file. " + FileEnds.IN_PART + " Copy it again.");
        } catch (IOException unreadable) {
            throw FileFailure.at(file, unreadable);
        }
    }

    private void append(ByteArrayOutputStream line, byte[] block, int from, int to) throws RunFormatException {
        line.write(block, from, to - from);
        if (line.size() > RunFormat.MAX_LINE) {
            throw refused("the line is longer than " + RunFormat.MAX_LINE + " bytes");
        }
    }

    private Optional<String> last(byte[] line, Consumer<T> sink) {
        number++;
        try {
            sink.accept(parse(line));
            handedOver++;
            return Optional.empty();
        } catch (RunFormatException e) {
            return Optional.of(path.getFileName() + ":" + number
                    + ": ignored an incomplete last line (the harness stopped while writing it)");
        }
    }

    /** How many lines there were, without one that was torn. */
    long handedOver() {
        return handedOver;
    }

    /** The plain file or, where there is none, the packed one. */
    Path file() throws RunFormatException {
        boolean isPacked = path.getFileName().toString().endsWith(RunFormat.PACKED);
        if (!isPacked && Files.exists(path)) {
            return path;
        }
        Path packed = isPacked ? path : path.resolveSibling(path.getFileName() + RunFormat.PACKED);
        if (Files.exists(packed)) {
            return packed;
        }
        throw new RunFormatException(
                path + " is missing. Every run directory has this file, even if it is empty. " + FileEnds.IN_PART);
    }

    private static InputStream open(Path file) throws IOException {
        InputStream bytes = Files.newInputStream(file);
        try {
            return file.getFileName().toString().endsWith(RunFormat.PACKED)
                    ? new GZIPInputStream(bytes, BLOCK)
                    : bytes;
        } catch (IOException damaged) {
            bytes.close();
            throw damaged;
        }
    }

    private T parse(byte[] line) throws RunFormatException {
        try {
            T value = type.cast(OlderLines.concern(type, line)
                    ? reader.readValue(OlderLines.line(RunFormat.MAPPER.readTree(line), type, imitated))
                    : withSharedText(line));
            if (value == null) {
                throw refused("the line is null");
            }
            return value;
        } catch (JsonProcessingException e) {
            String field = e instanceof JsonMappingException mapping ? field(mapping.getPath()) : "";
            throw refused("cannot parse the line" + field + ": " + e.getOriginalMessage());
        } catch (IOException e) {
            throw refused("cannot read the line: " + e.getMessage());
        }
    }

    /** Names and keys repeat in millions of lines, where their copies would take most of the heap. */
    private Object withSharedText(byte[] line) throws IOException {
        try (JsonParser parser = reader.createParser(line)) {
            return reader.readValue(new JsonParserDelegate(parser) {
                @Override
                public String getText() throws IOException {
                    String text = super.getText();
                    int slot = Objects.hashCode(text) & recent.length - 1;
                    if (!Objects.equals(text, recent[slot])) {
                        recent[slot] = text;
                    }
                    return recent[slot];
                }
            });
        }
    }

    private static String field(List<JsonMappingException.Reference> path) {
        StringBuilder name = new StringBuilder();
        for (JsonMappingException.Reference part : path) {
            name.append(name.length() == 0 ? "" : ".")
                    .append(part.getFieldName() == null ? "[" + part.getIndex() + "]" : part.getFieldName());
        }
        return name.length() == 0 ? "" : " at field '" + name + "'";
    }

    private RunFormatException refused(String what) {
        return new RunFormatException(path + ":" + Math.max(1, number) + ": " + what
                + ". See docs/reference/output-files.md for the format, or leave this run directory out.");
    }
}

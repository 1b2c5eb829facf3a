package dev.longhaul.chaos.product.protocol;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Lines of somebody who may print what he likes: none takes more memory than is set. */
final class ShortLines {
    private final InputStream from;
    private final int most;

    /** @param most bytes of a line */
    ShortLines(InputStream from, int most) {
        this.from = new BufferedInputStream(from);
        this.most = most;
    }

    /** The next line, or as much of it as may be; the rest is the next one then. Null at the end. */
    String next() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int read = from.read();
        if (read < 0) {
            return null;
        }
        for (; read >= 0 && read != '\n'; read = from.read()) {
            line.write(read);
            if (line.size() == most) {
                break;
            }
        }
        return line.toString(StandardCharsets.UTF_8);
    }
}

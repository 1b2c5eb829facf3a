package dev.longhaul.text.yaml;

import dev.longhaul.text.BadFile;
import java.util.function.Supplier;

/**
 * A region profile, a matrix or another file that a person wrote cannot be used. The message names the file, the line and in YAML the column,
 * the key and what would be right, and is fit to be shown as it is.
 */
public final class ProfileException extends BadFile {

    private static final long serialVersionUID = 1;

    /** What is wrong with a file as a whole, named in the message. */
    public ProfileException(String message) {
        super(message);
    }

    public ProfileException(String file, int line, String message) {
        super(file + ":" + line + ": " + message);
    }

    /** What is wrong at a place of a file. */
    public ProfileException(String file, Yaml.Place place, String message) {
        super(place.in(file) + ": " + message);
    }

    /** What {@code reading} finds or reads; a {@link BadFile} that it throws becomes one of these. */
    public static <T> T told(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (BadFile wrong) {
            throw new ProfileException(wrong.getMessage());
        }
    }
}

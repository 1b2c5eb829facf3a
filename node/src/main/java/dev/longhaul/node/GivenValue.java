package dev.longhaul.node;

import dev.longhaul.text.BadFile;
import dev.longhaul.text.UserPaths;
import java.nio.file.Path;

/**
 * A value as somebody wrote it.
 *
 * @param where how to find it again: {@code --heartbeat}, or {@code node.yaml:3: heartbeat}
 */
record GivenValue(String where, String value) {
    /** {@code problem} says what is wrong; {@code cure} what would be right. */
    BadConfig bad(String problem, String cure) {
        return new BadConfig(where + " " + value + ": " + problem + ". " + cure);
    }

    /** @throws BadConfig if no file can have this name */
    Path path() {
        try {
            return UserPaths.of(value);
        } catch (BadFile invalid) {
            throw new BadConfig(where + " " + invalid.getMessage());
        }
    }
}

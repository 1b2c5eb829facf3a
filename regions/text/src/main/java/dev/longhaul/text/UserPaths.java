package dev.longhaul.text;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Paths as people write them, in a file or on a command line, and where they are sought. */
public final class UserPaths {
    /** The folder in which a build was called that runs this in another one. */
    public static final String CALLED = "longhaul.called";

    private UserPaths() {
    }

    /** Whether a word that may be a name or a path is a path. */
    public static boolean isPath(String word) {
        return word.contains("/") || word.contains("\\") || word.matches("(?i).+\\.ya?ml");
    }

    /**
     * The file that a path of a command line means: where the command was called, and in the root of a checkout that this runs in a module of. It
     * need not be there.
     */
    public static Path find(String text) {
        return find(text, Optional.empty());
    }

    /**
     * The same of a path in a file, which is sought beside that file first.
     *
     * @param folder of the file that names it; empty if it has none
     */
    public static Path find(String text, Optional<Path> folder) {
        Path path = of(text);
        List<Path> places = new ArrayList<>();
        folder.ifPresent(beside -> places.add(beside.resolve(path)));
        Optional.ofNullable(System.getProperty(CALLED)).map(called -> Path.of(called).resolve(path))
                .ifPresent(places::add);
        places.add(path);
        places.add(Path.of("..").resolve(path));
        return places.stream().filter(Files::exists).findFirst().orElse(path);
    }

    /**
     * A path; one that begins with {@code ~/} is in one's home, which no shell says behind an {@code =}.
     *
     * @throws BadFile if the text cannot be the name of a file here, with the reason
     */
    public static Path of(String text) {
        try {
            boolean home = text.equals("~") || text.startsWith("~/");
            return home ? Path.of(System.getProperty("user.home"), text.substring(1)) : Path.of(text);
        } catch (InvalidPathException wrong) {
            boolean letters = text.chars().anyMatch(letter -> letter > 127);
            throw new BadFile(text.replaceAll("\\p{Cntrl}", "?") + ": " + (letters
                    ? "the current locale cannot encode this file name. Run the command with"
                            + " LC_ALL=C.UTF-8."
                    : "invalid file name"));
        }
    }
}

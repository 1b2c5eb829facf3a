package dev.longhaul.chaos.junit;

import com.fasterxml.jackson.core.Version;
import com.fasterxml.jackson.databind.cfg.PackageVersion;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/** Projects bring their own Jackson and SnakeYAML; with those of Spring Boot 2 runs cannot be read. */
final class OldLibraries {
    private static final Version JACKSON = new Version(2, 15, 0, null, null, null);

    private OldLibraries() {
    }

    /** What to do, if these are too old. */
    static Optional<String> cure() {
        return cure(PackageVersion.VERSION, isOfTwo());
    }

    static Optional<String> cure(Version jackson, boolean snakeYamlOfTwo) {
        return jackson.compareTo(JACKSON) >= 0 && snakeYamlOfTwo
                ? Optional.empty()
                : Optional.of("@LonghaulCluster needs Jackson 2.15 or later and SnakeYAML 2.0 or later, but the class"
                        + " path has Jackson " + jackson + (snakeYamlOfTwo ? "" : " and an older SnakeYAML")
                        + ". With Spring Boot, set the properties jackson-bom.version to 2.15.4 and snakeyaml.version to 2.2.");
    }

    private static boolean isOfTwo() {
        try {
            ParserImpl.class.getConstructor(StreamReader.class, LoaderOptions.class);
            return true;
        } catch (NoSuchMethodException older) {
            return false;
        }
    }
}

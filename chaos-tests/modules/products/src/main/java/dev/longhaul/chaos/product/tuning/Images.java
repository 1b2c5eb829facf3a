package dev.longhaul.chaos.product.tuning;

import java.util.Optional;
import java.util.regex.Pattern;

/** Reads a product's version from the name of its image. */
final class Images {
    private static final Pattern VERSION = Pattern.compile("^v?(\\d{1,4}(?:\\.\\d{1,4}){1,2})(?!\\d)");

    private Images() {
    }

    /** Returns the name without its registry, tag and digest. */
    static String name(String image) {
        return image.replaceAll(".*/|[:@][^/]*$", "");
    }

    /** Returns the tag; empty unless the text is an image of the product's program. */
    static Optional<String> tag(Dialect dialect, String image) {
        return Optional.of(image).filter(text -> text.length() < 500 && text.contains(":"))
                .filter(text -> dialect.program().matcher(name(text)).matches())
                .map(text -> text.replaceAll(".*/|@.*", "").replaceFirst("[^:]*:?", ""));
    }

    /** The same for a key that has the image, or its parts. A chart's values may leave out the repository. */
    static Optional<String> tag(Dialect dialect, String path, YamlTree node) {
        String repository = node.text("repository") + node.text("name");
        if (node.children().isEmpty() || !repository.isEmpty()) {
            return tag(dialect, node.children().isEmpty() ? node.text() : repository + ":" + node.text("tag"));
        }
        return Optional.of(node.text("tag")).filter(
                any -> path.matches("((.*\\.)?(server|values|valuesObject|" + dialect.program() + ")\\.)?image"));
    }

    /** Returns the numbers with which a tag begins, such as 3.4.15; empty for a tag such as latest. */
    static Optional<String> version(String tag) {
        return VERSION.matcher(tag).results().findFirst().map(match -> match.group(1));
    }
}

package dev.longhaul.chaos.container.compose;

import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Digests one file or directory, and reads each file once. */
final class FileDigest {
    /** A larger file counts only by its size. */
    private static final int MAX_BYTES = 32 << 20;
    private static final int MAX_FILES = 10_000;
    /** Any further text counts as bytes, because searching it for comments and passwords is slow. */
    private static final int MAX_SEARCHED = 1 << 20;
    private static final Pattern DOCUMENT_SEPARATOR = Pattern.compile("(?m)^---[ \\t]*(#.*)?$");
    private static final Digest EMPTY = Digest.of("");

    private int files;
    private long searched;

    /** Returns nothing for an empty file or directory. */
    Optional<Digest> of(Path path) {
        try {
            return Optional
                    .of(Files.isDirectory(path) ? directory(path) : Files.isRegularFile(path) ? file(path) : EMPTY)
                    .filter(digest -> !digest.released().equals(EMPTY.released()));
        } catch (IOException unreadable) {
            // The engine may be able to read what this user cannot.
            return Optional.of(Digest.of("unreadable"));
        }
    }

    private Digest directory(Path path) throws IOException {
        Map<Path, Digest> parts = new LinkedHashMap<>();
        try (Stream<Path> entries = Files.list(path)) {
            entries.sorted(Comparator.comparing(entry -> entry.getFileName().toString()))
                    .filter(entry -> isInput(entry) && files++ < MAX_FILES)
                    .forEach(entry -> of(entry).ifPresent(digest -> parts.put(entry.getFileName(), digest)));
        }
        return Digest.of(parts.values(), view -> parts.entrySet().stream()
                .map(part -> part.getKey() + "=" + part.getValue().in(view) + "\n").collect(Collectors.joining()));
    }

    private static boolean isInput(Path entry) {
        return Files.isRegularFile(entry) || Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                && !entry.getFileName().toString().matches("\\.git|__pycache__|spark-\\p{XDigit}{8}")
                && Files.notExists(entry.resolve("trials.ndjson"));
    }

    private Digest file(Path path) throws IOException {
        if (Files.size(path) > MAX_BYTES) {
            return Digest.of(Files.size(path) + " bytes");
        }
        byte[] bytes = Files.readAllBytes(path);
        String text = new String(bytes, StandardCharsets.UTF_8);
        boolean binary = !Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8));
        searched += binary ? 0 : bytes.length;
        if (binary || searched > MAX_SEARCHED) {
            String hash = Digest.hash(Digest.hash(bytes));
            return new Digest(EMPTY.outline(), hash, binary ? hash : "");
        }
        String name = path.getFileName().toString();
        boolean secret = Secrets.isSecretFile(path, text);
        return (name.matches(".*\\.(ya?ml|json)") ? documents(text) : Optional.<Digest>empty()).orElseGet(
                () -> Digest
                        .each(view -> Digest.hash(secret && view != InputView.RELEASED ? "" : view.file(name, text))));
    }

    /** Returns nothing for a template, or for YAML with aliases. Those count as text. */
    private static Optional<Digest> documents(String text) {
        try {
            return Optional.of(text).filter(any -> !text.contains("{{")).map(any -> Digest.of(DOCUMENT_SEPARATOR
                    .splitAsStream(text).filter(one -> !InputView.RELEASED.file("", one).isEmpty())
                    .map(one -> Digest.of(Yaml.parse("", one))).toList()));
        } catch (ProfileException other) {
            return Optional.empty();
        }
    }
}

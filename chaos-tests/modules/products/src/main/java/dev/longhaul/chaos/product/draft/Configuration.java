package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.product.tuning.Source;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command, variables and files of a {@link Workload}. They may contain secrets. */
final class Configuration {
    static final int MAX_FILE_BYTES = 64 << 10;
    static final int MAX_FILES = 40;
    private static final int MAX_OWN_FILES = 3;

    private final Map<String, String> environment = new LinkedHashMap<>();
    private final Map<String, String> references = new HashMap<>();
    private final Map<String, String> secrets = new LinkedHashMap<>();
    private final List<Source> sources = new ArrayList<>();
    private final List<Source> ownFiles = new ArrayList<>();
    private final StringBuilder command = new StringBuilder();
    private final StringBuilder files = new StringBuilder();
    private final StringBuilder scripts = new StringBuilder();
    private final StringBuilder identity = new StringBuilder();

    void addCommand(String text) {
        command.append(text);
    }

    /** @param reference the NAME of the {@code ${secret.NAME}} that has the value; empty if there is none */
    void addVariable(String name, String value, String reference) {
        environment.put(name, value);
        references.put(name, reference);
    }

    /** @param target the file or variable in which the container finds the secret */
    void addSecret(String reference, String target) {
        secrets.put(reference, target);
    }

    void addIdentity(String text) {
        identity.append(text).append('\n');
    }

    /** Adds text that only patterns search, and from which no timing setting is read. */
    void addText(String text) {
        files.append(text).append('\n');
    }

    /**
     * Containers may share a directory. The files that the command or its script names are then this one's own.
     *
     * @param all the content of each path
     */
    void addDirectory(Map<String, String> all, String target) {
        List<String> named = all.keySet().stream()
                .filter(file -> mentions(command(), file) || all.size() == 1 && mentions(command(), target)).toList();
        String script = named.stream().map(all::get).collect(Collectors.joining("\n"));
        all.keySet().stream().filter(file -> named.isEmpty() || named.contains(file) || mentions(script, file))
                .forEach(file -> addFile(file.replaceAll(".*/", ""), all.get(file), named.contains(file),
                        named.contains(file) || all.size() <= MAX_OWN_FILES));
    }

    static boolean mentions(String command, String path) {
        String name = path.replaceAll(".*/", "");
        return !name.isEmpty() && (command.contains("/" + name) || name.contains(".") && command.contains(" " + name));
    }

    /** @param own whether the file is there for this container, and not just part of a large directory */
    void addFile(String name, String content, boolean inCommand, boolean own) {
        Source source = new Source(name, content);
        sources.add(source);
        if (own) {
            ownFiles.add(source);
        }
        addText(content);
        scripts.append(inCommand ? "\n" + content : "");
    }

    /** The entry point, a line break and the arguments. */
    String command() {
        return command.toString();
    }

    /** The command, and the files that it names. */
    String script() {
        return command() + scripts;
    }

    Map<String, String> environment() {
        return environment;
    }

    String reference(String variable) {
        return references.get(variable);
    }

    /** The target of each secret, by its reference. */
    Map<String, String> secrets() {
        return secrets;
    }

    /** What tells a container from others with the same image and the same files. */
    String identity() {
        return identity.toString();
    }

    String files() {
        return files.toString();
    }

    List<Source> ownFiles() {
        return ownFiles;
    }

    /** The files, the command and the variables, one by one. */
    List<Source> sources() {
        return Stream.concat(sources.stream(), inlineSources().stream()).toList();
    }

    List<Source> fileSources() {
        return sources;
    }

    /** The command and the variables. */
    List<Source> inlineSources() {
        List<Source> all = new ArrayList<>(List.of(new Source("command", command())));
        environment.forEach((name, value) -> all.add(Source.variable(name, value)));
        return all;
    }

    String text() {
        return command + "\n" + environment.entrySet().stream().map(pair -> pair + "\n").collect(Collectors.joining())
                + files;
    }
}

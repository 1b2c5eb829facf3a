package dev.longhaul.chaos.product.descriptor;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program that speaks a system's own protocol for its clients.
 *
 * @param command the program and its arguments, as they are handed over: no shell reads them
 * @param environment its further variables, which may have secrets
 * @param folder in which it runs; empty: where the run was started
 * @param place where the descriptor names it, as messages begin
 * @param images alternative names of the image in which it runs inside its region's network; empty: it runs on the host
 * @param copy the files and directories of {@code folder} that its container gets
 */
public record ClientProgram(List<String> command, Map<String, Template> environment, Optional<Path> folder,
        String place, List<String> images, List<String> copy) {
    public ClientProgram {
        command = List.copyOf(command);
        images = List.copyOf(images);
        copy = List.copyOf(copy);
    }

    /** A program that runs on the host. */
    public ClientProgram(List<String> command, Map<String, Template> environment, Optional<Path> folder, String place) {
        this(command, environment, folder, place, List.of(), List.of());
    }

    /** Whether it runs in a container, inside its region's network. */
    public boolean inRegion() {
        return !images.isEmpty();
    }

    /** The same program on the host, for a cluster whose network is not Longhaul's. */
    ClientProgram onHost() {
        return new ClientProgram(command, environment, folder, place);
    }

    /** The host's file that the descriptor means by this name. */
    public Path file(String name) {
        return folder.orElse(Path.of("")).toAbsolutePath().resolve(name);
    }

    /** The same, where the files are that its command names. */
    ClientProgram in(Path itsFolder) {
        return new ClientProgram(command, environment, Optional.of(itsFolder), place, images, copy);
    }

    /** The same program, with the values of these lists in its command. */
    public ClientProgram with(Map<String, String> lists) {
        return new ClientProgram(command.stream().map(word -> Template.of(word, lists.keySet()).with(lists)).toList(),
                environment, folder, place, images, copy);
    }

    /** Its further variables, without those whose secrets the set-up has not agreed yet. */
    public Map<String, String> variables(Map<String, String> secrets) {
        Map<String, String> variables = new HashMap<>();
        environment.forEach((name, text) -> {
            if (text.secrets().allMatch(secret -> secrets.containsKey(Template.SECRET + secret))) {
                variables.put(name, text.with(secrets));
            }
        });
        return variables;
    }
}

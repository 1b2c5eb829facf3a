package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.yaml.Fields;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the client program of a descriptor, and checks which secrets and lists it uses. */
final class ProgramForms {
    private static final String COMMAND = "command";
    private static final String ENVIRONMENT = "environment";
    private static final String IMAGES = "images";
    private static final String COPY = "copy";
    static final String[] KEYS = {COMMAND, ENVIRONMENT, IMAGES, COPY};
    private static final int MOST_WORDS = 100;
    private static final int MOST_IMAGES = 10;

    private final Fields program;
    private final Set<String> secrets;
    private final Map<String, TextList> lists;

    ProgramForms(Fields program, Set<String> secrets, Map<String, TextList> lists) {
        this.program = program;
        this.secrets = secrets;
        this.lists = lists;
    }

    /** @param packets whether the descriptor asks for links that carry packets */
    ClientProgram read(Spots spots, boolean packets) {
        Set<String> known = new HashSet<>(secrets);
        known.addAll(lists.keySet());
        List<String> command = program.texts(COMMAND, 1, MOST_WORDS);
        for (String word : command) {
            if (word.contains("${" + Template.SECRET)) {
                refuseSecret(word);
            }
        }
        for (Template word : Forms.templates(program, COMMAND, known)) {
            if (word.names().anyMatch(this::hasSecret)) {
                refuseSecret(word.text());
            }
            refuseListsOfOneNode(program, COMMAND, word);
        }
        Map<String, Template> environment = Forms.templatesByName(program, ENVIRONMENT, known);
        environment.forEach((name, text) -> refuseListsOfOneNode(program.fields(ENVIRONMENT), name, text));
        return new ClientProgram(command, environment, Optional.empty(), spots.at("clients.program.command"),
                images(packets), copy());
    }

    private List<String> images(boolean packets) {
        if (!program.has(IMAGES)) {
            return List.of();
        }
        if (!packets) {
            throw program.error(IMAGES, "a program can run inside its region only if the links carry packets. Add"
                    + " 'links: packets' at the top level, or remove 'images' to run the program on the host.");
        }
        return program.texts(IMAGES, 1, MOST_IMAGES);
    }

    private List<String> copy() {
        if (!program.has(COPY)) {
            return List.of();
        }
        if (!program.has(IMAGES)) {
            throw program.error(COPY, "this key applies only to a program in a container. Add 'images', or remove"
                    + " 'copy'.");
        }
        return copied(program);
    }

    /** Reads the files that a client's container gets. */
    static List<String> copied(Fields program) {
        List<String> names = program.has(COPY) ? program.texts(COPY, 1, MOST_WORDS) : List.of();
        for (String name : names) {
            if (name.startsWith("/") || name.contains("\0") || List.of(name.split("/")).contains("..")) {
                throw program.errorAt(COPY, name, "'" + name + "' is not in the descriptor's directory. Use a relative"
                        + " path without '..'.");
            }
        }
        return names;
    }

    private boolean hasSecret(String name) {
        return secrets.contains(name)
                || lists.containsKey(name) && lists.get(name).each().names().anyMatch(secrets::contains);
    }

    private void refuseSecret(String word) {
        throw program.errorAt(COMMAND, word, "'" + word + "' would put a secret on the command line, where other users"
                + " of the host can read it. Pass secrets under 'environment'.");
    }

    private void refuseListsOfOneNode(Fields fields, String key, Template text) {
        text.names().filter(name -> lists.containsKey(name) && (lists.get(name).others() || lists.get(name).near()))
                .findFirst().ifPresent(name -> {
                    throw fields.errorAt(key, text.text(), "${" + name + "} differs from node to node, but one program"
                            + " serves all nodes. Use a list with 'of: all' and without 'near', or pass this one in"
                            + " the 'body' of a setup step");
                });
    }
}

package dev.longhaul.chaos.system;

import dev.longhaul.regions.Fields;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the client program of a descriptor, and checks which secrets and lists it uses. */
final class ProgramForms {
    private static final String COMMAND = "command";
    private static final String ENVIRONMENT = "environment";
    private static final int MOST_WORDS = 100;

    private final Fields program;
    private final Set<String> secrets;
    private final Map<String, TextList> lists;

    ProgramForms(Fields program, Set<String> secrets, Map<String, TextList> lists) {
        this.program = program;
        this.secrets = secrets;
        this.lists = lists;
    }

    ClientProgram read(Spots spots) {
        Set<String> known = new HashSet<>(secrets);
        known.addAll(lists.keySet());
        List<String> command = program.texts(COMMAND, 1, MOST_WORDS);
        for (String word : command) {
            if (word.contains("${" + ClusterNames.SECRET)) {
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
        return new ClientProgram(command, environment, Optional.empty(), spots.at("clients.program.command"));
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

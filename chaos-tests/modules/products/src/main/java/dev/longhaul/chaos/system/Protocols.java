package dev.longhaul.chaos.system;

import dev.longhaul.chaos.system.http.Http;
import dev.longhaul.chaos.system.program.Command;
import dev.longhaul.chaos.system.program.Program;
import dev.longhaul.chaos.system.sql.Sql;
import java.util.List;
import java.util.stream.Collectors;

/** Those that there are. */
final class Protocols {
    private static final List<Protocol> ALL = List.of(
            new Http(),
            new Sql(),
            new Program(),
            new Command());

    private Protocols() {
    }

    static List<Protocol> all() {
        return ALL;
    }

    /** Whose requests begin with the word. */
    static Protocol of(String method) {
        return ALL.stream().filter(protocol -> protocol.methods().contains(method)).findFirst().orElseThrow();
    }

    /** Whether a descriptor can ask so. */
    static boolean take(String method, String asked) {
        return ALL.stream().anyMatch(protocol -> protocol.methods().contains(method) && protocol.takes(asked));
    }

    /** How one asks, for people. */
    static String help() {
        return "must be a method followed by a request, such as "
                + ALL.stream().map(Protocol::example).collect(Collectors.joining(" or ")) + " (valid methods: "
                + ALL.stream().flatMap(protocol -> protocol.methods().stream()).collect(Collectors.joining(", "))
                + "), or a curl command";
    }
}

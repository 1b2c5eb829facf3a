package dev.longhaul.chaos.product.descriptor;

import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Collectors;

/** The protocols that {@code META-INF/services} registers, so that descriptors need not know their code. */
public final class Protocols {
    private static final List<Protocol> ALL = ServiceLoader.load(Protocol.class, Protocol.class.getClassLoader())
            .stream().map(ServiceLoader.Provider::get).toList();

    private Protocols() {
    }

    static List<Protocol> all() {
        return ALL;
    }

    /** Whose requests begin with the word. */
    public static Protocol of(String method) {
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

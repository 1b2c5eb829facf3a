package dev.longhaul.chaos.product.descriptor;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a system needs of the machine of the run, beside its images.
 *
 * @param libraries with which it is asked
 * @param variables of the environment that have secrets which cannot be made, such as a licence; by the names of these secrets
 * @param tls whether clients ask its nodes over TLS, by a certificate that is made for the run
 */
public record Requirements(Libraries libraries, Map<String, String> variables, boolean tls) {
    /** Nothing. */
    static final Requirements NONE = new Requirements(new Libraries(List.of(), Optional.empty(), ""), Map.of(), false);

    public Requirements {
        variables = Map.copyOf(variables);
    }

    Requirements in(Path folder) {
        return new Requirements(libraries.in(folder), variables, tls);
    }

    /** Those of the same system where somebody else starts it, and tells how its nodes are reached. */
    Requirements toAsk() {
        return new Requirements(libraries, Map.of(), false);
    }

    /** The secrets that the environment has, by name. */
    public Map<String, String> secrets(Function<String, Optional<String>> environment) {
        Map<String, String> secrets = new HashMap<>();
        variables.forEach((name, variable) -> environment.apply(variable).filter(value -> !value.isBlank())
                .ifPresent(value -> secrets.put(name, value)));
        return secrets;
    }

    /** The first secret that is not there, and what helps; empty if all is. */
    Optional<String> missing(Function<String, Optional<String>> environment) {
        Map<String, String> there = secrets(environment);
        return variables.entrySet().stream().filter(secret -> !there.containsKey(secret.getKey()))
                .sorted(Map.Entry.comparingByKey())
                .findFirst().map(secret -> "cannot run: the environment variable " + secret.getValue()
                        + " is not set. Export it with the value of the secret '" + secret.getKey() + "'.");
    }
}

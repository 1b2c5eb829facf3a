package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.yaml.Fields;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a file says about its clients' keys and sessions.
 *
 * @param expired the statuses after which a client logs in again
 * @param loginProbes whether the file allows login probes
 */
public record ClientSetup(Optional<Declaration> declaration, Condition expired, boolean loginProbes) {
    static final String EXPIRED = "expired";
    public static final String LOGIN_PROBES = "loginProbes";
    /** OpenBao and Vault answer 403. */
    private static final List<Condition.Statuses> USUAL = List.of(new Condition.Statuses(401, 401),
            new Condition.Statuses(403, 403));
    static final ClientSetup NONE = new ClientSetup(Optional.empty(), Condition.of(USUAL), true);

    static ClientSetup read(Fields file, Fields clients, Set<String> secrets, List<SetUpStep> steps) {
        if (clients.has(EXPIRED) && SetUpStep.logins(steps).isEmpty()) {
            throw clients.error(EXPIRED, "no setup step is a login that could be repeated. Add 'every' to that step.");
        }
        return new ClientSetup(Declaration.read(file, clients, secrets), clients.has(EXPIRED)
                ? RequestForms.condition(clients.fields(EXPIRED, "status"), USUAL, List.of())
                : NONE.expired, loginProbes(clients, steps, true));
    }

    /** Reads the key that turns login probes on or off. */
    public static boolean loginProbes(Fields fields, List<SetUpStep> steps, boolean byDefault) {
        if (!fields.has(LOGIN_PROBES)) {
            return byDefault;
        }
        boolean wanted = Forms.yes(fields, LOGIN_PROBES);
        if (wanted && SetUpStep.logins(steps).isEmpty()) {
            throw fields.error(LOGIN_PROBES,
                    "no setup step is a login that could be probed. Add 'every' to that step.");
        }
        return wanted;
    }

    ClientSetup withLoginProbes(boolean allowed) {
        return new ClientSetup(declaration, expired, allowed);
    }
}

package dev.longhaul.chaos.system;

import dev.longhaul.regions.Fields;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a file says about its clients' keys and sessions.
 *
 * @param expired the statuses after which a client logs in again
 */
record ClientSetup(Optional<Declaration> declaration, Condition expired) {
    static final String EXPIRED = "expired";
    /** OpenBao and Vault answer 403. */
    private static final List<Condition.Statuses> USUAL = List.of(new Condition.Statuses(401, 401),
            new Condition.Statuses(403, 403));
    static final ClientSetup NONE = new ClientSetup(Optional.empty(), Condition.of(USUAL));

    static ClientSetup read(Fields file, Fields clients, Set<String> secrets, List<SetUpStep> steps) {
        if (clients.has(EXPIRED) && Logins.of(steps).isEmpty()) {
            throw clients.error(EXPIRED, "no setup step is a login that could be repeated. Add 'every' to that step.");
        }
        return new ClientSetup(Declaration.read(file, clients, secrets), clients.has(EXPIRED)
                ? RequestForms.condition(clients.fields(EXPIRED, "status"), USUAL, List.of())
                : NONE.expired);
    }
}

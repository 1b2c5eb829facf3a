package dev.longhaul.results.record;

import java.util.List;
import java.util.Set;

/** What trials and reports must know about a system. They ask for a trait, and never for the system's file format. */
public enum SystemTrait {
    /** Each service and region fails in turn, and only clients judge the outcome. */
    SERVICE_FAULTS,
    /** The system may have a leader, but Longhaul can only poll for it, and sees no terms, votes or quorums. */
    HIDDEN_ELECTIONS,
    /** The system's own files set its timeouts. Those of the configuration are only an estimate of a failover. */
    OWN_TIMEOUTS;

    /** Derives the traits from the names of a system's services, which every stored run has. */
    public static Set<SystemTrait> of(List<String> services) {
        return services.isEmpty() ? Set.of() : Set.of(SERVICE_FAULTS, HIDDEN_ELECTIONS, OWN_TIMEOUTS);
    }
}

package dev.longhaul.chaos.scenario;

import org.apiguardian.api.API;

/** Lets a trial measure while the run's other clusters are idle. */
@API(status = API.Status.INTERNAL)
public interface HostReservation {
    /** For a cluster that has no neighbors. */
    HostReservation NONE = new HostReservation() {
    };

    /** Asks the other clusters to pause after their current trials, and returns at once. */
    default void request() {
    }

    /** Returns whether the other clusters are idle now. If not, this cluster must stay idle until it asks again. */
    default boolean tryAcquire() {
        return true;
    }

    /** Lets the other clusters resume. Does nothing without a request. */
    default void release() {
    }
}

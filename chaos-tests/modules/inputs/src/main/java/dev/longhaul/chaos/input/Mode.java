package dev.longhaul.chaos.input;

/**
 * A circumstance of a run in which a {@link Setting} can have another default, be ignored or be refused. Several modes
 * can apply to one run. If they give a setting different defaults, the mode that the run entered first wins.
 */
public enum Mode {
    /** {@code longhaul run} without a scenario file. */
    RUN,
    /** {@code longhaul decision}. */
    DECISION,
    /** {@code longhaul chaos}. */
    CHAOS,
    /** {@code longhaul run} with a scenario file. */
    SCENARIO,
    /** The run tests a cluster that Longhaul did not start. */
    EXISTING_CLUSTER,
    /** {@code longhaul decision} compares deployments. Some of them take seconds for one write. */
    DEPLOYMENTS,
    /** The nodes reach each other directly, with no proxy between them. */
    NO_PROXY,
    /** The run tests at least one system other than the built-in Raft node. */
    WITH_PRODUCTS,
    /** The run does not test the built-in Raft node. */
    ONLY_PRODUCTS,
    /** The run tests only Compose projects. */
    COMPOSE,
    /** The user chose the simulation as the backend. */
    SIMULATED
}

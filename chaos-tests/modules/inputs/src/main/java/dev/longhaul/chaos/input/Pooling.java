package dev.longhaul.chaos.input;

/** What {@code -Dadd} does with the trials of two runs that differ in a setting. Every run setting declares this. */
enum Pooling {
    /** The setting changes no trial's figures, or the figures are already grouped by it. The trials are pooled. */
    POOLED,
    /** The setting changes figures, so the trials are reported separately. Its parsed values need {@code equals}. */
    SEPARATE,
    /** The setting defines the topology, system or backend that run.json records. {@code SameKind} compares those. */
    SETUP
}

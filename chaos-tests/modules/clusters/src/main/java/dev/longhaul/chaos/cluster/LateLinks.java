package dev.longhaul.chaos.cluster;

/** Emulated links take longer than they may: on a busy machine perhaps not the next time. */
public final class LateLinks extends ClusterFailure {
    private static final long serialVersionUID = 1L;

    public LateLinks(String message) {
        super(message);
    }
}

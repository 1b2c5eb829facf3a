package dev.longhaul.results.figure.run;

/**
 * What a fault took away, in terms that are the same for all products.
 *
 * @param name of the site, the link or the role; otherwise empty
 */
public record FailedPart(Kind kind, String name) {
    public static final FailedPart LEADER = new FailedPart(Kind.LEADER, "");
    public static final FailedPart FOLLOWER = new FailedPart(Kind.FOLLOWER, "");

    /** In the order of a failure grid. */
    public enum Kind {
        /** Lost or partitioned as a whole. */
        SITE,
        LINK,
        LEADER,
        FOLLOWER,
        /** A supporting process, a service of a Compose project, or a node of a leaderless system. */
        ROLE
    }
}

package dev.longhaul.raft;

/** Why a leader does not do what whoever runs the cluster wants. */
public enum Refusal {
    NO_SUCH_TARGET("no reachable member can take over leadership as requested"),
    TRANSFER_UNDER_WAY("a leadership transfer is already in progress"),
    TRANSFER_FAILED("the target did not become leader in time"),
    LEADER_TOO_NEW("the leader has not yet committed an entry in its term"),
    CHANGE_UNDER_WAY("another membership change is in progress"),
    NO_MEMBER("no such member"),
    /** A joining node of any release matches on this text, so it must not change. */
    MEMBER_ALREADY("it is a member already"),
    LAST_VOTER("the cluster would have no member that can become leader"),
    /** A joining node of any release matches on this text, so it must not change. */
    TOO_SLOW("the new member did not catch up, and stays a learner"),
    LEADER_AS_WITNESS("the leader cannot become a witness; transfer leadership first"),
    OLD_MEMBER("some members may still run an older version that does not support this request");

    private final String text;

    Refusal(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}

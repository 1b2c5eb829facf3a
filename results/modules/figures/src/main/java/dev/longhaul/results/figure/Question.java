package dev.longhaul.results.figure;

/** What the decision page answers of each choice: its columns, in their order. */
public enum Question {
    DIES("dies", "Write downtime, leader kill"),
    REGION("region", "Write downtime, region loss"),
    CUT_OFF("cut_off", "Write downtime, leader partition"),
    LOST("lost", "Lost writes"),
    WITHDRAWN("withdrawn", "Revocation delay"),
    TWO_ACTIVE("two_active", "Split-brain"),
    WRITE("write", "Write latency"),
    RUN("machines", "Machines");

    private final String key;
    private final String head;

    Question(String key, String head) {
        this.key = key;
        this.head = head;
    }

    /** What files call it that describe choices in words. */
    public String key() {
        return key;
    }

    /** What stands above its column. */
    public String head() {
        return head;
    }
}

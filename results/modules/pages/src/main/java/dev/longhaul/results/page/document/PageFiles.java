package dev.longhaul.results.page.document;

/** The file names of a run's pages, which link to each other. */
public final class PageFiles {
    /** The page. */
    public static final String REPORT = "report.html";
    /** The page for whoever chooses between systems, where a run compares some. */
    public static final String DECISION = "decision.html";
    /** The test record alone, for printing. */
    public static final String RECORD = "record.html";
    /** The study that tests the recommended candidate against the terms of the decision page. */
    public static final String ACCEPTANCE = "acceptance.yaml";

    private PageFiles() {
    }
}

package dev.longhaul.chaos.tool.published;

/** What a table of published numbers is about; its columns tell. */
public enum PublishedTable {
    /** Distributions of election times: figure, case, and a column for each statistic. */
    ELECTIONS,
    /** Rates of split votes: n, failed, l. */
    SPLIT_VOTES,
    /** Mean times without a leader: n, failed, one_way_ms, T_min_ms, T_max_ms. */
    EXPECTED_TIMES;

    /** @throws BadTable if the columns are of none of them */
    public static PublishedTable of(Lines table) {
        if (table.has("figure") || table.has("case")) {
            return ELECTIONS;
        }
        if (table.has("one_way_ms")) {
            return EXPECTED_TIMES;
        }
        if (table.has("l")) {
            return SPLIT_VOTES;
        }
        throw table.head().wrong("these columns match no supported table: "
                + String.join(", ", table.head().columns())
                + ". A table of election times needs figure,case and statistics (" + Statistic.NAMES
                + "). A table of split votes needs n,failed,l. A table of expected times needs "
                + "n,failed,one_way_ms,T_min_ms,T_max_ms. Separate columns with commas.");
    }
}

package dev.longhaul.chaos.tool.advice;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The advice on one product's timeouts in one topology, whether it was simulated or calculated.
 *
 * @param answer can follow "Timeouts for PRODUCT: "
 * @param recommended empty if no setting passes
 * @param changes the lines to change; empty if the current setting stays
 * @param shorter the values of a faster setting that is worth a test, although the evidence does not justify it
 * @param details the reasons, the price, the caveats, and any step that would improve the evidence
 */
record Recommendation(String product, String answer, SettingFigures current, Optional<SettingFigures> recommended,
        List<String> changes, Optional<Map<String, Long>> shorter, List<Statement> details) {
    /** Returns "keep", "change" or "none". */
    String action() {
        return recommended.isEmpty() ? "none" : changes.isEmpty() ? "keep" : "change";
    }

    /** The setting that a user has after following the advice. */
    SettingFigures result() {
        return recommended.orElse(current);
    }
}

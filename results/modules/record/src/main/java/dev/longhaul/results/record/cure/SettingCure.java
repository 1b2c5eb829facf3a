package dev.longhaul.results.record.cure;

import java.util.Map;

/**
 * Settings of a product that limit how long one cause keeps it down. Times are nanoseconds.
 *
 * @param cause its name in findings.json
 * @param process the layer whose outages it shortens; empty for the nodes
 * @param settings the values to change; none if the configuration has these or better ones
 * @param current the values that they replace
 * @param before the longest that the cause should last with the current values; 0 if they set no limit
 * @param after the same with the new values
 * @param price a sentence of the descriptor
 */
public record SettingCure(String cause, String process, Map<String, String> settings, Map<String, String> current,
        long before, long after, String price) {}

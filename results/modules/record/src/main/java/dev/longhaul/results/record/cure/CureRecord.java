package dev.longhaul.results.record.cure;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What can be changed in one system of a run.
 *
 * @param settings by the label of the timeouts, in the order of the descriptor's preference
 * @param advised the timing settings that {@code advise} would change in a study's candidate; usually none
 * @param entry empty unless it is a study's candidate that takes settings and sites
 */
public record CureRecord(Map<String, List<SettingCure>> settings, Map<String, String> advised,
        Optional<StudyEntry> entry) {
    public static final CureRecord NONE = new CureRecord(Map.of(), Map.of(), Optional.empty());
}

package dev.longhaul.results.record.cure;

import java.util.List;
import java.util.Map;

/**
 * A candidate as its study has it. All maps are in the order of the file.
 *
 * @param keys the keys that no cure changes, each with its value as YAML
 * @param settings each with its value as YAML
 * @param sites by process
 * @param nodes the name of the process that the nodes run
 * @param available the sites of the study's topology that can take a process
 */
public record StudyEntry(String name, Map<String, String> keys, Map<String, String> settings,
        Map<String, List<String>> sites, String nodes, List<String> available) {}

package dev.longhaul.results.page.text;

import dev.longhaul.results.page.document.StudyYaml;
import dev.longhaul.results.record.cure.StudyEntry;
import dev.longhaul.results.verdict.Cure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes a candidate's entry in its study with a cure in it. */
public final class StudyLines {
    private StudyLines() {
    }

    /** Returns the lines that replace the entry, indented as under {@code candidates}. */
    public static String of(StudyEntry entry, Cure cure) {
        Map<String, String> settings = new LinkedHashMap<>(entry.settings());
        for (Cure.Settings change : cure.only(Cure.Settings.class)) {
            change.cure().settings().forEach((name, value) -> {
                // The study may name the setting with its process.
                settings.keySet().removeIf(own -> own.endsWith("." + name));
                settings.put(name, StudyYaml.scalar(value));
            });
        }
        Map<String, List<String>> sites = new LinkedHashMap<>(entry.sites());
        cure.only(Cure.Sites.class).forEach(
                change -> sites.put(change.process().isEmpty() ? entry.nodes() : change.process(), change.sites()));

        List<String> lines = new ArrayList<>(List.of("  " + StudyYaml.scalar(entry.name()) + ":"));
        entry.keys().forEach((key, value) -> lines.add("    " + key + ": " + value));
        if (!settings.isEmpty()) {
            lines.add("    settings: " + mapping(settings, Function.identity()));
        }
        if (!sites.isEmpty()) {
            lines.add("    sites: " + mapping(sites, all -> sequence(all, StudyYaml::scalar)));
        }
        return String.join("\n", lines);
    }

    public static <T> String sequence(List<T> items, Function<T, String> written) {
        return items.stream().map(written).collect(Collectors.joining(", ", "[", "]"));
    }

    public static <T> String mapping(Map<String, T> entries, Function<T, String> written) {
        return entries.entrySet().stream()
                .map(one -> StudyYaml.scalar(one.getKey()) + ": " + written.apply(one.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }
}

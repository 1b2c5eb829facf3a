package dev.longhaul.chaos.tool.sweep;

import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.List;

/** The lists of a sweep's file: one entry or more, each once. */
final class Lists {
    private static final int MOST = 1000;

    private Lists() {
    }

    /** The entries of a list; a value that is no list is a list of one. */
    static List<Yaml> items(Fields fields, String key) {
        Yaml value = fields.value(key);
        if (!(value instanceof Yaml.Sequence list)) {
            return List.of(value);
        }
        if (list.items().isEmpty() || list.items().size() > MOST) {
            throw fields.error(key, list.place(), "expected a list of 1 to " + MOST + " entries");
        }
        return list.items();
    }

    /** Adds what an entry stands for, unless it is there already. */
    static <T> void add(Fields fields, String key, Yaml item, List<T> to, T value) {
        if (to.contains(value)) {
            throw fields.error(key, item.place(), "this entry is listed twice. Remove the duplicate.");
        }
        to.add(value);
    }
}

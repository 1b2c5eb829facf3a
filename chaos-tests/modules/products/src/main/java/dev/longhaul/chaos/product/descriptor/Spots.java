package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.yaml.Yaml;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Where each key of a descriptor stands, for whoever has to mend it.
 *
 * @param places by key with its parents, such as {@code clients.operations.get.answers[1].value}
 * @param document the descriptor, after {@code like} and {@code change}
 * @param labeled the values that the document labels as credentials
 * @param secrets those, and the other values that may be credentials
 */
public record Spots(String file, Map<String, Yaml.Place> places, Yaml document, Set<String> labeled,
        Set<String> secrets) {
    static Spots of(String file, Yaml document) {
        Map<String, Yaml.Place> places = new HashMap<>();
        walk("", document, document.place(), places);
        // These keys describe a whole read, whichever of its requests has them.
        Map.copyOf(places).forEach((path, place) -> places
                .putIfAbsent(path.replaceFirst("\\[\\d+](?=\\.(reads|shipped|absent)$)", ""), place));
        likenesses(document, places);
        Set<String> labeled = WrittenSecrets.in(document);
        labeled.forEach(Redaction::register);
        return new Spots(file, Map.copyOf(places), document, labeled, WrittenSecrets.possible(document, labeled));
    }

    private static void walk(String path, Yaml value, Yaml.Place place, Map<String, Yaml.Place> places) {
        places.put(path, place);
        if (value instanceof Yaml.Mapping mapping) {
            mapping.fields().forEach((key, field) -> walk(path.isEmpty() ? key : path + "." + key, field,
                    mapping.keyPlaces().getOrDefault(key, field.place()), places));
        } else if (value instanceof Yaml.Sequence list) {
            for (int i = 0; i < list.items().size(); i++) {
                walk(path + "[" + (i + 1) + "]", list.items().get(i), list.items().get(i).place(), places);
            }
        }
    }

    /** An operation that is like another has the answers of that one. */
    private static void likenesses(Yaml document, Map<String, Yaml.Place> places) {
        if (field(field(document, "clients"), "operations") instanceof Yaml.Mapping operations) {
            operations.fields().forEach((name, operation) -> {
                if (field(operation, "like") instanceof Yaml.Scalar other) {
                    String theirs = "clients.operations." + other.text().strip() + ".answers";
                    Map.copyOf(places).forEach((path, place) -> {
                        if (path.startsWith(theirs)) {
                            places.put("clients.operations." + name + ".answers" + path.substring(theirs.length()),
                                    place);
                        }
                    });
                }
            });
        }
    }

    private static Yaml field(Yaml value, String key) {
        return value instanceof Yaml.Mapping mapping ? mapping.fields().get(key) : null;
    }

    /** The document may contain secrets. */
    @Override
    public String toString() {
        return file;
    }

    public boolean has(String path) {
        return places.containsKey(path);
    }

    /** File, line, column and key, as errors of the reader begin; of a key that is not there its nearest parent. */
    public String at(String path) {
        String there = path;
        while (!places.containsKey(there)) {
            there = there.substring(0, Math.max(0, Math.max(there.lastIndexOf('.'), there.lastIndexOf('['))));
        }
        return places.get(there).in(file) + ": " + (path.isEmpty() ? "the descriptor" : path);
    }
}

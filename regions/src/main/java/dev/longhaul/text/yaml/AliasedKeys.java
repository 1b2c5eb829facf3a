package dev.longhaul.text.yaml;

import dev.longhaul.text.Aliases;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A mapping whose aliases are replaced by the released keys.
 *
 * @param spellings each key as the file spells it, for error messages
 */
record AliasedKeys(Yaml.Mapping mapping, Map<String, String> spellings) {
    /** @throws ProfileException if the mapping has one key under two names */
    static AliasedKeys resolve(String file, String prefix, Yaml.Mapping written, List<String> known,
            boolean anySpelling) {
        Map<String, Yaml> fields = new LinkedHashMap<>();
        Map<String, Yaml.Place> places = new LinkedHashMap<>();
        Map<String, String> spellings = new HashMap<>();
        written.fields().forEach((spelling, value) -> {
            String key = known.isEmpty() || known.contains(spelling)
                    ? spelling
                    : Aliases.WORDS.resolve(spelling, known);
            if (anySpelling && !known.contains(key)) {
                key = Aliases.spelled(key, known).orElse(key);
            }
            String earlier = spellings.put(key, spelling);
            if (earlier != null) {
                throw new ProfileException(file, written.keyPlaces().get(spelling), prefix + spelling + ": '"
                        + spelling + "' and '" + earlier + "' are two names for the same key. Remove one of them.");
            }
            fields.put(key, value);
            places.put(key, written.keyPlaces().get(spelling));
        });
        return new AliasedKeys(new Yaml.Mapping(fields, places, written.place()), spellings);
    }

    String written(String key) {
        return spellings.getOrDefault(key, key);
    }
}

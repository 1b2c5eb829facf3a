package dev.longhaul.chaos.system;

import dev.longhaul.regions.Fields;
import dev.longhaul.regions.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A descriptor that is another one of the project with some pieces of its text changed, and with keys of its own. */
final class LikeDescriptor {
    static final String KEY = "like";
    private static final String CHANGE = "change";
    private static final List<String> KEYS = Stream.concat(Stream.of(KEY, CHANGE), SystemReader.KEYS.stream())
            .toList();
    private static final int MOST = 20;

    private LikeDescriptor() {
    }

    /** Whether a document is one. */
    static boolean is(Yaml document) {
        return document instanceof Yaml.Mapping mapping
                && mapping.fields().keySet().stream().anyMatch(KEY::equalsIgnoreCase);
    }

    /**
     * Reads it.
     *
     * @param texts has the text of a descriptor by its name
     * @throws dev.longhaul.regions.ProfileException naming the place, if a piece to be changed is not there, or what comes of it is wrong
     */
    static SystemDescriptor read(String file, String name, Yaml document, List<String> names,
            UnaryOperator<String> texts) {
        Fields own = Fields.of(file, "", document, KEYS);
        String other = own.word(KEY, names);
        String text = texts.apply(other);
        for (Fields change : own.has(CHANGE) ? own.list(CHANGE, 1, MOST, List.of("from", "to")) : List.<Fields>of()) {
            String from = change.text("from");
            if (!text.contains(from)) {
                text = EarlierText.containing(from, text);
            }
            if (!text.contains(from)) {
                throw change.errorAt("from", from, "the descriptor of " + other + " does not contain the text '" + from
                        + "'. Copy the text exactly from that descriptor.");
            }
            text = text.replace(from, Forms.whole(change, "to"));
        }
        own.text("title");
        return SystemReader.read(file + " (" + other + " with its changes)", name,
                joined(Yaml.parse(file, text), without(document)));
    }

    /** All but what says how it is made. */
    private static Yaml without(Yaml document) {
        Yaml.Mapping own = (Yaml.Mapping) document;
        Map<String, Yaml> fields = new LinkedHashMap<>(own.fields());
        fields.keySet().removeAll(List.of(KEY, CHANGE));
        return new Yaml.Mapping(fields, own.keyPlaces(), own.place());
    }

    /** Mappings have the keys of both; of anything else there is the own one alone. */
    private static Yaml joined(Yaml other, Yaml own) {
        if (!(other instanceof Yaml.Mapping below) || !(own instanceof Yaml.Mapping above)) {
            return own;
        }
        Map<String, Yaml> fields = new LinkedHashMap<>(below.fields());
        above.fields().forEach((key, value) -> fields.merge(key, value, LikeDescriptor::joined));
        Map<String, Yaml.Place> places = new LinkedHashMap<>(below.keyPlaces());
        places.putAll(above.keyPlaces());
        return new Yaml.Mapping(fields, places, above.place());
    }
}

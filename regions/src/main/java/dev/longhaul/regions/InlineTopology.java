package dev.longhaul.regions;

import dev.longhaul.text.Aliases;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A topology whose keys stand in another file. That file is its source, and the RTT within a site has a default. */
public final class InlineTopology {
    private static final String LOCAL_RTT = "0.3";

    private InlineTopology() {
    }

    /**
     * Reads the mapping under a key of a file.
     *
     * @throws ProfileException with the place of a mistake
     */
    public static World read(Path file, String key, Yaml.Mapping given, String name, String title) {
        Yaml.Place place = given.place();
        Yaml.Mapping written = Fields.inAnySpelling(file.toString(), key, given, ProfileReader.KEYS).document();
        Yaml.Scalar source = new Yaml.Scalar(file.getFileName().toString(), place);
        Map<String, Yaml> keys = new LinkedHashMap<>(written.fields());
        keys.putIfAbsent("title", new Yaml.Scalar(title, place));
        if (keys.containsKey("roundTrips") || keys.containsKey("oneWay")) {
            keys.putIfAbsent("source", source);
        }
        // Recordings have a default of their own.
        if (!keys.containsKey(Recordings.KEY)) {
            keys.putIfAbsent("local", mapping(Map.of("roundTrip", new Yaml.Scalar(LOCAL_RTT, place), "source",
                    new Yaml.Scalar("assumed: " + LOCAL_RTT + " ms within a site", place)), Map.of(), place));
        }
        if (keys.get(LossReader.KEY) instanceof Yaml.Mapping loss
                && Aliases.spelled("source", loss.fields().keySet()).isEmpty()) {
            Map<String, Yaml> withSource = new LinkedHashMap<>(loss.fields());
            withSource.put("source", source);
            keys.put(LossReader.KEY, mapping(withSource, loss.keyPlaces(), loss.place()));
        }
        ProfileFiles.Found found = new ProfileFiles.Found(file.toString(), name,
                Optional.ofNullable(file.toAbsolutePath().getParent()), "");
        return ProfileReader.read(found, key, mapping(keys, written.keyPlaces(), place));
    }

    private static Yaml.Mapping mapping(Map<String, Yaml> keys, Map<String, Yaml.Place> written, Yaml.Place place) {
        Map<String, Yaml.Place> places = new LinkedHashMap<>(written);
        keys.keySet().forEach(key -> places.putIfAbsent(key, place));
        return new Yaml.Mapping(keys, places, place);
    }
}

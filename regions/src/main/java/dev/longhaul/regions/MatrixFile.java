package dev.longhaul.regions;

import dev.longhaul.text.TimeUnits;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A file under the topology's {@code matrix} key, with what the topology says about how to read it.
 *
 * @param name the file's name as the topology gives it
 * @param options the values of {@code from}, {@code to}, {@code unit}, {@code lossUnit} and {@code dateOrder}
 * @param hosts the site of each host name or address
 * @param columns the header of each column that the user named, by role
 * @param interval seconds between two pings; NaN if not given
 * @param sites the topology's sites
 */
record MatrixFile(ProfileFiles.Found found, String name, Map<String, String> options, Map<String, String> hosts,
        Map<String, String> columns, double interval, List<String> sites) {
    private static final List<String> KEYS = List.of("file", "from", "to", "hosts", "columns", "unit", "lossUnit",
            "interval", Timestamps.ORDER);
    private static final int MOST_FILES = 1000;

    static MatrixFile plain(ProfileFiles.Found found, String name, List<String> sites) {
        return new MatrixFile(found, name, Map.of(), Map.of(), Map.of(), Double.NaN, sites);
    }

    /** Reads the {@code matrix} key: a file name, a mapping with options, or a list of either. */
    static Matrix read(ProfileFiles.Found profile, Fields fields, List<String> sites) {
        List<Yaml> entries = fields.value("matrix") instanceof Yaml.Sequence list
                ? list.items()
                : List.of(fields.value("matrix"));
        if (entries.isEmpty() || entries.size() > MOST_FILES) {
            throw fields.error("matrix", "expected 1 to " + MOST_FILES + " files");
        }
        Matrix matrix = new Matrix();
        for (Yaml entry : entries) {
            if (entry instanceof Yaml.Mapping) {
                MatrixReader.read(withOptions(profile, Fields.of(profile.label(), "matrix", entry, KEYS), sites),
                        matrix);
            } else {
                String name = fields.text("matrix", entry);
                MatrixReader.read(plain(find(profile, fields, "matrix", name), name, sites), matrix);
            }
        }
        return matrix;
    }

    private static MatrixFile withOptions(ProfileFiles.Found profile, Fields entry, List<String> sites) {
        Map<String, String> options = new LinkedHashMap<>();
        List.of("from", "to", "unit").stream().filter(entry::has).forEach(key -> options.put(key, entry.text(key)));
        if (entry.has("unit") && !ColumnName.isUnit(entry.text("unit"))) {
            throw entry.error("unit", "unknown time unit '" + entry.text("unit") + "'. Use ms, us or s.");
        }
        if (entry.has("lossUnit")) {
            options.put("lossUnit", entry.word("lossUnit", LossColumns.UNITS));
        }
        if (entry.has(Timestamps.ORDER)) {
            options.put(Timestamps.ORDER, entry.word(Timestamps.ORDER, Timestamps.ORDERS));
        }
        double interval = entry.has("interval")
                ? entry.duration("interval", TimeUnits.nanos("ms").longValue(), TimeUnits.nanos("h").longValue()) / 1e9
                : Double.NaN;
        String name = entry.text("file");
        return new MatrixFile(find(profile, entry, "file", name), name, options, texts(entry, "hosts"),
                texts(entry, "columns", "from", "to", "rtt", "time", "loss", "sent", "received"), interval, sites);
    }

    private static Map<String, String> texts(Fields entry, String key, String... known) {
        Map<String, String> texts = new LinkedHashMap<>();
        if (entry.has(key)) {
            Fields fields = entry.fields(key, known);
            fields.keys().forEach(one -> texts.put(one, fields.text(one)));
        }
        return texts;
    }

    private static ProfileFiles.Found find(ProfileFiles.Found profile, Fields of, String key, String name) {
        return ProfileFiles.matrix(profile, name).orElseThrow(() -> of.error(key, "file '" + name
                + "' not found. Longhaul looks next to the topology file, in ../data relative to it, and"
                + " among the built-in matrices."));
    }

    String label() {
        return found.label();
    }

    Optional<String> option(String key) {
        return Optional.ofNullable(options.get(key));
    }

    /** The site that a name in the file stands for. */
    String site(String host) {
        return hosts.getOrDefault(host, host);
    }

    boolean isSite(String site) {
        return sites.stream().anyMatch(site::equalsIgnoreCase);
    }

    /** The topology's sites and the hosts that stand for sites. */
    List<String> knownNames() {
        List<String> names = new ArrayList<>(sites);
        names.addAll(hosts.keySet());
        return names;
    }

    /** The end of an error message: what to write in the topology file to give this file these options. */
    String fix(String keys) {
        return options.isEmpty() && hosts.isEmpty() && columns.isEmpty()
                ? "write this in the topology file: matrix: [{file: " + name + ", " + keys + "}]"
                : "add this to the entry of " + name + " in the topology file: " + keys;
    }

    ProfileException error(int line, String message) {
        return new ProfileException(label(), line, message);
    }
}

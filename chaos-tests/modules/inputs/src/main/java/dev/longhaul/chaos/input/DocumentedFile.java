package dev.longhaul.chaos.input;

import dev.longhaul.results.figure.Documented;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads what people write down of systems that they cannot measure. */
public final class DocumentedFile {
    private static final int MOST = 20;
    private static final List<String> KEYS = Stream
            .concat(Stream.of("name", "source"), Documented.FIGURES.stream()).toList();

    private DocumentedFile() {
    }

    /**
     * Reads a file with {@code documented:}, a list of mappings.
     *
     * @throws dev.longhaul.text.yaml.ProfileException naming the place, and what would be right
     */
    public static List<Documented> read(Path file) {
        Fields fields = Fields.of(file.toString(), "", Yaml.read(file), List.of("documented"));
        List<Documented> rows = new ArrayList<>();
        for (Fields row : fields.list("documented", 1, MOST, KEYS)) {
            Map<String, String> figures = new LinkedHashMap<>();
            Documented.FIGURES.stream().filter(row::has).forEach(key -> figures.put(key, row.text(key)));
            rows.add(new Documented(row.text("name"), row.text("source"), figures));
        }
        return rows;
    }
}

package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the key {@code procedures}: a mapping, the name of a shipped one, or {@code none}. */
final class NamedProcedures {

    static final String KEY = "procedures";
    static final ProjectFiles SHIPPED = new ProjectFiles("systems/procedures", List.of("etcd", "openbao", "patroni"));

    private NamedProcedures() {
    }

    /** The steps are read only when they are used, because a descriptor with {@code like} may lack their variables. */
    static Map<String, Fields> read(Fields file) {
        Map<String, Fields> procedures = new LinkedHashMap<>();
        if (file.has(KEY)) {
            mapping(file).ifPresent(
                    all -> all.keys().forEach(name -> procedures.put(name, all.fields(name, "title", "steps"))));
        }
        return procedures;
    }

    private static Optional<Fields> mapping(Fields file) {
        if (!(file.value(KEY) instanceof Yaml.Scalar)) {
            return Optional.of(file.fields(KEY));
        }
        String name = file.word(KEY, Stream.concat(SHIPPED.packed().stream(), Stream.of("none")).toList());
        return SHIPPED.document(name).map(document -> Fields.of(SHIPPED.file(name), "", document, List.of()));
    }
}

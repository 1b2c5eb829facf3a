package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.product.tuning.Source;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.chaos.product.tuning.TuningForms;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The shipped declarations of timing settings, which {@code timeouts.settings} can name. */
public final class TuningFiles {
    static final String KEY = "settings";
    /** Patroni's file can mention etcd and Consul, and OpenBao's can mention Consul. */
    static final ProjectFiles SHIPPED = new ProjectFiles("systems/settings",
            List.of("patroni", "openbao", "etcd", "zookeeper", "sentinel", "consul"));

    private TuningFiles() {
    }

    /** Not cached, because a run on Spark finds the files to send by watching which ones are read. */
    public static Tuning named(String name) {
        return TuningForms
                .read(Fields.of(SHIPPED.file(name), "", SHIPPED.document(name).orElseThrow(), TuningForms.KEYS), name);
    }

    /** Returns the first product that one of the sources configures. */
    public static Optional<Tuning> recognize(List<Source> sources) {
        return all(sources).findFirst();
    }

    /** A product's own file wraps no other product's, whatever its values say. */
    static Stream<Tuning> all(List<Source> sources) {
        List<Tuning> shipped = SHIPPED.packed().stream().map(TuningFiles::named).toList();
        return shipped.stream().filter(tuning -> sources.stream().allMatch(tuning::owns) && tuning.recognizes(sources))
                .findFirst().map(Stream::of)
                .orElseGet(() -> shipped.stream().filter(tuning -> tuning.recognizes(sources)));
    }

    /** Reads the key: a mapping, the name of a shipped one, or {@code none}. */
    static Optional<Tuning> read(Fields timing) {
        if (!timing.has(KEY)) {
            return Optional.empty();
        }
        if (!(timing.value(KEY) instanceof Yaml.Scalar)) {
            return Optional.of(TuningForms.read(timing.fields(KEY, TuningForms.KEYS.toArray(String[]::new))));
        }
        return Optional.of(timing.word(KEY, Stream.concat(SHIPPED.packed().stream(), Stream.of("none")).toList()))
                .filter(SHIPPED.packed()::contains).map(TuningFiles::named);
    }
}

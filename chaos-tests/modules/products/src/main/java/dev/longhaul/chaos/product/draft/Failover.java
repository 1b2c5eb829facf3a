package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.product.descriptor.TuningFiles;
import dev.longhaul.chaos.product.tuning.Source;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.chaos.product.tuning.TuningReading;
import dev.longhaul.text.BadFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives a draft's {@code failover} from the timing settings that the project gives its services. */
final class Failover {
    private Failover() {
    }

    /** Returns the key with its comment, and with at least these seconds; empty if the services keep the defaults. */
    static Optional<String> of(Group group, long least) {
        List<List<Source>> sources = group.services().stream().map(one -> one.configuration().sources()).toList();
        return tuning(group).flatMap(tuning -> of(tuning, sources, least));
    }

    /** Empty if the group's product has no known timing settings. */
    static Optional<Tuning> tuning(Group group) {
        return Optional.ofNullable(group.recipe().settings()).map(TuningFiles::named).or(() -> group.isKnown()
                ? Optional.empty()
                : TuningFiles.recognize(group.first().configuration().sources()));
    }

    /** The slowest service decides, because any of them may have to replace the leader. */
    private static Optional<String> of(Tuning tuning, List<List<Source>> services, long least) {
        long seconds = 0;
        List<String> comments = new ArrayList<>();
        List<TuningReading> readings = new ArrayList<>();
        for (List<Source> sources : services) {
            try {
                TuningReading reading = TuningReading.ofContainer(tuning, sources);
                long own = tuning.failoverSeconds(tuning.effective(reading.values()));
                readings.add(own > seconds ? 0 : readings.size(), reading);
                seconds = Math.max(seconds, own);
            } catch (BadFile | IllegalArgumentException unclear) {
                return Optional.of(text(
                        List.of("TODO: set 'failover', because the timeouts are unclear. " + unclear.getMessage()
                                + " The value below suits the defaults."),
                        Math.max(least, tuning.failoverSeconds(tuning.defaults()))));
            }
        }
        TuningReading slowest = readings.get(0);
        if (!slowest.found().isEmpty() && readings.stream().anyMatch(one -> !tuning.changed(one.values()).isEmpty())) {
            comments.add("Guess: the project sets " + slowest.found().values().stream().map(TuningReading.Found::text)
                    .collect(Collectors.joining(", ")) + ".");
        }
        readings.stream().flatMap(reading -> Stream.concat(reading.warnings().stream(),
                tuning.violations(reading.values()).stream())).distinct().forEach(comments::add);
        return comments.isEmpty() ? Optional.empty() : Optional.of(text(comments, Math.max(least, seconds)));
    }

    private static String text(List<String> comments, long seconds) {
        return YamlText.comment("", String.join(" ", comments)) + "\nfailover: " + seconds + " s";
    }
}

package dev.longhaul.chaos.advice;

import dev.longhaul.chaos.scenario.BadChoice;
import dev.longhaul.chaos.scenario.Settings;
import dev.longhaul.chaos.scenario.TimeoutText;
import dev.longhaul.chaos.system.ConfigurationFile;
import dev.longhaul.chaos.system.SystemFiles;
import dev.longhaul.chaos.system.Timing;
import dev.longhaul.chaos.tuning.Terms;
import dev.longhaul.chaos.tuning.Tuning;
import dev.longhaul.results.record.Timeouts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The timing settings that a user's cluster has now.
 *
 * @param system the shipped system that tests them
 * @param given the values of {@code --timeouts}, which replace those of the file
 */
@API(status = API.Status.INTERNAL)
public record CurrentSettings(Tuning tuning, String system, Optional<ConfigurationFile> file, Map<String, Long> given) {
    private static final List<String> SYSTEMS = List.of("etcd", "openbao", "consul", "patroni", "zookeeper", "valkey");

    /**
     * Returns empty if neither the file nor the entries of {@code --timeouts} name a product.
     *
     * @throws BadChoice if the entries are not one setting of the product
     */
    public static Optional<CurrentSettings> of(Optional<ConfigurationFile> file, List<String> timeouts) {
        String word = String.join(",", timeouts);
        if (file.isEmpty() && (word.isEmpty() || word.equals("default"))) {
            return Optional.empty();
        }
        try {
            if (timeouts.size() > 1) {
                throw new IllegalArgumentException("give only the setting that your cluster has now, and join its"
                        + " parts with '+'. 'longhaul run' compares several.");
            }
            String system = file.map(one -> one.reading().system()).orElseGet(() -> systemWith(word));
            Tuning tuning = file.map(one -> one.reading().tuning()).orElseGet(() -> tuning(system));
            CurrentSettings settings = new CurrentSettings(tuning, system, file, parse(tuning, system, word));
            // Fails for values that Longhaul cannot test.
            settings.timeouts();
            return Optional.of(settings);
        } catch (IllegalArgumentException wrong) {
            throw new BadChoice(Settings.TIMEOUTS.name(), word, wrong.getMessage());
        }
    }

    /** @throws IllegalArgumentException if the word is no setting of this system */
    static CurrentSettings of(String system, String word) {
        return new CurrentSettings(tuning(system), system, Optional.empty(), parse(tuning(system), system, word));
    }

    private static Timing timing(String system) {
        return SystemFiles.load(system).timing().orElseThrow();
    }

    private static Tuning tuning(String system) {
        return timing(system).settings().orElseThrow().tuning();
    }

    private static String systemWith(String word) {
        Set<String> names = Terms.is(word) ? Terms.parse(word).keySet() : Set.of();
        return SYSTEMS.stream().filter(system -> names.stream().anyMatch(name -> tuning(system).name(name).isPresent()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("this does not identify a product. Use your product's"
                        + " own settings, as in " + SYSTEMS.stream().map(CurrentSettings::tuning)
                                .map(one -> Terms.text(one.defaults()) + " (" + one.title() + ")")
                                .collect(Collectors.joining(", "))
                        + "."));
    }

    private static Map<String, Long> parse(Tuning tuning, String system, String word) {
        if (word.equals("default")) {
            return tuning.defaults();
        }
        if (!word.isEmpty() && !Terms.is(word)) {
            Timeouts range = TimeoutText.parse(word);
            if (range.adaptive()) {
                throw new IllegalArgumentException(tuning.title() + " has no adaptive timeouts. Use its own settings.");
            }
            return tuning.ofRange(timing(system).of(system, range));
        }
        Map<String, Long> values = new LinkedHashMap<>();
        Terms.parse(word).forEach((name, value) -> values.put(tuning.name(name)
                .orElseThrow(() -> new IllegalArgumentException(tuning.title() + " has no timing setting '" + name
                        + "'. Its settings and their defaults are " + Terms.text(tuning.defaults()) + ".")),
                value));
        return values;
    }

    /** Empty if Longhaul cannot simulate the product. */
    Optional<ProductFamily> family() {
        return switch (timing(system).timer()) {
            case TICKS -> Optional.of(new EtcdRules());
            case LAST_CONTACT -> Optional.of(new HashicorpRules(tuning.title()));
            case RESET -> Optional.empty();
        };
    }

    Map<String, Long> values() {
        Map<String, Long> values = new LinkedHashMap<>(
                file.map(one -> one.reading().values()).orElseGet(tuning::defaults));
        values.putAll(given);
        return values;
    }

    /** The file, unless {@code --timeouts} changes what it says. */
    private Optional<ConfigurationFile> onlyFile() {
        return file.filter(any -> given.isEmpty());
    }

    /** Empty if the product does not start with these settings. */
    Optional<Timeouts> timeouts() {
        return onlyFile().map(ConfigurationFile::isRefused).orElseGet(() -> tuning.refuses(values()))
                ? Optional.empty()
                : Optional.of(tuning.timeouts(tuning.effective(values()), List.of()));
    }

    /** The values that the product uses, or the nearest ones with which it starts. */
    Map<String, Long> usable() {
        return timeouts().isPresent() ? tuning.effective(values()) : tuning.fixed(values());
    }

    /** Each setting, with its origin. */
    List<String> lines() {
        return onlyFile().map(ConfigurationFile::settings).orElseGet(() -> values().entrySet().stream()
                .map(value -> value + " (" + (given.containsKey(value.getKey())
                        ? "from --timeouts"
                        : file.map(one -> one.reading().isUnknown(value.getKey()) ? "assumed" : "as with " + one.file())
                                .orElse("the default"))
                        + ")")
                .toList());
    }

    /** The values that must change to follow the vendor's rules. */
    Map<String, Long> fixes() {
        Map<String, Long> fixed = tuning.fixed(values());
        fixed.entrySet().removeAll(values().entrySet());
        return fixed;
    }

    /** Says why the advice may not describe the user's cluster, although the timeouts are valid. */
    Optional<String> doubt() {
        return file.map(ConfigurationFile::reading).flatMap(reading -> {
            if (!reading.conflicts().isEmpty()) {
                return Optional.of(tuning.title() + " does not start with your file. See the warning below.");
            }
            Map<String, Long> assumed = values();
            assumed.keySet().removeIf(name -> !reading.isUnknown(name) || given.containsKey(name));
            return Optional.of("Your file does not show all timeouts. This advice assumes " + Terms.text(assumed) + ".")
                    .filter(any -> !assumed.isEmpty());
        });
    }

    List<String> warnings() {
        return onlyFile().map(ConfigurationFile::warnings).orElseGet(() -> Stream.concat(
                file.stream().flatMap(one -> one.doubts().stream()), tuning.violations(values()).stream())
                .toList());
    }

    /** One instruction for each setting that has to change to reach these values. */
    List<String> changes(Map<String, Long> target) {
        return onlyFile().map(one -> one.reading().changes(target)).orElseGet(() -> target.entrySet().stream()
                .filter(value -> !values().entrySet().contains(value)).map(Object::toString).toList());
    }

    /** The command that tests these settings, and perhaps others, on real nodes. */
    String command(String options, Optional<Map<String, Long>> others) {
        String timeouts = Stream.concat(Stream.of(usable()).filter(any -> onlyFile().isEmpty()), others.stream())
                .map(Terms::text).distinct().collect(Collectors.joining(","));
        return "longhaul run "
                + onlyFile().map(one -> ConfigurationFile.word(one.file().toString())).orElse("--systems " + system)
                + options + (timeouts.isEmpty() ? "" : " --timeouts " + timeouts);
    }
}

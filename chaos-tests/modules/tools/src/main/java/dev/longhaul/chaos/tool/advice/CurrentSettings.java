package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.TimeoutText;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.chaos.product.tuning.PreVote;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Timeouts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The timing settings that a user's cluster has now.
 *
 * @param system the shipped system that tests them
 * @param given the values of {@code --timeouts}, which replace those of the file
 */
public record CurrentSettings(Tuning tuning, String system, Optional<ConfigurationFile> file, Map<String, Long> given) {
    private static final List<String> SYSTEMS = List.of("etcd", "openbao", "consul", "patroni", "zookeeper", "valkey");

    /** Where a value comes from. */
    enum Origin {
        FILE,
        OPTION,
        DEFAULT,
        ASSUMED
    }

    /** @param place where the file has it; otherwise empty */
    record Value(String name, long value, Origin origin, String place) {
        String text() {
            return name + "=" + value + " (" + switch (origin) {
                case FILE -> place;
                case OPTION -> "from --timeouts";
                case DEFAULT -> "not set";
                case ASSUMED -> "assumed";
            } + ")";
        }
    }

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

    static Tuning tuning(String system) {
        return timing(system).settings().orElseThrow().tuning();
    }

    /** Returns the shipped system that has a product's timing settings. */
    static Optional<String> systemOf(Tuning product) {
        return SYSTEMS.stream().filter(system -> tuning(system).title().equals(product.title())).findFirst();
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
        Map<String, Long> values = new LinkedHashMap<>(tuning.defaults());
        values.putAll(given);
        return file.map(one -> one.reading().values(given)).orElse(values);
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

    /** The nearest values that follow the vendor's rules. */
    Map<String, Long> corrected() {
        return tuning.fixed(values());
    }

    boolean breaksRules() {
        return !tuning.violations(values()).isEmpty();
    }

    boolean starts() {
        return timeouts().isPresent() && file.filter(one -> !one.reading().conflicts().isEmpty()).isEmpty();
    }

    /** Each setting, with its origin. */
    List<Value> sources() {
        return values().entrySet().stream().map(value -> {
            String name = value.getKey();
            Optional<String> place = file.filter(any -> !given.containsKey(name))
                    .flatMap(one -> Optional.ofNullable(one.reading().found().get(name)).map(one::place));
            Origin absent = assumed().containsKey(name) ? Origin.ASSUMED : Origin.DEFAULT;
            return new Value(name, value.getValue(),
                    given.containsKey(name) ? Origin.OPTION : place.isPresent() ? Origin.FILE : absent,
                    place.orElse(""));
        }).toList();
    }

    /** The same with the defaults, and with the file's other settings that can change a result. */
    List<String> lines() {
        return onlyFile().map(ConfigurationFile::settings)
                .orElseGet(() -> sources().stream().map(Value::text).toList());
    }

    /** The values that neither the file nor {@code --timeouts} shows. */
    Map<String, Long> assumed() {
        Map<String, Long> assumed = new LinkedHashMap<>(values());
        assumed.keySet().removeIf(
                name -> given.containsKey(name) || file.filter(one -> one.reading().isUnknown(name)).isEmpty());
        return assumed;
    }

    Optional<String> assumption() {
        return file.flatMap(one -> one.reading().assumption(given))
                .map(text -> text + " To supply yours, add --timeouts " + String.join("=N+", assumed().keySet())
                        + "=N.");
    }

    /** What sentences call these settings. A simulation has the corrected ones. */
    String name() {
        if (breaksRules() && family().isPresent()) {
            return "the corrected setting";
        }
        return assumed().isEmpty() ? FamilyAdvice.YOURS : "the assumed setting";
    }

    /** What tables call them. */
    String role() {
        return name().equals(FamilyAdvice.YOURS) ? "Current" : Words.sentence(name().split(" ")[1]);
    }

    Optional<PreVote> preVote() {
        return file.flatMap(one -> one.reading().others().preVote());
    }

    /** The version, if the advice depends on it. Another product's image may have the version of its database. */
    Optional<String> version() {
        return preVote().flatMap(any -> file.orElseThrow().reading().others().version());
    }

    /** The values that must change to follow the vendor's rules. */
    Map<String, Long> fixes() {
        Map<String, Long> fixed = corrected();
        fixed.entrySet().removeAll(values().entrySet());
        return fixed;
    }

    /** One instruction for each setting that has to change to reach these values. */
    List<String> changes(Map<String, Long> target) {
        return onlyFile().map(one -> one.reading().changes(target)).orElseGet(() -> target.entrySet().stream()
                .filter(value -> !values().entrySet().contains(value)).map(Object::toString).toList());
    }

    /** What passes these settings to another {@code longhaul advise}. */
    String arguments() {
        return file.stream().flatMap(one -> one.files().stream())
                .map(path -> " " + ConfigurationFile.word(path.toString())).collect(Collectors.joining())
                + (given.isEmpty() ? "" : " --timeouts " + Terms.text(given));
    }

    /** The command that tests these settings and some others on real nodes. */
    String command(String options, List<Map<String, Long>> others) {
        // A run takes a Compose file only after 'longhaul init'.
        Optional<ConfigurationFile> runnable = onlyFile().filter(one -> !one.isProject());
        String timeouts = Stream.concat(Stream.of(usable()).filter(any -> runnable.isEmpty()), others.stream())
                .map(Terms::text).distinct().collect(Collectors.joining(","));
        return "longhaul run "
                + runnable.map(one -> ConfigurationFile.word(one.file().toString())).orElse("--systems " + system)
                + options + (timeouts.isEmpty() ? "" : " --timeouts " + timeouts);
    }
}

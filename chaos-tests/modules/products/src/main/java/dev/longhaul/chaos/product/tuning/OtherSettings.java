package dev.longhaul.chaos.product.tuning;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings besides the timeouts: those that can change a result, and the names of the rest. */
public final class OtherSettings {
    private static final Pattern NAME = Pattern.compile(
            "(?:--)?[a-z][a-z_-]{0,59}\\d?|[a-z]{2,20}(?:[A-Z]{1,3}[a-z]{1,20}){1,6}|\\$[A-Z]+(?:_[A-Z]+){1,9}");
    /** Values that are safe to print, although the setting's list does not have them. */
    private static final Pattern PRINTABLE = Pattern.compile("true|false|shamir|static");

    private final Tuning tuning;
    private final Dialect dialect;
    private final List<Entry> entries;
    private final Optional<String> version;

    /** Of several versions, the oldest counts. */
    OtherSettings(Tuning tuning, List<Entry> entries) {
        this(tuning, entries, entries.stream().filter(entry -> entry.key().equals("@tag"))
                .flatMap(entry -> Images.version(entry.value()).stream()).min(PreVote.VERSIONS));
    }

    private OtherSettings(Tuning tuning, List<Entry> entries, Optional<String> version) {
        this.tuning = tuning;
        this.entries = entries;
        this.version = version;
        dialect = tuning.syntax.dialect();
    }

    /** Returns the same settings in another version of the product. */
    public OtherSettings inVersion(String text) {
        return new OtherSettings(tuning, entries, Images.version(text));
    }

    /** Returns these settings of a descriptor's own text with the values that Longhaul writes into it. */
    public OtherSettings with(ProductSettings settings) {
        List<Entry> all = new ArrayList<>(entries);
        for (ProductSettings.Choice choice : settings.written()) {
            if (compared().contains(choice.known())) {
                Source value = new Source(choice.place().file(), choice.setting().value());
                all.add(new Entry(choice.place().path(choice.known()), value.text(), value, 0, "", value));
            }
        }
        return new OtherSettings(tuning, all, version);
    }

    /** The version of the image, if the sources show it. */
    public Optional<String> version() {
        return version;
    }

    /** Empty if the product does not use Raft. */
    public Optional<PreVote> preVote() {
        return declaredPreVote().map(declared -> declared.in(version, given(declared.setting())));
    }

    Optional<PreVote.Declared> declaredPreVote() {
        return dialect.preVote().stream().filter(declared -> declared.isFor(system())).findFirst();
    }

    /** The value of a setting that can change a result, if the sources have it. */
    public Optional<String> given(String name) {
        return compared().stream().filter(setting -> setting.name().equals(name) && entry(setting).isPresent())
                .findFirst().map(this::value);
    }

    /** The product that holds the leader's lock, if that is another one and the sources name it. */
    public Optional<String> lock() {
        return dialect.locks().stream().filter(selector -> selector.when().holds(entries)).findFirst()
                .map(Dialect.Selector::system);
    }

    /** The switches that the sources turn on, each with the value 1. */
    public Map<String, Long> switches() {
        Map<String, Long> on = new LinkedHashMap<>();
        for (String name : tuning.switches()) {
            entries.stream().filter(entry -> entry.name().equals(name) && tuning.syntax.blocks().contains(entry.block())
                    || tuning.syntax.flags() && entry.key().equals("--" + name)).reduce((first, later) -> later)
                    .filter(entry -> entry.value().matches("(?i)true|on|yes|1")).ifPresent(entry -> on.put(name, 1L));
        }
        return on;
    }

    /** How many hosts of that product the sources list. Empty if they list none, or use a variable. */
    public Optional<Integer> lockMembers() {
        List<String> hosts = entries.stream().filter(entry -> dialect.lockMembers().matcher(entry.key()).matches())
                .flatMap(entry -> Stream.of(entry.value().split("[\\s,\\[\\]'\"]+"))).filter(host -> !host.isEmpty())
                .distinct()
                .toList();
        return Optional.of(hosts.size()).filter(size -> size > 0
                && hosts.stream().noneMatch(host -> host.matches(".*[${<].*")));
    }

    /** A setting that turns pre-vote off is compared like any other. */
    private Stream<String> lacksPreVote(String other) {
        return preVote().filter(own -> own.state() == PreVote.State.TOO_OLD).stream()
                .map(own -> "Version " + version.orElseThrow() + " runs without pre-vote, but " + other
                        + " has it. This affects elections after a partition.");
    }

    /** The name of the shipped descriptor that is closest to this configuration. */
    String system() {
        return dialect.systems().stream().filter(selector -> selector.when().holds(entries)).findFirst().orElseThrow()
                .system();
    }

    /** The settings that can change a result, without those of a storage backend that the sources do not use. */
    List<KnownSetting> compared() {
        return dialect.compared().stream().filter(setting -> blocks(setting).stream().anyMatch(this::canHave)).toList();
    }

    private boolean canHave(String block) {
        boolean labeled = tuning.syntax.format() == Syntax.Format.HCL && block.contains(".");
        return !labeled || entries.stream().anyMatch(entry -> entry.key().equals(block));
    }

    /** Whether the sources decide a setting of a system's program: by a value, or by leaving it at its default. */
    boolean covers(KnownSetting setting) {
        return compared().contains(setting) && system().startsWith(setting.only());
    }

    List<String> blocks(KnownSetting setting) {
        return setting.blocks().isEmpty() ? tuning.syntax.blocks() : setting.blocks();
    }

    private boolean sets(Entry entry, KnownSetting setting) {
        return blocks(setting).stream().map(setting::keyIn).anyMatch(entry.key()::equals)
                || tuning.syntax.flags() && (entry.key().equals("--" + setting.name())
                        || entry.key().equals(tuning.syntax.variable(setting.name())));
    }

    /** Of several blocks, the last that is declared takes precedence. */
    private Optional<Entry> entry(KnownSetting setting) {
        return entries.stream().filter(entry -> sets(entry, setting)).reduce((first, later) -> blocks(setting)
                .indexOf(first.block()) > blocks(setting).indexOf(later.block()) ? first : later);
    }

    private String value(KnownSetting setting) {
        return entry(setting).map(entry -> {
            String value = setting.canonical(entry.value());
            return isPrintable(setting, value) ? value : "set";
        }).orElse(setting.usual());
    }

    private static boolean isPrintable(KnownSetting setting, String value) {
        return setting.isPlain(value) || PRINTABLE.matcher(value).matches();
    }

    /** The name of each setting of the sources that can change a result. */
    public List<String> names() {
        return compared().stream().filter(setting -> entry(setting).isPresent()).map(KnownSetting::name).toList();
    }

    /** Returns the line that turns pre-vote on, if the sources have one that turns it off. */
    Optional<String> preVoteLine() {
        return declaredPreVote().flatMap(declared -> compared().stream()
                .filter(setting -> setting.name().equals(declared.setting())).findFirst().flatMap(this::entry)
                .map(entry -> entry.place() + ": " + TuningReading.written(entry.prefix(), declared.enabled())));
    }

    /** Each setting of the sources that can change a result, with its line. */
    public List<String> lines() {
        return compared().stream().flatMap(setting -> entry(setting).stream().map(entry -> (entry
                .line() == 0 ? "" : "line " + entry.line() + ": ") + setting.name() + " is " + value(setting)
                + " (default: " + setting.usual()
                + ")")).toList();
    }

    /** Returns a sentence for each setting that can change a result, and that a tested system has otherwise. */
    public List<String> differences(OtherSettings tested, String system) {
        return Stream.concat(compared().stream()
                .filter(setting -> covers(setting) && !value(setting).equals(tested.value(setting)))
                .map(setting -> setting.name() + " is " + value(setting)
                        + (entry(setting).isPresent() || !isPrintable(setting, setting.usual())
                                ? " in your file"
                                : " by default")
                        + ", but " + tested.value(setting) + " in " + system + ". This affects " + setting.affects()
                        + "."),
                lacksPreVote(system).filter(any -> tested.preVote().filter(PreVote::isOff).isEmpty())).toList();
    }

    /** Returns a sentence for each such setting that is not at its default. */
    public List<String> unsimulated() {
        return Stream.concat(compared().stream().filter(setting -> !value(setting).equals(setting.usual()))
                .map(setting -> setting.name() + " is " + value(setting) + " in your file, but the simulation ignores"
                        + " it. It affects " + setting.affects() + "."),
                lacksPreVote("the simulation")).toList();
    }

    /** The size of the cluster, if the sources give one number or list its members. */
    public Optional<Integer> members() {
        List<Entry> given = entries.stream().filter(entry -> dialect.members().matcher(entry.key()).matches()).toList();
        List<Integer> sizes = given.stream().filter(entry -> entry.value().matches("[^${]+"))
                .map(entry -> entry.value().matches("\\d{1,3}")
                        ? Integer.parseInt(entry.value())
                        : (int) (entry.value().contains("=")
                                ? Stream.of(entry.value().split(",")).map(member -> member.split("=", 2)[0])
                                : given.stream().map(Entry::key)).distinct().count())
                .distinct().toList();
        return sizes.size() == 1 ? Optional.of(sizes.get(0)) : Optional.empty();
    }

    /**
     * Names the settings that Longhaul does not use. Keys deep in a file can be host or user names, so only those at
     * the top level and beside known settings are named, and only if they look like a product's keys.
     */
    List<String> unused(boolean hasFile) {
        Stream<String> further = compared().stream().flatMap(setting -> setting.blocks().stream());
        List<String> blocks = Stream.concat(tuning.syntax.blocks().stream(), further).distinct().toList();
        List<String> present = entries.stream().map(Entry::key).filter(blocks::contains).distinct().toList();
        return entries.stream().filter(entry -> entry.path().size() == 1 || blocks.contains(entry.block()))
                .filter(entry -> !hasFile || tuning.syntax.flags() || !entry.isFlag() && !entry.isVariable())
                .filter(entry -> NAME.matcher(entry.name()).matches() && tuning.setBy(entry).isEmpty())
                .filter(entry -> compared().stream().noneMatch(setting -> sets(entry, setting)))
                .filter(entry -> present.stream().noneMatch(block -> (block + ".").startsWith(entry.key() + ".")))
                .map(Entry::label).distinct().toList();
    }
}

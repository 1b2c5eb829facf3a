package dev.longhaul.chaos.tuning;

import dev.longhaul.chaos.tuning.Dialect.Compared;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The settings besides the timeouts: those that can change a result, and the names of the rest. */
@API(status = API.Status.INTERNAL)
public final class OtherSettings {
    private static final Pattern NAME = Pattern.compile(
            "(?:--)?[a-z][a-z_-]{0,59}\\d?|[a-z]{2,20}(?:[A-Z]{1,3}[a-z]{1,20}){1,6}|\\$[A-Z]+(?:_[A-Z]+){1,9}");
    /** Any other value could be a secret. */
    private static final Pattern PRINTABLE = Pattern
            .compile("true|false|quorum|local|remote_(?:write|apply)|shamir|static|-?\\d{1,12}(?:ms|[smh])?");

    private final Tuning tuning;
    private final Dialect dialect;
    private final List<Entry> entries;

    OtherSettings(Tuning tuning, List<Entry> entries) {
        this.tuning = tuning;
        this.entries = entries;
        dialect = tuning.syntax.dialect();
    }

    /** The name of the shipped descriptor that is closest to this configuration. */
    String system() {
        return dialect.systems().stream().filter(selector -> selector.when().holds(entries)).findFirst().orElseThrow()
                .system();
    }

    List<String> blocks(Compared setting) {
        return setting.blocks().isEmpty() ? tuning.syntax.blocks() : setting.blocks();
    }

    private boolean sets(Entry entry, Compared setting) {
        return entry.name().equals(setting.name()) && blocks(setting).contains(entry.block())
                || tuning.syntax.flags() && (entry.key().equals("--" + setting.name())
                        || entry.key().equals(tuning.syntax.variable(setting.name())));
    }

    /** Of several blocks, the first that is declared takes precedence. */
    private Optional<Entry> entry(Compared setting) {
        return entries.stream().filter(entry -> sets(entry, setting)).reduce((first, later) -> blocks(setting)
                .indexOf(first.block()) < blocks(setting).indexOf(later.block()) ? first : later);
    }

    private String value(Compared setting) {
        return entry(setting).map(entry -> {
            String value = entry.value().toLowerCase(Locale.ROOT);
            if (setting.usual().matches("true|false")) {
                value = value.replaceFirst("^(?:on|yes|1)$", "true").replaceFirst("^(?:off|no|0)$", "false");
            }
            return PRINTABLE.matcher(value).matches() ? value : "set";
        }).orElse(setting.usual());
    }

    /** Each setting of the sources that can change a result, with its line. */
    public List<String> lines() {
        return dialect.compared().stream().flatMap(setting -> entry(setting).stream().map(entry -> "line "
                + entry.line() + ": " + setting.name() + " is " + value(setting) + " (default: " + setting.usual()
                + ")")).toList();
    }

    /** Returns a sentence for each setting that can change a result, and that a tested system has otherwise. */
    public List<String> differences(OtherSettings tested, String system) {
        return dialect.compared().stream()
                .filter(setting -> system().startsWith(setting.only()) && !value(setting).equals(tested.value(setting)))
                .map(setting -> setting.name() + " is " + value(setting)
                        + (entry(setting).isPresent() || !PRINTABLE.matcher(setting.usual()).matches()
                                ? " in your file"
                                : " by default")
                        + ", but " + tested.value(setting) + " in " + system + ". This affects " + setting.affects()
                        + ".")
                .toList();
    }

    /** Returns a sentence for each such setting that is not at its default. */
    public List<String> unsimulated() {
        return dialect.compared().stream().filter(setting -> !value(setting).equals(setting.usual()))
                .map(setting -> setting.name() + " is " + value(setting) + " in your file, but the simulation ignores"
                        + " it. It affects " + setting.affects() + ".")
                .toList();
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
     * the top level and beside the timing settings are named, and only if they look like a product's keys.
     */
    List<String> unused(boolean hasFile) {
        List<String> blocks = tuning.syntax.blocks();
        List<String> present = entries.stream().map(Entry::key).filter(blocks::contains).distinct().toList();
        return entries.stream().filter(entry -> entry.path().size() == 1 || blocks.contains(entry.block()))
                .filter(entry -> !hasFile || tuning.syntax.flags() || !entry.isFlag() && !entry.isVariable())
                .filter(entry -> NAME.matcher(entry.name()).matches() && tuning.setBy(entry).isEmpty())
                .filter(entry -> dialect.compared().stream().noneMatch(setting -> sets(entry, setting)))
                .filter(entry -> present.stream().noneMatch(block -> (block + ".").startsWith(entry.key() + ".")))
                .map(Entry::label).distinct().toList();
    }
}

package dev.longhaul.chaos.product.tuning;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How users' files hold a shipped product's configuration. Each product has a resource in this package, and
 * {@code common.yaml} describes its keys.
 */
record Dialect(List<Condition> files, Pattern program, String variablePrefix, Pattern members, Pattern lockMembers,
        Pattern identity,
        List<Wrapper> wrappers, List<Check> checks, List<Selector> systems, List<KnownSetting> compared,
        List<Selector> locks, List<PreVote.Declared> preVote, Pattern product) {
    private static final Map<String, Dialect> LOADED = new ConcurrentHashMap<>();
    private static final String COMMON = "common";

    enum Content {
        CONFIGURATION,
        SETTINGS,
        SETTING,
        FLAGS,
        VARIABLES,
        COMMAND,
        CONTAINERS,
        DATA,
        IMPORTS,
        FACT,
        IMAGE,
        OTHER,
        IGNORED
    }

    enum Effect {
        ERROR,
        CONFLICT,
        WARNING,
        DOUBT,
        UNKNOWN,
        DIFFERENCE,
        UNTIMED
    }

    record Remark(Effect effect, String text, Map<String, Long> assumed) {
        static Remark unknown(String text) {
            return new Remark(Effect.UNKNOWN, text, Map.of());
        }
    }

    record Wrapper(Pattern at, Check check, String read, String fallback, Content content, String name,
            Map<String, String> keys) {}

    record Check(Condition when, Optional<Remark> remark) {}

    record Selector(String system, Condition when) {}

    boolean isFile(List<Entry> keys) {
        return files.stream().anyMatch(file -> file.holds(keys));
    }

    /** For a product that a descriptor declares in place. */
    static Dialect common() {
        return named(COMMON);
    }

    static Dialect named(String name) {
        List<Wrapper> shared = name.equals(COMMON) ? List.of() : common().wrappers;
        return LOADED.computeIfAbsent(name, key -> {
            try (InputStream in = Dialect.class.getResourceAsStream(name + ".yaml")) {
                return of(new Source(name, new String(in.readAllBytes(), StandardCharsets.UTF_8)).yaml().children()
                        .get(0), shared);
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        });
    }

    private static Dialect of(YamlTree file, List<Wrapper> shared) {
        return new Dialect(list(file, "files", item -> Condition.of(item.text())),
                Pattern.compile(file.text("program")), file.text("variablePrefix"),
                Pattern.compile(file.text("members")), Pattern.compile(file.text("lockMembers")),
                Pattern.compile(file.text("identity")),
                Stream.concat(list(file, "wrappers", Dialect::wrapper).stream(), shared.stream()).toList(),
                list(file, "checks", Dialect::check),
                list(file, "systems", Dialect::selector),
                compared(file),
                list(file, "locks", Dialect::selector),
                list(file, "preVote", item -> new PreVote.Declared(item.text("product"), item.text("since"),
                        item.text("setting"), item.text("enabled"), item.text("settingSince"))),
                Pattern.compile("(?i)" + file.text("product")));
    }

    private static List<KnownSetting> compared(YamlTree file) {
        Stream<KnownSetting> applied = list(file, "lists", item -> SettingList.shipped(item.text())).stream()
                .flatMap(list -> list.settings().stream()).filter(setting -> !setting.affects().isEmpty());
        List<KnownSetting> others = list(file, "compared", item -> new KnownSetting(item.key(),
                list(item, "in", YamlTree::text), item.text("default"), item.text("affects"), List.of(), "", ""));
        return Stream.concat(applied, others.stream()).toList();
    }

    private static Selector selector(YamlTree item) {
        return new Selector(item.text("system"), Condition.of(item.text("when")));
    }

    private static <T> List<T> list(YamlTree node, String key, Function<YamlTree, T> reader) {
        return node.child(key).stream().flatMap(list -> list.children().stream()).map(reader).toList();
    }

    private static Wrapper wrapper(YamlTree item) {
        return new Wrapper(Pattern.compile("(?:.*\\.)?(?:" + item.text("at") + ")"), check(item), item.text("read"),
                item.text("default"), Content.valueOf(item.text("as").toUpperCase(Locale.ROOT)), item.text("name"),
                list(item, "keys", key -> key).stream().collect(Collectors.toMap(YamlTree::key, YamlTree::text)));
    }

    private static Check check(YamlTree item) {
        return new Check(Condition.of(item.text("when")), Stream.of(Effect.values())
                .map(effect -> new Remark(effect, item.text(effect.name().toLowerCase(Locale.ROOT)),
                        Terms.parse(item.text("assume"))))
                .filter(remark -> !remark.text.isEmpty()).findFirst());
    }
}

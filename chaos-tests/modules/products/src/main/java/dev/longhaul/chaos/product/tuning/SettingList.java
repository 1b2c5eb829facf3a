package dev.longhaul.chaos.product.tuning;

import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * How a product takes its settings, and those that Longhaul knows. Any other name is passed on as it is.
 *
 * @param blocks hold the settings that name no blocks of their own
 * @param nested whether a dot in a name leads into a block
 * @param declared the known settings; one without blocks has those of the list
 * @param reserved the settings and blocks that must stay as the descriptor has them
 * @param unchecked the blocks in which the product ignores an unknown name
 * @param variablePrefix begins the name of the variable that stands for a flag
 * @param rejects is found in a log line that rejects a setting
 * @param check a command that gets names and values as arguments, and fails unless they are in effect
 */
public record SettingList(FileFormat format, List<String> blocks, boolean nested, List<KnownSetting> declared,
        List<String> reserved, List<String> unchecked, String variablePrefix, Optional<Pattern> rejects,
        List<String> check, List<DeclaredCure> cures) {
    static final List<String> KEYS = List.of("like", "format", "in", "nested", "names", "reserved", "unchecked",
            "variablePrefix", "rejects", "check", DeclaredCure.KEY);
    private static final List<String> SHIPPED = List.of("consul", "etcd", "haproxy", "openbao", "patroni",
            "patroni-postgresql", "postgresql");
    private static final String FOLDER = "/dev/longhaul/chaos/product/descriptor/";
    private static final int MOST = 100;
    private static final SettingList EMPTY = new SettingList(FileFormat.FLAGS, List.of(""), true, List.of(), List.of(),
            List.of(), "", Optional.empty(), List.of(), List.of());
    private static final Map<String, SettingList> LOADED = new ConcurrentHashMap<>();

    static SettingList shipped(String name) {
        // One list can extend another, and computeIfAbsent must not be reentered.
        if (!LOADED.containsKey(name)) {
            String file = "systems/configuration/" + name + ".yaml";
            try (InputStream in = SettingList.class.getResourceAsStream(FOLDER + file)) {
                Yaml document = Yaml.parse(file, new String(in.readAllBytes(), StandardCharsets.UTF_8));
                LOADED.put(name, read(Fields.of(file, "", document, KEYS)));
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        }
        return LOADED.get(name);
    }

    static SettingList read(Fields fields) {
        SettingList base = fields.has("like") ? shipped(fields.word("like", SHIPPED)) : EMPTY;
        FileFormat format = fields.has("like") && !fields.has("format") ? base.format : format(fields);
        Map<String, KnownSetting> names = new LinkedHashMap<>();
        base.declared.forEach(setting -> names.put(setting.name(), setting));
        if (fields.has("names")) {
            Fields own = fields.fields("names");
            own.keys().forEach(name -> names.put(name, setting(own, name)));
        }
        return new SettingList(format, texts(fields, "in", base.blocks),
                fields.has("nested") ? yes(fields, "nested") : base.nested, List.copyOf(names.values()),
                texts(fields, "reserved", base.reserved), texts(fields, "unchecked", base.unchecked),
                text(fields, "variablePrefix", base.variablePrefix),
                fields.has("rejects") ? Optional.of(rejects(fields)) : base.rejects, command(fields, base.check),
                fields.has(DeclaredCure.KEY) ? DeclaredCure.read(fields) : base.cures);
    }

    private static FileFormat format(Fields fields) {
        List<String> words = Stream.of(FileFormat.values()).map(one -> one.name().toLowerCase(Locale.ROOT)).toList();
        return FileFormat.values()[words.indexOf(fields.word("format", words))];
    }

    private static KnownSetting setting(Fields names, String name) {
        Fields setting = names.fields(name, "in", "default", "affects", "values", "only", "localReads");
        return new KnownSetting(name, texts(setting, "in", List.of()), text(setting, "default", ""),
                text(setting, "affects", ""), texts(setting, "values", List.of()), text(setting, "only", ""),
                text(setting, "localReads", ""));
    }

    private static Pattern rejects(Fields fields) {
        try {
            return Pattern.compile(fields.text("rejects"));
        } catch (PatternSyntaxException wrong) {
            throw fields.error("rejects", "invalid regular expression: " + wrong.getDescription());
        }
    }

    /** A script may be longer than other texts. */
    private static List<String> command(Fields fields, List<String> otherwise) {
        if (!fields.has("check")) {
            return otherwise;
        }
        if (!(fields.value("check") instanceof Yaml.Sequence words)
                || !words.items().stream().allMatch(Yaml.Scalar.class::isInstance)) {
            throw fields.error("check", "must be a list: the program, followed by its arguments");
        }
        return words.items().stream().map(word -> ((Yaml.Scalar) word).text()).toList();
    }

    static boolean yes(Fields fields, String key) {
        return fields.has(key) && fields.word(key, List.of("yes", "no", "true", "false")).matches("yes|true");
    }

    private static String text(Fields fields, String key, String otherwise) {
        return fields.has(key) ? fields.text(key) : otherwise;
    }

    private static List<String> texts(Fields fields, String key, List<String> otherwise) {
        return fields.has(key) ? fields.texts(key, 0, MOST) : otherwise;
    }

    /** The known settings, each with its blocks. */
    List<KnownSetting> settings() {
        return declared.stream().map(one -> new KnownSetting(one.name(), one.blocks().isEmpty() ? blocks : one.blocks(),
                one.usual(), one.affects(), one.modes(), one.only(), one.localReads())).toList();
    }
}

package dev.longhaul.chaos.product.tuning;

import dev.longhaul.text.BadFile;
import dev.longhaul.text.yaml.Fields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where one program of a system takes its settings: an entry under a descriptor's {@code configuration}.
 *
 * @param name what users call the program
 * @param process the kind of process that runs it
 * @param file the path of its file; empty if it takes flags
 * @param text the descriptor's own text of that file, or of the whole launch, with {@link #WIRED} for each variable
 * @param own the values in that text, by their dotted paths
 */
public record SettingPlace(String name, String process, String file, SettingList list, String text,
        Map<String, String> own) {
    public static final String KEY = "configuration";
    public static final List<String> KEYS = Stream.concat(Stream.of("process", "file"), SettingList.KEYS.stream())
            .toList();
    /** Stands for a value that Longhaul fills in, such as an address. */
    private static final String WIRED = "LONGHAUL_VALUE";

    /**
     * Reads one.
     *
     * @param files the texts of the process's files, by path
     * @param launch its command and its variables, one on each line
     */
    public static SettingPlace read(Fields fields, String name, String process, Map<String, String> files,
            String launch) {
        SettingList list = SettingList.read(fields);
        String file = "";
        String template = launch + "\n" + String.join("\n", files.values());
        if (list.format() != FileFormat.FLAGS) {
            file = fields.text("file");
            template = files.get(file);
        }
        if (template == null) {
            throw fields.error("file", process + " has no such file under 'files'");
        }
        // A variable on a line of its own stands for further lines, and any other for a value.
        String text = template.replaceAll("(?m)^[ \\t]*\\$\\{[^}]*}$", "").replaceAll("\\$\\{[^}]*}", WIRED);
        return new SettingPlace(name, process, file, list, text, values(list, new Source(file, text)));
    }

    private static Map<String, String> values(SettingList list, Source source) {
        Map<String, String> values = new LinkedHashMap<>();
        try {
            list.format().read(source).forEach((key, value) -> values.put(asFlag(list, key), value));
        } catch (BadFile unreadable) {
            // The product may still read it. Whoever gives it a setting gets the error.
            return Map.of();
        }
        return values;
    }

    /** Returns the name of the flag that a variable stands for; any other key stays as it is. */
    static String asFlag(SettingList list, String key) {
        if (list.variablePrefix().isEmpty() || !key.startsWith(list.variablePrefix())) {
            return key;
        }
        return key.substring(list.variablePrefix().length()).toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The known settings that this file can have. */
    List<KnownSetting> settings() {
        return list.settings().stream().filter(this::canHave).toList();
    }

    /** An HCL block with a label, such as {@code storage "raft"}, selects a backend. It is never added. */
    boolean canHave(KnownSetting setting) {
        List<String> path = path(setting);
        return list.format() != FileFormat.HCL || path.size() < 3
                || own.containsKey(String.join(".", path.subList(0, 2)));
    }

    /** Finds a known setting by its name, which may follow the names of its blocks. */
    Optional<KnownSetting> find(String key) {
        return settings().stream().filter(setting -> isCalled(setting, key)).findFirst();
    }

    private boolean isCalled(KnownSetting setting, String key) {
        boolean hasName = ("." + key).endsWith("." + setting.name());
        return hasName && ("." + key(setting)).endsWith("." + key);
    }

    KnownSetting unlisted(String key) {
        String block = list.blocks().getFirst();
        return KnownSetting.unlisted(key.startsWith(block + ".") ? key.substring(block.length() + 1) : key, block);
    }

    private static String key(KnownSetting setting) {
        return setting.keyIn(setting.blocks().getFirst());
    }

    List<String> path(KnownSetting setting) {
        List<String> path = new ArrayList<>(List.of(setting.blocks().getFirst().split("\\.")));
        path.remove("");
        path.addAll(list.nested() ? List.of(setting.name().split("\\.")) : List.of(setting.name()));
        return path;
    }

    /** The value that the descriptor's own text gives a setting. */
    Optional<String> ownValue(KnownSetting setting) {
        return Optional.ofNullable(own.get(key(setting))).filter(value -> !value.contains(WIRED))
                .map(setting::canonical);
    }

    /** Whether the test depends on the descriptor's own value, or the name is that of a whole block. */
    boolean isReserved(KnownSetting setting) {
        String key = key(setting);
        boolean wired = own.getOrDefault(key, "").contains(WIRED);
        boolean block = own.keySet().stream().anyMatch(other -> other.startsWith(key + "."));
        return wired || block || isAmong(setting, list.reserved());
    }

    /** Whether the product would ignore a misspelling of this name without a word. */
    boolean isUnchecked(KnownSetting setting) {
        return isAmong(setting, list.unchecked());
    }

    private static boolean isAmong(KnownSetting setting, List<String> namesAndBlocks) {
        return namesAndBlocks.stream().anyMatch(name -> (setting.name() + ".").startsWith(name + "."));
    }
}

package dev.longhaul.chaos.input;

import dev.longhaul.chaos.container.Sysctls;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads {@code -Dsysctls}. Each setting turns a product into a system with a name of its own, as a deployment does. */
final class SysctlChoices {
    private static final int MAX_SETTINGS = 10;
    /** A setting becomes part of the system's name, and so of file names. */
    private static final int MAX_SYSCTLS = 5;

    private SysctlChoices() {
    }

    /** Parses settings such as {@code default,tcp_retries2=5+tcp_keepalive_time=30}. The default is an empty map. */
    static List<Map<String, String>> parse(String name, String text) {
        List<Map<String, String>> settings = Parsers.words(name, text).stream().map(word -> setting(name, word))
                .toList();
        if (settings.size() > MAX_SETTINGS) {
            throw new BadChoice(name, text, "one run can compare at most " + MAX_SETTINGS + " settings.");
        }
        Parsers.refuseDuplicates(name, settings.stream().map(SysctlChoices::label).toList());
        return settings;
    }

    private static Map<String, String> setting(String name, String word) {
        SortedMap<String, String> sysctls = new TreeMap<>();
        for (String part : word.equals(SystemChoices.SHIPPED) ? new String[0] : word.split("\\+", -1)) {
            String[] sides = part.split("=", 2);
            if (sides.length < 2) {
                throw new BadChoice(name, word, "invalid setting. Use 'default' or NAME=VALUE, such as tcp_retries2=5."
                        + " Join the sysctls of one setting with '+', and separate settings with commas.");
            }
            try {
                Sysctls.add(sysctls, sides[0].strip(), sides[1]);
            } catch (IllegalArgumentException invalid) {
                throw new BadChoice(name, word, invalid.getMessage());
            }
        }
        if (sysctls.size() > MAX_SYSCTLS) {
            throw new BadChoice(name, word, "one setting can have at most " + MAX_SYSCTLS + " sysctls. To set more,"
                    + " list them in a deployment file, and pass that file to -Ddeployments.");
        }
        return sysctls;
    }

    private static String label(Map<String, String> setting) {
        return setting.isEmpty()
                ? SystemChoices.SHIPPED
                : setting.entrySet().stream()
                        .map(one -> one.getKey() + "=" + one.getValue().replace(" ", Sysctls.NUMBER_SEPARATOR))
                        .collect(Collectors.joining("+"));
    }

    /**
     * Replaces each product with one system for each setting. The built-in node stays as it is.
     *
     * @throws BadChoice if no system can have the settings
     */
    static List<SystemChoice> apply(SettingValues values, List<SystemChoice> systems) {
        List<Map<String, String>> settings = values.find(Settings.SYSCTLS).orElse(List.of(Map.of()));
        if (values.has(Settings.SYSCTLS) && systems.stream().allMatch(SystemChoice::isBuiltIn)) {
            throw values.error(Settings.SYSCTLS, "sysctls apply only to products, and not to the built-in node. Select"
                    + " a product, for example with -Dsystems=etcd.");
        }
        List<SystemChoice> all = new ArrayList<>();
        for (SystemChoice system : systems) {
            if (system.isBuiltIn()) {
                all.add(system);
            } else {
                settings.forEach(setting -> all.add(setting.isEmpty() ? system : variant(system, setting)));
            }
        }
        return all;
    }

    private static SystemChoice variant(SystemChoice system, Map<String, String> setting) {
        DescribedSystem product = system.described().orElseThrow();
        String label = label(setting);
        return new SystemChoice(Optional.of(product.withSysctls(setting).called(product.name() + "+" + label,
                product.descriptor().title() + ", " + label.replace("+", ", "))), system.timeouts(), system.option());
    }
}

package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.product.descriptor.NodeTiming;
import dev.longhaul.chaos.product.descriptor.ProjectFiles;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.results.record.SystemRecord.Setting;
import dev.longhaul.text.Aliases;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Keeps the reference's tables of non-default settings true. {@code -Dgolden=write} rewrites the generated ones. */
class ShippedSettingsTest {
    private static final Path PAGE = Path.of("../docs/reference/systems.md");
    private static final String BEGIN = "<!-- ShippedSettingsTest generates these tables from the descriptors. -->\n";
    private static final String END = "\n<!-- End of the generated tables. -->";
    /** A row of the table that is not generated: the link to a file, and a text from that file. */
    private static final Pattern QUOTED = Pattern.compile("(?m)^\\| \\[[^]]+]\\((\\S+)\\) \\| `([^`]+)` \\|");

    /** @param base the system or deployment that it builds on, or empty */
    private record Shipped(String base, List<Setting> settings) {}

    private final Map<String, Shipped> shipped = shipped();

    @Test
    void theReferenceIsCurrent() throws IOException {
        String page = Files.readString(PAGE);
        assertThat(page).containsSubsequence(BEGIN, END);
        String tables = settingsTable() + "\n" + basesTable();
        String current = page.substring(0, page.indexOf(BEGIN)) + BEGIN + tables + page.substring(page.indexOf(END));
        if ("write".equals(System.getProperty("golden"))) {
            Files.writeString(PAGE, current);
        }

        assertThat(Files.readString(PAGE)).as("Run this test with -Dgolden=write to update " + PAGE).isEqualTo(current);
    }

    @Test
    void eachSettingHasAReason() {
        shipped.forEach((name, one) -> assertThat(one.settings()).as(name).noneMatch(own -> own.reason().isEmpty()));
    }

    @Test
    void theOtherProductsHaveTheSettingsThatThePageQuotes() throws IOException {
        List<MatchResult> rows = QUOTED.matcher(Files.readString(PAGE)).results().toList();

        assertThat(rows).isNotEmpty();
        for (MatchResult row : rows) {
            assertThat(PAGE.resolveSibling(row.group(1))).content().contains(row.group(2));
        }
    }

    private static Map<String, Shipped> shipped() {
        Map<String, Shipped> all = new LinkedHashMap<>();
        for (String name : SystemFiles.names()) {
            Path file = Path.of("systems", name + ".yaml");
            String base = Files.exists(file) ? text(Yaml.read(file), "like") : "";
            all.put(name, new Shipped(base, changed(SystemFiles.load(name).settings().listed())));
        }
        for (String name : OptionChoices.names()) {
            SystemChoice deployment = OptionChoices.ofProject(name);
            SystemDescriptor system = deployment.described().orElseThrow().descriptor();
            Yaml file = ProjectFiles.OPTIONS.document(name).orElseThrow();
            List<Setting> settings = changed(NodeTiming.listed(system, deployment.timeouts().getFirst())).stream()
                    .map(setting -> explained(setting, text(file, "title"))).toList();
            all.put(name, new Shipped(text(file, "system"), settings));
        }
        return all;
    }

    /** The key {@code timeouts} takes no reason, so the deployment's title must give it. */
    private static Setting explained(Setting setting, String title) {
        if (setting.source() != Setting.Source.TIMEOUTS) {
            return setting;
        }
        return new Setting(setting.process(), setting.name(), setting.value(), setting.vendorDefault(), title + ".",
                setting.source());
    }

    private static String text(Yaml document, String key) {
        return ((Yaml.Mapping) document).fields().get(key) instanceof Yaml.Scalar value ? value.text() : "";
    }

    private static List<Setting> changed(List<Setting> settings) {
        return settings.stream().filter(setting -> !setting.isDefault()).toList();
    }

    /** Returns the settings in which a system differs from its base. */
    private List<Setting> own(Shipped system) {
        List<Setting> inherited = system.base().isEmpty() ? List.of() : shipped.get(system.base()).settings();
        List<Setting> own = new ArrayList<>(system.settings());
        own.removeAll(inherited);
        for (Setting setting : inherited) {
            if (system.settings().stream().noneMatch(other -> other.key().equals(setting.key()))) {
                own.add(new Setting(setting.process(), setting.name(), setting.vendorDefault(),
                        setting.vendorDefault(), "This variant keeps the default.", setting.source()));
            }
        }
        return own;
    }

    private String settingsTable() {
        Map<Setting, List<String>> setBy = new LinkedHashMap<>();
        shipped.forEach((name, system) -> own(system)
                .forEach(setting -> setBy.computeIfAbsent(setting, _ -> new ArrayList<>()).add(name)));
        StringBuilder table = new StringBuilder("""
                | Program | Setting | Value | Default | Set by | Reason |
                | --- | --- | --- | --- | --- | --- |
                """);
        Comparator<Setting> order = Comparator.comparing(Setting::process).thenComparing(Setting::name);
        for (Setting setting : setBy.keySet().stream().sorted(order).toList()) {
            String purpose = setting.source() == Setting.Source.TESTBED ? "*Testbed.* " : "";
            table.append("| %s | `%s` | %s | %s | %s | %s |\n".formatted(setting.process(), setting.name(),
                    orNone(setting.value()), orNone(setting.vendorDefault()), names(setBy.get(setting)),
                    purpose + setting.reason()));
        }
        return table.toString();
    }

    private static String orNone(String value) {
        return value.isEmpty() ? "None" : value;
    }

    private String basesTable() {
        Map<String, List<String>> heirs = new TreeMap<>();
        shipped.forEach((name, system) -> heirs.computeIfAbsent(system.base(), _ -> new ArrayList<>()).add(name));
        heirs.remove("");
        StringBuilder table = new StringBuilder("| The settings of | Also apply to |\n| --- | --- |\n");
        heirs.forEach((base, names) -> table.append("| %s | %s |\n".formatted(names(List.of(base)), names(names))));
        return table.toString();
    }

    private String names(List<String> names) {
        return names.stream().map(name -> "`" + Aliases.WORDS.preferred(name, shipped.keySet()) + "`")
                .collect(Collectors.joining(", "));
    }
}

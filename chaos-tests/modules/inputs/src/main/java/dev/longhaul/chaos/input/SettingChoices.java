package dev.longhaul.chaos.input;

import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.descriptor.NodeTiming;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.chaos.product.tuning.ProductSettings;
import dev.longhaul.chaos.product.tuning.StatedSetting;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.results.record.SystemRecord.Setting.Source;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.yaml.Fields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives a system the values under {@code settings}, or those of a user's own configuration file. */
final class SettingChoices {
    private static final String TIMEOUTS = "timeouts";

    private SettingChoices() {
    }

    /** Applies the {@code settings} of a deployment or a candidate. Timing settings become its timeouts. */
    static SystemChoice apply(SystemChoice system, Fields keys, Source source) {
        List<StatedSetting> entries = StatedSetting.read(keys, source);
        if (entries.isEmpty()) {
            return system;
        }
        SystemDescriptor product = system.described().orElseThrow().descriptor();
        if (product.packaging().placesNodes()) {
            throw keys.error(StatedSetting.KEY, "a Compose project or a chart has its settings in its own files."
                    + " Change them there, or compare two copies of the project.");
        }
        ProductSettings settings = product.settings();
        List<StatedSetting> others = new ArrayList<>();
        Map<String, Long> timing = new LinkedHashMap<>();
        for (StatedSetting entry : entries) {
            Optional<String> name = NodeTiming.name(product, entry.key());
            if (entry.value().isEmpty()) {
                throw entry.error("the key 'value' is missing");
            } else if (name.isEmpty()) {
                others.add(entry);
                continue;
            }
            long value = number(entry, name.get(), own(product).tuning());
            if (timing.put(name.get(), value) != null || setsTimeout(keys, name.get())) {
                throw entry.error(name.get() + " is set twice, here and under 'settings' or 'timeouts'. Keep one.");
            }
            settings = settings.withTiming(NodeTiming.setting(product, name.get(), value, entry.reason(), source));
        }
        SystemChoice changed = with(system, settings.with(others, timingNames(product)));
        try {
            return timing.isEmpty() ? changed : withTiming(changed, timing);
        } catch (BadChoice wrong) {
            throw keys.error(StatedSetting.KEY, wrong.cure());
        }
    }

    private static long number(StatedSetting entry, String name, Tuning tuning) {
        String value = entry.value().orElseThrow();
        if (tuning.switches().contains(name)) {
            if (!value.matches("(?i)true|on|yes|1|false|off|no|0")) {
                throw entry.error("this is a switch. Use true or false.");
            }
            return value.matches("(?i)true|on|yes|1") ? 1 : 0;
        }
        if (!value.matches("\\d{1,9}")) {
            throw entry.error(tuning.title() + " takes a whole number here, without a unit. The default is "
                    + tuning.defaults().get(name) + ".");
        }
        return Long.parseLong(value);
    }

    /** A range sets all timing settings. */
    private static boolean setsTimeout(Fields keys, String name) {
        if (!keys.has(TIMEOUTS) || keys.text(TIMEOUTS).equals(SystemChoices.SHIPPED)) {
            return false;
        }
        return !Terms.is(keys.text(TIMEOUTS)) || Terms.parse(keys.text(TIMEOUTS)).containsKey(name);
    }

    /** Gives a system that runs a file's product the timeouts and the other settings of that file. */
    static SystemChoice ofFile(SystemChoice system, ConfigurationFile file) {
        SystemChoice changed = besidesTiming(system, file);
        if (file.reading().untimed().isPresent()) {
            return changed;
        }
        SystemDescriptor product = changed.described().orElseThrow().descriptor();
        Tuning tuning = file.reading().tuning();
        Map<String, Long> timing = new LinkedHashMap<>(tuning.effective(file.reading().values()));
        tuning.switches().forEach(name -> timing.put(name, file.reading().others().switches().getOrDefault(name, 0L)));
        ProductSettings settings = product.settings();
        for (String name : timing.keySet()) {
            settings = settings.withTiming(NodeTiming.setting(product, name, timing.get(name), "", Source.CONFIG));
        }
        return withTiming(with(changed, settings), timing);
    }

    /** The same without the timeouts. A system that does not run the file's product stays as it is. */
    static SystemChoice besidesTiming(SystemChoice system, ConfigurationFile file) {
        if (Differences.tested(file.reading(), system).isEmpty()) {
            return system;
        }
        SystemDescriptor product = system.described().orElseThrow().descriptor();
        return with(system, product.settings().with(file.reading().others(), file.reading().tuning().switches()));
    }

    /** For a run of a file. The title of a system describes its own settings, so other values get another one. */
    static SystemChoice ofRun(SystemChoice system, ConfigurationFile file) {
        SystemChoice changed = besidesTiming(system, file);
        if (values(changed).equals(values(system))) {
            return changed;
        }
        return changed.called(system.name(), system.name() + " with the settings of " + file.file().getFileName());
    }

    private static List<String> values(SystemChoice system) {
        return system.described().stream().flatMap(product -> product.descriptor().settings().written().stream())
                .map(choice -> choice.setting().key() + "=" + choice.setting().value()).toList();
    }

    private static SystemChoice with(SystemChoice system, ProductSettings settings) {
        return new SystemChoice(system.described().map(product -> product.withSettings(settings)), system.timeouts(),
                system.option());
    }

    /** Equal values give equal timeouts, whichever layers have stated them. */
    private static SystemChoice withTiming(SystemChoice system, Map<String, Long> stated) {
        DescribedSystem product = system.described().orElseThrow();
        SystemDescriptor descriptor = product.descriptor();
        Map<String, Long> values = NodeTiming.values(descriptor, system.timeouts().getFirst());
        values.putAll(stated);
        values.entrySet().removeAll(NodeTiming.values(descriptor, product.usual().orElseThrow()).entrySet());
        Timeouts timeouts = SystemChoices.setting(product,
                values.isEmpty() ? SystemChoices.SHIPPED : Terms.text(values));
        return new SystemChoice(system.described(), List.of(timeouts), system.option());
    }

    private static NodeTiming own(SystemDescriptor product) {
        return product.timing().flatMap(Timing::settings).orElseThrow();
    }

    private static List<String> timingNames(SystemDescriptor product) {
        return product.timing().flatMap(Timing::settings).map(NodeTiming::names).orElse(List.of());
    }
}

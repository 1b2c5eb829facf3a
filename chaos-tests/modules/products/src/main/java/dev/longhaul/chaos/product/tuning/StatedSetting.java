package dev.longhaul.chaos.product.tuning;

import dev.longhaul.results.record.SystemRecord.Setting;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One entry under {@code settings}, as it is written.
 *
 * @param key NAME or PROCESS.NAME
 * @param value empty if the entry only explains the value in a descriptor's own text
 * @param usual the vendor's default, if the entry gives it
 * @param required whether the value stays if a user's file omits the setting
 */
public record StatedSetting(String key, Optional<String> value, String usual, String reason, Setting.Source source,
        boolean required, Fields parent, String written) {
    public static final String KEY = "settings";
    private static final List<String> DETAILS = List.of("value", "default", "reason", "testbed", "required");
    private static final Pattern NAME = Pattern.compile("(?:[A-Za-z][\\w-]{0,63}\\.){0,7}[A-Za-z][\\w-]{0,63}"
            + "(?: [a-z][a-z-]{0,63})?");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    /** Returns the entries of a document's {@code settings}, if it has any. Nested keys are joined with dots. */
    public static List<StatedSetting> read(Fields document, Setting.Source source) {
        if (!document.has(KEY)) {
            return List.of();
        }
        if (!(document.value(KEY) instanceof Yaml.Mapping)) {
            throw document.error(KEY, "expected names and values, such as {wal_sender_timeout: 5s}");
        }
        return read(document.fields(KEY), "", source);
    }

    private static List<StatedSetting> read(Fields parent, String prefix, Setting.Source source) {
        List<StatedSetting> all = new ArrayList<>();
        for (String written : parent.keys()) {
            String key = prefix + written.replaceFirst("^--", "");
            if (!NAME.matcher(key).matches()) {
                throw parent.error(written, "this is not the name of a setting. Write NAME: VALUE, or"
                        + " PROCESS.NAME: VALUE.");
            }
            if (!(parent.value(written) instanceof Yaml.Mapping mapping)) {
                all.add(new StatedSetting(key, Optional.of(line(parent, written)), "", "", source, false, parent,
                        written));
            } else if (Stream.of("value", "reason").anyMatch(mapping.fields()::containsKey)) {
                all.add(detailed(key, parent, written, source));
            } else {
                all.addAll(read(parent.fields(written), key + ".", source));
            }
        }
        return all;
    }

    private static StatedSetting detailed(String key, Fields parent, String written, Setting.Source source) {
        Fields details = parent.fields(written, DETAILS.toArray(String[]::new));
        boolean testbed = SettingList.yes(details, "testbed");
        boolean required = SettingList.yes(details, "required");
        return new StatedSetting(key, details.has("value") ? Optional.of(line(details, "value")) : Optional.empty(),
                details.has("default") ? line(details, "default") : "",
                details.has("reason") ? details.text("reason") : "", testbed ? Setting.Source.TESTBED : source,
                testbed || required, parent, written);
    }

    private static String line(Fields fields, String key) {
        if (fields.value(key) instanceof Yaml.Sequence || CONTROL.matcher(fields.text(key)).find()) {
            throw fields.error(key, "a setting takes one value on one line, such as 5s");
        }
        return fields.text(key);
    }

    /** Returns an error at the entry's place. */
    public ProfileException error(String message) {
        return parent.error(written, message);
    }
}

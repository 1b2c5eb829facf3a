package dev.longhaul.chaos.tuning;

import dev.longhaul.chaos.tuning.Syntax.Format;
import dev.longhaul.text.BadFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** The timing settings that some sources give one product. */
@API(status = API.Status.INTERNAL)
public final class TuningReading {
    private static final String VALUE = "[\"']?(?<value>\\$\\{[^}\\n]{0,200}}|[^\\s\"',;}\\]\\\\]*+)";
    private static final String ASSIGNMENT = "[\"']?(?:[ \\t]*[=:][ \\t]*|\\s+value:[ \\t]*|[ \\t]+(?=[\"']?\\d))";
    private static final Pattern REFERENCE = Pattern.compile("\\$[{(]?(\\w+)(?::?[-=](\\d+))?[})]?");
    private static final String NUMBER = "0|[1-9]\\d{0,8}";
    private static final int MAX_MENTIONS = 100;

    private final Tuning tuning;
    private final Syntax syntax;
    private final List<Source> sources;
    private final Map<String, Found> found = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();
    private boolean hasFile;
    private boolean isExcerpt;

    /**
     * A setting where it was read.
     *
     * @param prefix the text before the value, such as {@code --election-timeout=}
     */
    public record Found(String source, int line, String prefix, long value) {
        public String place() {
            return source + ":" + line;
        }

        public String text() {
            return prefix + value;
        }
    }

    private TuningReading(Tuning tuning, List<Source> sources, boolean strict) {
        this.tuning = tuning;
        this.syntax = tuning.syntax;
        this.sources = sources;
        boolean onlyFile = syntax.onlyFile()
                .filter(flag -> sources.stream().anyMatch(source -> flag.matcher(source.code()).find())).isPresent();
        for (Source source : sources) {
            boolean isFile = tuning.isFile(source);
            hasFile |= isFile;
            if (strict) {
                source.refuseTemplate(!isFile);
            }
            if (!isFile || !readFile(source, strict)) {
                readText(source, onlyFile);
            }
        }
        if (onlyFile && !hasFile) {
            throw new BadFile(sources.get(0).name() + ": the command names a configuration file, so " + tuning.title()
                    + " ignores its flags and variables. Longhaul needs that file.");
        }
    }

    /**
     * Reads files that a user has named.
     *
     * @throws BadFile if one is malformed or a template, or if a setting is not clear
     */
    public static TuningReading ofFiles(Tuning tuning, List<Source> sources) {
        return new TuningReading(tuning, sources, true);
    }

    /**
     * Reads all that a container is given. The sources may be scripts that write the configuration.
     *
     * @throws BadFile if a setting is not clear
     */
    public static TuningReading ofContainer(Tuning tuning, List<Source> sources) {
        return new TuningReading(tuning, sources, false);
    }

    /** Returns false if the file has to be searched as plain text. */
    private boolean readFile(Source source, boolean strict) {
        if (!syntax.format().hasBlocks()) {
            return false;
        }
        List<Entry> parsed;
        try {
            parsed = syntax.format() == Format.HCL ? HclEntries.of(source) : YamlEntries.of(source);
        } catch (BadFile malformed) {
            if (strict) {
                throw malformed;
            }
            return false;
        }
        isExcerpt = syntax.excerpt().filter(pattern -> pattern.matcher(source.code()).find()).isPresent();
        boolean json = source.code().stripLeading().startsWith("{");
        for (Entry entry : parsed) {
            entries.add(entry);
            if (!tuning.knobs.containsKey(entry.name())) {
                continue;
            }
            if (blocks().contains(entry.block())) {
                add(entry.name(), source, entry.line(),
                        json ? "\"" + entry.name() + "\": " : entry.name() + syntax.format().separator, entry.value());
            } else {
                warnings.add(source.name() + ":" + entry.line() + ": " + entry.name() + " has no effect here. It"
                        + " belongs " + home() + ".");
            }
        }
        return true;
    }

    private void readText(Source source, boolean onlyFile) {
        tuning.knobs.forEach((name, knob) -> {
            String head = syntax.format() == Format.SENTINEL ? "sentinel " : "";
            search(name, source, (head.isEmpty() ? "" : "(?i)") + "(?<![\\w.${-])" + name + syntax.format().separators,
                    match -> head + name + syntax.format().separator);
            if (syntax.flags() && !onlyFile) {
                search(name, source, "(?<![\\w-])--?" + name + "(?:=|[\"',\\s\\\\]++(?:-\\s++)?)",
                        match -> "--" + name + "=");
            }
            if (!knob.variables().isEmpty() && !onlyFile) {
                // An empty variable counts as unset.
                search(name, source, "(?<![\\w${])(?<name>" + String.join("|", knob.variables()) + ")" + ASSIGNMENT
                        + "(?=[\"']?[^\\s\"'])", match -> match.group("name") + "=");
            }
        });
        entries.addAll(OtherSettings.inText(source, syntax));
    }

    private void search(String name, Source source, String before, Function<Matcher, String> prefix) {
        Matcher match = Pattern.compile(before + VALUE).matcher(source.code());
        for (int count = 0; match.find(); count++) {
            int line = source.lineAt(match.start());
            if (count == MAX_MENTIONS) {
                throw source.error(line, name + " is set more than " + MAX_MENTIONS + " times. Set it once.");
            }
            add(name, source, line, prefix.apply(match), match.group("value"));
        }
    }

    private void add(String name, Source source, int line, String prefix, String text) {
        String value = resolved(text);
        if (!value.matches(NUMBER)) {
            throw source.error(line, value.matches("(?s).*[${<%].*")
                    ? name + " has an unresolved variable. Replace it with its value."
                    : name + " must be a whole number of at most 9 digits, without a unit.");
        }
        Found now = new Found(source.name(), line, prefix, Long.parseLong(value));
        Found earlier = found.put(name, now);
        boolean lastWins = prefix.startsWith("--") || tuning.isFile(source)
                && (syntax.format() == Format.YAML || syntax.format() == Format.PROPERTIES);
        if (earlier != null && earlier.value() != now.value()
                && !(lastWins && earlier.source().equals(now.source()) && earlier.prefix().equals(prefix))) {
            throw source.error(line, name + " is " + value + " here, but " + earlier.value() + " at " + earlier.place()
                    + ". Keep one of them.");
        }
    }

    /** Returns the number for a shell variable that the sources set to exactly one, and otherwise the text. */
    private String resolved(String text) {
        Matcher reference = REFERENCE.matcher(text);
        if (!reference.matches()) {
            return text;
        }
        Pattern definition = Pattern.compile("(?<![\\w${])" + reference.group(1) + ASSIGNMENT + VALUE);
        List<String> values = sources.stream().flatMap(source -> definition.matcher(source.code()).results())
                .map(match -> match.group(1)).distinct().toList();
        if (values.isEmpty() && reference.group(2) != null) {
            return reference.group(2);
        }
        return values.size() == 1 && values.get(0).matches(NUMBER) ? values.get(0) : text;
    }

    private List<String> blocks() {
        return isExcerpt ? List.of("") : syntax.blocks();
    }

    private String home() {
        return blocks().get(0).isEmpty() ? "at the top level" : "under " + blocks().get(0);
    }

    public Tuning tuning() {
        return tuning;
    }

    /** The settings that the sources give, by name. */
    public Map<String, Found> found() {
        return found;
    }

    /** The values of all settings, before the product adjusts them. */
    public Map<String, Long> values() {
        Map<String, Long> values = new LinkedHashMap<>();
        tuning.knobs.forEach((name, knob) -> values.put(name,
                found.containsKey(name) ? found.get(name).value() : hasFile ? knob.absent() : knob.usual()));
        return values;
    }

    /** One sentence for each setting that stands where the product ignores it. */
    public List<String> warnings() {
        return warnings;
    }

    /** Says why the settings do not apply to this configuration; empty if they do. */
    public Optional<String> inapplicable() {
        return Optional.of(syntax.withoutBlock()).filter(why -> !why.isEmpty()
                && entries.stream().noneMatch(entry -> syntax.blocks().contains(entry.key())));
    }

    /** The name of the shipped descriptor that is closest to this configuration. */
    public String system() {
        String all = sources.stream().map(source -> source.name().replaceAll(".*/", "") + "\n" + source.code())
                .collect(Collectors.joining("\n"));
        return tuning.systems().entrySet().stream()
                .filter(system -> system.getValue().stream().allMatch(pattern -> pattern.matcher(all).find()))
                .findFirst().orElseThrow().getKey();
    }

    /** The names of the other settings. */
    public List<String> unused() {
        return OtherSettings.names(entries, tuning, blocks(), tuning.systems().get(system()));
    }

    /** Returns one instruction for each setting that has to change to reach these values. */
    public List<String> changes(Map<String, Long> target) {
        List<String> changes = new ArrayList<>();
        values().forEach((name, value) -> {
            long wanted = target.getOrDefault(name, value);
            Found now = found.get(name);
            if (wanted != value) {
                changes.add(now == null ? addition(name) + wanted : now.place() + ": " + now.prefix() + wanted);
            }
        });
        return changes;
    }

    private String addition(String name) {
        if (hasFile) {
            boolean json = sources.get(0).code().stripLeading().startsWith("{");
            return "add " + home() + ": " + (json ? "\"" + name + "\": " : name + syntax.format().separator);
        }
        List<String> variables = tuning.knobs.get(name).variables();
        boolean flags = syntax.flags() && sources.stream().anyMatch(source -> source.code().contains("--"));
        return "add: " + (flags || variables.isEmpty() ? "--" + name : variables.get(0)) + "=";
    }
}

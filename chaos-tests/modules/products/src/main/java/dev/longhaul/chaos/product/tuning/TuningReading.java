package dev.longhaul.chaos.product.tuning;

import dev.longhaul.chaos.product.tuning.Dialect.Effect;
import dev.longhaul.chaos.product.tuning.Dialect.Remark;
import dev.longhaul.text.BadFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The timing settings that some sources give one product, each looked up where the product reads it. */
public final class TuningReading {
    private static final Pattern REFERENCE = Pattern.compile("\\$[{(]?(\\w+)(?::?[-=](\\d+))?[})]?");
    private static final Pattern UNRESOLVED = Pattern.compile("[${<%]");
    private static final String NUMBER = "0|[1-9]\\d{0,8}";
    private static final int MAX_MENTIONS = 100;

    private final Tuning tuning;
    private final Syntax syntax;
    private final Unwrapper contents;
    private final List<Entry> entries;
    private final OtherSettings others;
    private final Map<String, Found> found = new LinkedHashMap<>();
    private final Set<Remark> remarks = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final List<BadFile> doubts = new ArrayList<>();
    private final boolean complete;

    /**
     * A setting where it was read.
     *
     * @param prefix the text before the value, such as {@code --election-timeout=}
     */
    public record Found(String source, int line, String prefix, long value) {
        public String place() {
            return line == 0 ? source : source + ":" + line;
        }

        public String text() {
            return written(prefix, value);
        }
    }

    /** @param strict whether the sources are the user's own, who can act on an error or a warning */
    private TuningReading(Tuning tuning, Source first, Unwrapper contents, boolean strict) {
        this.tuning = tuning;
        this.contents = contents;
        syntax = tuning.syntax;
        entries = applied();
        complete = contents.complete && entries.stream().noneMatch(entry -> entry.key().equals("@partial"))
                || entries.stream().anyMatch(entry -> entry.key().equals("@complete")) || !strict;
        others = new OtherSettings(tuning, entries);
        syntax.dialect().checks().stream().filter(check -> check.when().holds(entries))
                .forEach(check -> check.remark().ifPresent(remarks::add));
        remarks.addAll(contents.remarks);
        if (strict) {
            refuseUnusable(first);
            warnings.addAll(texts(Effect.WARNING));
        }
        tuning.knobs.keySet().forEach(this::lookUp);
        if (strict) {
            Ambiguities ambiguities = new Ambiguities(tuning, entries);
            ambiguities.warning().ifPresent(warnings::add);
            texts(Effect.DOUBT).forEach(text -> doubts.add(new BadFile(first.name() + ": " + text)));
            doubts.addAll(ambiguities.doubts());
        }
        others.compared().forEach(setting -> warnIfMisplaced(setting.name(), others.blocks(setting)));
        findShadowedVariables();
    }

    /**
     * Reads files that a user has named.
     *
     * @throws BadFile if one is malformed, if a setting is not clear, or if the settings do not govern failover
     */
    public static TuningReading ofFiles(Tuning tuning, List<Source> sources) {
        Unwrapper contents = new Unwrapper(tuning, sources, true);
        if (!contents.errors.isEmpty()) {
            throw contents.errors.get(0);
        }
        return new TuningReading(tuning, sources.get(0), contents, true);
    }

    /**
     * Reads all that a container is given. The sources may be scripts that write the configuration.
     *
     * @throws BadFile if a setting is not clear
     */
    public static TuningReading ofContainer(Tuning tuning, List<Source> sources) {
        return new TuningReading(tuning, sources.get(0), new Unwrapper(tuning, sources, false), false);
    }

    /**
     * Reads a user's Compose service as {@link #ofContainer} does, with the checks of {@link #ofFiles}.
     *
     * @param sources the last one stands for the service in messages
     * @param images its image, and the base images
     */
    public static TuningReading ofService(Tuning tuning, List<Source> sources, List<String> images, int members) {
        Source service = sources.get(sources.size() - 1);
        Unwrapper contents = new Unwrapper(tuning, sources, false);
        images.forEach(image -> contents.visit("image", YamlTree.leaf("image", "", service.with(image))));
        contents.fact("members", service.with(String.valueOf(members)));
        return new TuningReading(tuning, service, contents, true);
    }

    /** Returns the entries without those that the product ignores or that others override. */
    private List<Entry> applied() {
        Predicate<Entry> option = entry -> entry.isFlag() || entry.isVariable();
        Optional<Entry> onlyFile = syntax.onlyFile().flatMap(flag -> contents.entries.stream().filter(option)
                .filter(entry -> flag.matcher(entry.label() + "=x").find()).findFirst());
        String ignores = "the command names a configuration file, so " + tuning.title()
                + " ignores its flags and variables.";
        if (onlyFile.isPresent() && !contents.hasFile) {
            throw onlyFile.get().error(ignores + " Pass that file instead.");
        }
        Predicate<Entry> ignored = option.and(entry -> onlyFile.isPresent());
        contents.entries.stream().filter(ignored).filter(entry -> tuning.setBy(entry).isPresent()).findFirst()
                .ifPresent(entry -> warnings.add(entry.place() + ": " + ignores));
        Predicate<Entry> overwritten = entry -> contents.ownKeys.containsKey(entry.name())
                && entry.prefix().contains(entry.name()) && tuning.setBy(entry).isPresent();
        contents.entries.stream().filter(overwritten).limit(MAX_MENTIONS)
                .forEach(entry -> warnings.add(entry.place() + ": " + entry.name() + " has no effect here, because the"
                        + " operator overwrites it. Set " + contents.ownKeys.get(entry.name()) + " instead."));
        return withoutOverridden(contents.entries.stream().filter(ignored.or(overwritten).negate()).toList());
    }

    private static List<Entry> withoutOverridden(List<Entry> all) {
        Set<String> set = all.stream().filter(entry -> entry.scope() != Entry.FALLBACK).map(Entry::key)
                .collect(Collectors.toSet());
        return all.stream().filter(entry -> entry.scope() != Entry.FALLBACK || !set.contains(entry.key())).toList();
    }

    private void refuseUnusable(Source file) {
        for (Entry entry : entries) {
            boolean decides = syntax.blocks().stream().anyMatch(block -> (block + ".").startsWith(entry.key() + "."))
                    || syntax.dialect().systems().stream().anyMatch(system -> system.when().names(entry));
            if (decides && UNRESOLVED.matcher(entry.value()).lookingAt()) {
                throw entry.source().template(entry.line());
            }
        }
        Stream.concat(contents.remarks.stream(), remarks.stream()).filter(remark -> remark.effect() == Effect.ERROR)
                .findFirst().ifPresent(remark -> {
                    throw new BadFile(file.name() + ": " + remark.text());
                });
    }

    private void lookUp(String name) {
        List<Entry> mentions = entries.stream().filter(entry -> tuning.setBy(entry).equals(Optional.of(name))).toList();
        if (mentions.size() > MAX_MENTIONS) {
            throw mentions.get(MAX_MENTIONS).error(name + " is set more than " + MAX_MENTIONS + " times. Set it once.");
        }
        Map<List<Object>, Entry> last = new LinkedHashMap<>();
        for (Entry entry : mentions) {
            Entry replaced = last.put(List.of(entry.key(), entry.scope() == Entry.FALLBACK ? entry : entry.scope()),
                    entry);
            if (replaced != null && replaced.line() != entry.line() && !replaced.value().equals(entry.value())) {
                warnings.add(replaced.place() + ": " + name + " has another value in line " + entry.line()
                        + ". Longhaul uses the last one.");
            }
        }
        for (Entry entry : last.values()) {
            Found now = new Found(entry.source().name(), entry.line(), entry.prefix(), number(name, entry));
            Found earlier = found.putIfAbsent(name, now);
            if (earlier != null && earlier.value() != now.value()) {
                throw entry.error(name + " is " + now.value() + " here, but " + earlier.value() + " at "
                        + earlier.place() + ". Keep one of them.");
            }
        }
        warnIfMisplaced(name, syntax.blocks());
    }

    private long number(String name, Entry entry) {
        String value = resolved(entry.value().strip());
        if (!syntax.format().hasBlocks() && value.matches("\\d+\\s+#.*")) {
            conflict(entry, tuning.title() + " does not start with a comment after a value. Give it its own line.");
            value = value.split("\\s")[0];
        }
        if (!value.matches(NUMBER)) {
            throw entry.error(UNRESOLVED.matcher(value).find()
                    ? name + " has an unresolved variable, so it is unknown. Replace the reference with its value, or "
                            + direct()
                    : name + " must be a whole number of at most 9 digits, without a unit.");
        }
        return Long.parseLong(value);
    }

    /** Returns the number for a variable that the sources set to exactly one, and otherwise the text. */
    private String resolved(String text) {
        Matcher reference = REFERENCE.matcher(text);
        if (!reference.matches()) {
            return text;
        }
        List<String> values = withoutOverridden(
                contents.entries.stream().filter(entry -> entry.key().equals("$" + reference.group(1))).toList())
                .stream().map(Entry::value).distinct().toList();
        if (values.isEmpty() && reference.group(2) != null) {
            return reference.group(2);
        }
        return values.size() == 1 && values.get(0).matches(NUMBER) ? values.get(0) : text;
    }

    private void warnIfMisplaced(String name, List<String> blocks) {
        entries.stream().filter(entry -> Tuning.letters(entry.name()).equals(Tuning.letters(name)))
                .filter(entry -> !entry.isFlag() && !entry.isVariable())
                .filter(entry -> !entry.name().equals(name) || !blocks.contains(entry.block())).limit(MAX_MENTIONS)
                .forEach(entry -> warnings.add(entry.place() + ": " + entry.name() + " has no effect here. "
                        + (entry.name().equals(name) ? "It" : "The key is " + name + ", and") + " belongs "
                        + home(blocks.get(0)) + "."));
    }

    private void findShadowedVariables() {
        Set<String> variables = entries.stream().filter(Entry::isVariable).map(Entry::key).collect(Collectors.toSet());
        Set<String> unexported = entries.stream().filter(entry -> entry.key().equals("@unexported"))
                .filter(entry -> !variables.contains("$EnvironmentFile")).map(Entry::value).collect(Collectors.toSet());
        entries.stream().filter(flag -> flag.isFlag() && !syntax.dialect().variablePrefix().isEmpty()).forEach(flag -> {
            String name = syntax.variable(flag.key().substring(2)).substring(1);
            if (variables.contains("$" + name) && !(unexported.contains(name) && flag.value().contains(name))) {
                conflict(flag, tuning.title() + " does not start if it gets both " + flag.key() + " and " + name
                        + ", even with the same value. Remove one.");
            }
        });
    }

    private void conflict(Entry entry, String text) {
        remarks.add(new Remark(Effect.CONFLICT, entry.place() + ": " + text, Map.of()));
    }

    private List<String> texts(Effect effect) {
        return remarks.stream().filter(remark -> remark.effect() == effect).map(Remark::text).limit(MAX_MENTIONS)
                .toList();
    }

    /** Returns a path as the user's file has it. */
    private String local(String path) {
        return contents.omitted.isEmpty()
                ? path
                : path.replaceFirst("^" + Pattern.quote(contents.omitted) + "\\.?", "");
    }

    private String home(String block) {
        String path = (contents.home + "." + local(block)).replaceAll("^\\.|\\.$", "");
        return path.isEmpty() ? "at the top level" : (path.startsWith("--") ? "with " : "under ") + path;
    }

    private String direct() {
        return "run 'longhaul advise --timeouts " + String.join("=N+", tuning.knobs.keySet()) + "=N'.";
    }

    public Tuning tuning() {
        return tuning;
    }

    public OtherSettings others() {
        return others;
    }

    /** The settings that the sources give, by name. */
    public Map<String, Found> found() {
        return found;
    }

    /** The values of all settings, before the product adjusts them. */
    public Map<String, Long> values() {
        return values(Map.of());
    }

    /** The same, with some values in place of those of the sources. */
    public Map<String, Long> values(Map<String, Long> given) {
        Map<String, Long> values = withDefaults();
        values.putAll(given);
        return Assumptions.thatStart(tuning, values, tuning.knobs.keySet().stream()
                .filter(name -> isUnknown(name) && !given.containsKey(name)).collect(Collectors.toSet()));
    }

    private Map<String, Long> withDefaults() {
        boolean onlyFile = contents.hasFile && texts(Effect.UNKNOWN).isEmpty();
        Map<String, Long> values = new LinkedHashMap<>();
        tuning.knobs.forEach((name, knob) -> values.put(name, Optional.ofNullable(found.get(name)).map(Found::value)
                .or(() -> remarks.stream().flatMap(remark -> Stream.ofNullable(remark.assumed().get(name))).findFirst())
                .orElse(onlyFile ? knob.absent() : knob.usual())));
        return values;
    }

    /** Whether the sources lack a setting, and something that they do not show may supply it. */
    public boolean isUnknown(String name) {
        return !found.containsKey(name) && !(complete && texts(Effect.UNKNOWN).isEmpty());
    }

    /** Says which values are assumed, why, and how to supply them. */
    public Optional<String> assumption() {
        return assumption(Map.of()).map(text -> text + " Add the real values to the file, or " + direct());
    }

    /** Says which values besides the given ones are assumed, and why. */
    public Optional<String> assumption(Map<String, Long> given) {
        Map<String, Long> assumed = values(given);
        assumed.keySet().removeIf(name -> !isUnknown(name) || given.containsKey(name));
        boolean usual = withDefaults().entrySet().containsAll(assumed.entrySet());
        List<String> reasons = texts(Effect.UNKNOWN);
        return Optional.of(assumed).filter(values -> !values.isEmpty()).map(values -> "Longhaul assumes "
                + Terms.text(values).replace("+", " and ")
                + (usual
                        ? ". "
                        : ", since the default does not fit your other values. ")
                + (reasons.isEmpty()
                        ? "The file may be only a part of the configuration."
                        : String.join(" ", reasons)));
    }

    /** Whether a chart or an operator applies the settings. */
    public boolean isOperated() {
        return !contents.home.isEmpty();
    }

    /** What makes the settings ambiguous. Whoever answers from this reading has to raise these. */
    public List<BadFile> doubts() {
        return List.copyOf(doubts);
    }

    /** Settings that stand where the product ignores them, and other remarks. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** What keeps the product from starting, whatever the timeouts are. */
    public List<String> conflicts() {
        return texts(Effect.CONFLICT);
    }

    /** Why the timing settings do not govern failover, so that only a run can judge the file; usually empty. */
    public Optional<String> untimed() {
        return texts(Effect.UNTIMED).stream().findFirst();
    }

    /** What no shipped system reproduces. */
    public List<String> untested() {
        return texts(Effect.DIFFERENCE);
    }

    public String system() {
        return others.system();
    }

    /** The names of the other settings. */
    public List<String> unused() {
        return others.unused(contents.hasFile).stream().map(this::local).toList();
    }

    /** Returns one instruction for each of these values that the sources are not known to have. */
    public List<String> changes(Map<String, Long> target) {
        List<String> changes = new ArrayList<>();
        values().forEach((name, value) -> {
            Long wanted = target.get(name);
            Found now = found.get(name);
            if (wanted != null && (!wanted.equals(value) || isUnknown(name))) {
                changes.add(written(now == null ? addition(name) : now.place() + ": " + now.prefix(), wanted));
            }
        });
        return changes;
    }

    /** Returns the instruction that turns pre-vote on. The product must have a setting for it. */
    public String preVoteChange() {
        PreVote.Declared declared = others.declaredPreVote().orElseThrow();
        return others.preVoteLine().orElseGet(() -> written(addition(declared.setting()), declared.enabled()));
    }

    static String written(String prefix, Object value) {
        return prefix + value + (prefix.endsWith("\"") ? "\"" : "");
    }

    private String addition(String name) {
        if (contents.ownKeys.containsKey(name)) {
            return "add under " + contents.ownKeys.get(name).replaceFirst("\\.(?=\\w+$)", ": ") + ": ";
        }
        Optional<Entry> flag = entries.stream().filter(entry -> entry.isFlag() && syntax.flags())
                .reduce((first, later) -> later);
        List<String> variables = tuning.knobs.containsKey(name)
                ? tuning.knobs.get(name).variables()
                : List.of(syntax.variable(name).substring(1));
        String add = "add " + home(syntax.blocks().get(0)) + ": ";
        if (contents.hasFile || variables.isEmpty() && !syntax.flags()) {
            boolean json = entries.stream().anyMatch(entry -> entry.prefix().startsWith("\""));
            return add + (json ? "\"" + name + "\": " : syntax.format().prefix(name));
        }
        if (!contents.home.isEmpty()) {
            return add + name + (flag.filter(one -> one.prefix().contains(":")).isPresent() ? ": \"" : "=");
        }
        return "add: " + (flag.isPresent() || variables.isEmpty() ? "--" + name : variables.get(0)) + "=";
    }
}

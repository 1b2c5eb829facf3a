package dev.longhaul.chaos.product.tuning;

import dev.longhaul.chaos.product.tuning.Dialect.Content;
import dev.longhaul.chaos.product.tuning.Dialect.Effect;
import dev.longhaul.chaos.product.tuning.Dialect.Remark;
import dev.longhaul.chaos.product.tuning.Dialect.Wrapper;
import dev.longhaul.chaos.product.tuning.Syntax.Format;
import dev.longhaul.text.BadFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what some sources give one product, through any wrappers around its files, flags and variables. */
final class Unwrapper {
    private static final int MAX_NESTING = 12;
    private static final long MAX_CHARACTERS = 32 << 20;
    private static final String VARIABLE = "[A-Z][A-Z\\d_]*";
    private static final Pattern SHELL = Pattern
            .compile("(?m)\\A#!/|^[ \\t]*+(?:echo|printf|cat|sed|tee|exec|export)[ \\t]");

    final List<Entry> entries = new ArrayList<>();
    final Set<Remark> remarks = new LinkedHashSet<>();
    /** These matter only if the sources are this product's. */
    final List<BadFile> errors = new ArrayList<>();
    boolean recognized;
    boolean hasFile;
    /** Whether a source is the product's own file, or has its whole command. A wrapper may be only a part. */
    boolean complete;
    /** The paths of the keys with which an operator overwrites some settings. */
    final Map<String, String> ownKeys = new HashMap<>();
    /** The block that the user's file leaves out of its paths; empty if there is none. */
    String omitted = "";
    /** The key or flag under which a wrapper has the settings; empty if there is none. */
    String home = "";

    private final Tuning tuning;
    private final Syntax syntax;
    private final Dialect dialect;
    private final boolean strict;
    private final Commands commands;
    private final Map<String, YamlTree> configMaps = new HashMap<>();
    private final Set<Source> unreferenced = new LinkedHashSet<>();
    private boolean hasOwnContainer;
    private int nesting;
    private long characters;

    /** @param strict false for a container's sources, whose command has lost its quotes */
    Unwrapper(Tuning tuning, List<Source> sources, boolean strict) {
        this.strict = strict;
        this.tuning = tuning;
        syntax = tuning.syntax;
        dialect = syntax.dialect();
        commands = new Commands(tuning, this);
        for (Source source : sources) {
            fact("file", source.with(source.name().replaceAll(".*[/\\\\]", "")));
            text(source);
        }
        Set<String> keys = entries.stream().map(Entry::key).collect(Collectors.toSet());
        entries.removeIf(entry -> entry.key().equals("@expansion") && keys.contains(entry.value()));
    }

    /** Reads a text in any of the languages. */
    void text(Source source) {
        boolean earlier = recognized;
        recognized = false;
        nested(source, () -> parse(source).ifPresent(malformed -> {
            if ((!recognized || !strict && !hasFile) && tuning.isFile(strict ? source.withoutValues() : source)) {
                recognized = true;
                hasFile = true;
                errors.add(malformed);
                commands.search(source.with(source.code()));
            }
        }));
        recognized |= earlier;
    }

    private void nested(Source source, Runnable reader) {
        characters += source.text().length();
        if (nesting == MAX_NESTING || characters > MAX_CHARACTERS) {
            errors.add(source.error(source.line(1), "the file is too deeply nested or too large. Pass only the"
                    + " product's own configuration."));
            return;
        }
        nesting++;
        reader.run();
        nesting--;
    }

    /** Returns the syntax error if the text could only be read as a script. */
    private Optional<BadFile> parse(Source source) {
        Format format = syntax.format();
        boolean yaml = YamlTree.isLikely(source);
        Optional<BadFile> malformed = Optional.empty();
        try {
            boolean own = format.hasBlocks()
                    ? format == Format.HCL || !yaml
                    : !yaml && !SHELL.matcher(source.text()).find();
            if ((own || dialect.files().isEmpty()) && ownFile(source, format.parse(source))) {
                return malformed;
            }
        } catch (BadFile invalid) {
            malformed = Optional.of(invalid);
        }
        if (yaml) {
            try {
                documents(source);
                return Optional.empty();
            } catch (BadFile invalid) {
                if (!format.hasBlocks() && source.directive().isEmpty() && ownFile(source, format.parse(source))) {
                    return Optional.empty();
                }
                malformed = malformed.filter(json -> source.text().startsWith("{")).or(() -> Optional.of(invalid));
                remarks.add(Remark.unknown("The text from line " + source.line(1) + " is not valid YAML."));
            }
        }
        commands.script(source);
        if (recognized) {
            source.directive().ifPresent(errors::add);
        }
        return malformed;
    }

    private void documents(Source source) {
        List<YamlTree> pods = source.yaml().all()
                .filter(node -> node.child("containers").filter(YamlTree::isList).isPresent()).toList();
        hasOwnContainer |= pods.stream().flatMap(this::containers).anyMatch(this::runsProduct);
        // Each is a ConfigMap's name and a key, which is empty for all keys.
        Set<String> references = pods.stream().flatMap(this::containers).flatMap(YamlTree::all)
                .filter(node -> node.text("prefix").isEmpty())
                .flatMap(node -> node.child("configMapRef").or(() -> node.child("configMapKeyRef")).stream())
                .map(reference -> reference.text("name") + "/" + reference.text("key")).collect(Collectors.toSet());
        // Any container of the server's pod may copy a file to the server.
        Set<String> available = pods.stream().filter(pod -> containers(pod).findAny().isPresent())
                .flatMap(YamlTree::all).filter(node -> node.key().startsWith("configMap"))
                .map(node -> node.text("name")).collect(Collectors.toSet());
        List<YamlTree> strays = new ArrayList<>();
        source.yaml().all().filter(node -> node.text("kind").equals("ConfigMap")).forEach(node -> {
            String name = node.text("metadata.name");
            node.child("data").ifPresent(data -> configMaps.put(name, data));
            node.child("data").filter(data -> !pods.isEmpty()).stream().flatMap(data -> data.children().stream())
                    .filter(item -> item.key().matches(VARIABLE)
                            ? !references.contains(name + "/") && !references.contains(name + "/" + item.key())
                            : !available.contains(name) && tuning.owns(item.value()))
                    .forEach(strays::add);
        });
        strays.forEach(item -> unreferenced.add(item.value()));
        for (YamlTree root : source.yaml().children()) {
            if (syntax.format() != Format.YAML || root.isList() || !ownFile(source, root.entries())) {
                visit("", root);
            }
        }
        // If nothing else configures the server, the reference must be missing from the user's excerpt.
        boolean ignored = hasOwnContainer && recognized;
        for (YamlTree file : strays.stream().filter(item -> !item.key().matches(VARIABLE)).toList()) {
            remarkUnreferenced("file", file, ignored, "volumes");
            if (!ignored) {
                text(file.value());
            }
        }
    }

    /** Returns those that run the product, or all if no pod is known to run it. */
    private Stream<YamlTree> containers(YamlTree pod) {
        return pod.child("containers").orElseThrow().children().stream()
                .filter(one -> !hasOwnContainer || runsProduct(one));
    }

    private void remarkUnreferenced(String kind, YamlTree item, boolean ignored, String key) {
        String start = "No server references the ConfigMap's " + kind + " in line " + item.line();
        remarks.add(ignored
                ? new Remark(Effect.WARNING, start + ". Longhaul ignores it. Check the server's " + key + ".", Map.of())
                : new Remark(Effect.DOUBT, start + ", so it can apply or be unused. Add the server's pod with its "
                        + key + ", or pass only the ConfigMap.", Map.of()));
    }

    private boolean ownFile(Source source, List<Entry> keys) {
        boolean own = document(source, keys);
        complete |= own && nesting == 1;
        return own;
    }

    /** Takes the keys if they are those of the product's own file, and returns whether they are. */
    private boolean document(Source source, List<Entry> keys) {
        boolean declared = dialect.files().isEmpty();
        if (declared ? !tuning.isFile(source) : !dialect.isFile(keys)) {
            // It may be one of several files that the product merges.
            keys.stream().filter(key -> syntax.format() == Format.HCL && dialect.compared().stream()
                    .anyMatch(setting -> setting.name().equals(key.name()) && setting.blocks().contains(key.block())))
                    .forEach(entries::add);
            return false;
        }
        String outline = declared
                ? source.code()
                : keys.stream().map(key -> key.path().get(0) + ":\n").distinct().collect(Collectors.joining());
        take(source, keys, syntax.excerpt().filter(pattern -> pattern.matcher(outline).find()).isPresent());
        return true;
    }

    private void take(Source source, List<Entry> keys, boolean excerpt) {
        omitted = excerpt ? syntax.blocks().get(0) : "";
        keys.forEach(key -> entries.add(key.in(omitted)));
        if (excerpt) {
            fact("excerpt", source.with(""));
        }
        fact("document", source.with(hasFile ? "another" : ""));
        recognized = true;
        hasFile = true;
    }

    /** Applies the first wrapper that fits a node, and otherwise looks below it. */
    void visit(String path, YamlTree node) {
        Wrapper wrapper = dialect.wrappers().stream()
                .filter(one -> one.at().matcher(path).matches() && one.check().when().holds(node)).findFirst()
                .orElse(null);
        if (wrapper == null) {
            apply(shape(path, node), "", path, node);
            return;
        }
        wrapper.check().remark().ifPresent(remarks::add);
        if (wrapper.read().isEmpty() && wrapper.fallback().isEmpty()) {
            apply(wrapper.content(), wrapper.name(), path, node);
        } else {
            YamlTree inner = node.at(wrapper.read()).filter(one -> !one.text().isBlank() || !one.children().isEmpty())
                    .orElse(YamlTree.leaf("", "", node.value().with(wrapper.fallback())));
            fact("wrapper", node.value().with(path));
            apply(wrapper.content(), wrapper.name(), join(path, wrapper.read()), inner);
            wrapper.keys().forEach((name, key) -> ownKeys.put(name, join(path, key)));
            descend(path, node);
        }
    }

    /** Under a key that no wrapper names, only the form of the value tells what it is. */
    private Content shape(String path, YamlTree node) {
        if (path.matches("(?:\\$|--).*")) {
            return Content.IGNORED;
        }
        if (node.isList() && node.children().stream().anyMatch(item -> item.text().matches("--\\w.*"))
                || syntax.flags()
                        && node.text().matches("(?:\\w+=\\S+ +)*+(?:\\S*/)?(?:" + dialect.program() + ") +-.*")) {
            return Content.COMMAND;
        }
        if (node.key().isEmpty() && (node.text() + node.text("name") + "=").matches("[A-Z]+_[A-Z\\d_]+=.*")) {
            return Content.VARIABLES;
        }
        return node.text().contains("\n") || node.text().startsWith("{\"") ? Content.CONFIGURATION : Content.OTHER;
    }

    private static String join(String path, String key) {
        return String.join(".", Entry.below(path.isEmpty() ? List.of() : List.of(path), key));
    }

    private void descend(String path, YamlTree node) {
        boolean earlier = recognized;
        recognized = false;
        for (YamlTree child : node.children()) {
            // An item of a top-level list or of 'items' is a resource of its own.
            visit(child.key().isEmpty() && path.matches("items|objects|")
                    ? ""
                    : join(path, child.key().isEmpty() ? "-" : child.key()), child);
        }
        if (path.isEmpty() && node.child("spec").isPresent()
                && (recognized || node.text("kind").equals("StatefulSet") && node.all()
                        .anyMatch(one -> one.child("image").isPresent() && runsProduct(one)))) {
            fact("resource", node.value().with(node.text("metadata.namespace") + "/" + node.text("metadata.name")));
        }
        recognized |= earlier;
        String name = node.key().matches("name|path|") ? node.text().split("=", 2)[0] : node.key();
        if (!node.text().isEmpty() && tuning.resembles(name)) {
            remarks.add(Remark.unknown("Line " + node.line() + " names a setting where Longhaul does not read it."));
        }
    }

    private void apply(Content content, String name, String path, YamlTree node) {
        switch (content) {
            case CONFIGURATION -> configuration(path, node);
            case SETTINGS -> {
                home = path;
                take(node.value(), node.entries(), true);
            }
            case SETTING -> setting(name, node);
            case FLAGS -> {
                home = path;
                recognized = true;
                pairs(node).forEach(pair -> commands.flag(pair, node.value()));
            }
            case VARIABLES -> pairs(node).forEach(pair -> nested(pair.value(),
                    () -> commands.variable(pair, node.value())));
            case COMMAND -> nested(node.value(), () -> commands.read(node));
            case CONTAINERS -> node.children().stream().filter(one -> !hasOwnContainer || runsProduct(one))
                    .forEach(container -> descend(path, container));
            case DATA -> node.children().forEach(this::data);
            case IMPORTS -> node.children().stream()
                    .filter(one -> one.child("prefix").isPresent()
                            || !configMaps.containsKey(one.text("configMapRef.name")))
                    .forEach(one -> fact("imports", one.value()));
            case FACT -> node.all().filter(one -> !one.text().isEmpty())
                    .forEach(one -> fact(name, one.value()));
            case IMAGE -> {
                apply(Content.FACT, "image", path, node);
                Images.tag(dialect, path, node).ifPresent(tag -> fact("tag", node.value().with(tag)));
            }
            case OTHER -> descend(path, node);
            default -> {
            }
        }
    }

    private void configuration(String path, YamlTree node) {
        if (node.children().isEmpty()) {
            text(node.value());
        } else if (node.isList()) {
            node.children().forEach(item -> configuration(path + ".-", item));
        } else if (!syntax.format().hasBlocks() || !document(node.value(), node.entries())) {
            descend(path, node);
        }
    }

    private void setting(String name, YamlTree node) {
        if (!node.text().isEmpty()) {
            recognized = true;
            entries.add(Entry.of(name, node.value(), node.prefix(), node.value()).in(syntax.blocks().get(0)));
            fact("values", node.value());
        }
    }

    /** A ConfigMap holds files or variables. A container's own variables override the latter. */
    private void data(YamlTree item) {
        if (item.key().matches(VARIABLE)) {
            int before = entries.size();
            commands.variable(item, Entry.FALLBACK);
            List<Entry> added = entries.subList(Math.min(before, entries.size()), entries.size());
            if (unreferenced.contains(item.value()) && added.stream().anyMatch(one -> tuning.setBy(one).isPresent())) {
                remarkUnreferenced("variable", item, hasOwnContainer, "envFrom");
                added.removeIf(one -> hasOwnContainer && tuning.setBy(one).isPresent());
            }
        } else if (!unreferenced.contains(item.value())) {
            visit(join("data", item.key().contains(".") ? "file" : item.key()), item);
        }
    }

    private boolean runsProduct(YamlTree container) {
        return Stream.of(container.text("name"), Images.name(container.text("image")))
                .anyMatch(dialect.program().asMatchPredicate());
    }

    /** Reads a mapping, a list of NAME=VALUE, a list of names with values, or a single such pair. */
    private List<YamlTree> pairs(YamlTree node) {
        if (node.children().isEmpty() && node.key().matches(VARIABLE)) {
            return List.of(node);
        }
        if (node.children().isEmpty()) {
            return node.text().isEmpty() ? List.of() : List.of(Commands.pair(node.value()));
        }
        if (node.isList()) {
            return node.children().stream().flatMap(item -> pairs(item).stream()).toList();
        }
        if (!node.key().isEmpty() || node.child("name").isEmpty()) {
            return node.children();
        }
        Source value = node.child("value").map(YamlTree::value)
                .map(own -> own.text().contains("\n") ? own : node.value().with(own.text()))
                .or(() -> Optional.ofNullable(configMaps.get(node.text("valueFrom.configMapKeyRef.name")))
                        .flatMap(data -> data.child(node.text("valueFrom.configMapKeyRef.key"))).map(YamlTree::value))
                .orElse(node.value().with(node.child("valueFrom").isPresent() ? "$?" : ""));
        return List.of(YamlTree.leaf(node.text("name"), node.text("name") + "=", value));
    }

    void fact(String name, Source value) {
        entries.add(Entry.of("@" + name, value, "", value));
    }
}

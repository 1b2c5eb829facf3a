package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.Aliases;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A descriptor that extends a shipped one: {@code change} replaces text in that, and the other keys are merged in. */
final class LikeDescriptor {

    static final String KEY = "like";
    private static final String CHANGE = "change";
    private static final List<String> KEYS = Stream.concat(Stream.of(KEY, CHANGE), SystemReader.KEYS.stream())
            .toList();
    private static final int MOST = 20;
    /** Weights have meaning only relative to each other, so a mix is one value. */
    private static final String MIX = "." + ApplicationForms.KEY + ".mix";

    /** Which replacements take the indentation of the line that they match. The first that works applies. */
    private enum Indent {
        NONE,
        WHERE_INVALID,
        ALL
    }

    private final String file;
    private final Yaml.Mapping document;
    private final Fields own;
    private final String other;

    private LikeDescriptor(String file, Yaml document) {
        this.file = file;
        own = Fields.of(file, "", document, KEYS);
        this.document = (Yaml.Mapping) document;
        other = own.word(KEY,
                Stream.concat(SystemFiles.FILES.packed().stream(), SystemFiles.WITH_CLIENTS.packed().stream())
                        .toList());
    }

    /** Whether a document is one. */
    static boolean is(Yaml document) {
        return document instanceof Yaml.Mapping mapping
                && mapping.fields().keySet().stream().anyMatch(KEY::equalsIgnoreCase);
    }

    /** @throws ProfileException naming the line of this file that causes the error */
    static SystemDescriptor read(String file, String name, Yaml document) {
        LikeDescriptor like = new LikeDescriptor(file, document);
        like.own.text("title");
        List<ProfileException> errors = new ArrayList<>();
        for (Indent indent : Indent.values()) {
            try {
                return like.read(name, like.layers(indent, "").stream().map(InheritedText::parse)
                        .reduce((below, above) -> merged("", below, above)).orElseThrow());
            } catch (ProfileException wrong) {
                errors.add(wrong);
            }
        }
        throw errors.get(Indent.WHERE_INVALID.ordinal());
    }

    /** The file's application is merged with a shipped one, like any other key. */
    private SystemDescriptor read(String name, Yaml inherited) {
        String key = ApplicationForms.KEY;
        Yaml alone = merged("", inherited, document);
        if (!(document.fields().get(key) instanceof Yaml.Mapping && inherited instanceof Yaml.Mapping below
                && below.fields().get(key) instanceof Yaml.Scalar shipped
                && ApplicationForms.SHIPPED.packed().contains(shipped.text()))) {
            return SystemReader.read(file, name, alone);
        }
        Yaml expanded = new Yaml.Mapping(Map.of(key, shipped(ApplicationForms.SHIPPED, shipped.text(), "").parse()),
                Map.of(), below.place());
        try {
            return SystemReader.read(file, name, merged("", merged("", inherited, expanded), document));
        } catch (ProfileException conflict) {
            if (valid(name, alone).isEmpty()) {
                throw conflict;
            }
            throw own.error(key, "this application can extend or replace " + other + "'s, but the two cannot be merged"
                    + " (" + conflict.getMessage() + "). To replace it, add {from: '" + key + ": " + shipped.text()
                    + "', to: ''} under 'change'.");
        }
    }

    private Optional<SystemDescriptor> valid(String name, Yaml descriptor) {
        try {
            return Optional.of(SystemReader.read(file, name, descriptor));
        } catch (ProfileException invalid) {
            return Optional.empty();
        }
    }

    /** @param via the start of an error in this file, if another file extends it */
    private InheritedText shipped(ProjectFiles files, String name, String via) {
        return InheritedText.of((via.isEmpty() ? own.value(KEY).place().in(file) + ": in " : via) + files.folder() + "/"
                + name + ".yaml", files.packedText(name));
    }

    /** Returns the texts that this file inherits, with its changes. The most basic one comes first. */
    private List<InheritedText> layers(Indent indent, String via) {
        InheritedText parent = shipped(SystemFiles.packing(other), other, via);
        List<InheritedText> layers = new ArrayList<>();
        if (parent.text().lines().anyMatch(line -> line.startsWith(KEY + ":"))) {
            layers.addAll(new LikeDescriptor(file, parent.parse()).layers(Indent.NONE,
                    own.value(KEY).place().in(file) + ": in "));
            // Its own changes are spent, and must not match those of this file.
            parent = parent.with(parent.text().replaceFirst("(?m)^change:\\n( .*\\n)*", ""), Yaml.START);
        }
        layers.add(parent);
        Optional<ProfileException> broken = Optional.empty();
        for (Fields change : own.has(CHANGE) ? own.list(CHANGE, 1, MOST, List.of("from", "to")) : List.<Fields>of()) {
            apply(change, layers, indent);
            // A later change may complete an earlier one, as by closing a bracket.
            Optional<ProfileException> earlier = broken;
            broken = layers.stream().flatMap(layer -> syntaxError(layer.text()).stream()).findFirst()
                    .map(why -> earlier.orElseGet(() -> change.error("to", change.value("to").place(),
                            "this replacement breaks the descriptor of " + other + ": " + why)));
        }
        if (broken.isPresent()) {
            throw broken.get();
        }
        return layers;
    }

    private void apply(Fields change, List<InheritedText> layers, Indent indent) {
        String from = change.text("from");
        if (layers.stream().noneMatch(layer -> layer.text().contains(from))) {
            layers.replaceAll(layer -> layer.with(EarlierText.containing(from, layer.text()), own.value(KEY).place()));
        }
        if (layers.stream().noneMatch(layer -> layer.text().contains(from))) {
            throw change.errorAt("from", from, "the descriptor of " + other + " does not contain the text '" + from
                    + "'. Copy the text exactly from that descriptor.");
        }
        String to = Forms.whole(change, "to");
        layers.replaceAll(layer -> {
            long matches = layer.text().split(Pattern.quote(from), -1).length - 1L;
            if (layer.text().length() + matches * to.length() > Yaml.MOST_BYTES / 4) {
                throw change.error("to", "this replacement makes the descriptor larger than 1 MiB. Use a longer 'from',"
                        + " which matches less often.");
            }
            String verbatim = layer.text().replace(from, to);
            boolean indents = indent == Indent.ALL
                    || indent == Indent.WHERE_INVALID && syntaxError(verbatim).isPresent();
            return layer.with(indents ? layer.indenting(from, to) : verbatim, change.value("to").place());
        });
    }

    /** Quotes the line, because the user has no file in which to look up its number. */
    private static Optional<String> syntaxError(String text) {
        try {
            Yaml.parse("", text);
            return Optional.empty();
        } catch (ProfileException wrong) {
            String[] parts = wrong.getMessage().split(":", 4);
            return Optional.of(parts[3].strip() + text.lines().skip(Long.parseLong(parts[1]) - 1).findFirst()
                    .map(line -> " The error is at '" + line.strip() + "'.").orElse(""));
        }
    }

    /** Merges mappings key by key. Any other value replaces the inherited one. */
    private static Yaml merged(String path, Yaml inherited, Yaml own) {
        if (!(inherited instanceof Yaml.Mapping below) || !(own instanceof Yaml.Mapping above) || path.equals(MIX)) {
            return own;
        }
        Map<String, Yaml> fields = new LinkedHashMap<>(below.fields());
        Map<String, Yaml.Place> places = new LinkedHashMap<>(below.keyPlaces());
        above.fields().forEach((written, value) -> {
            String key = Aliases.WORDS.resolve(written, below.fields().keySet());
            fields.merge(key, value, (one, two) -> merged(path + "." + key, one, two));
            places.put(key, above.keyPlaces().getOrDefault(written, value.place()));
        });
        if (path.isEmpty()) {
            fields.keySet().removeAll(List.of(KEY, CHANGE));
        }
        return new Yaml.Mapping(fields, places, above.place());
    }
}

package dev.longhaul.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads settings from a YAML file, token by token, so that each keeps the line on which it stands. */
final class ConfigFile {
    private static final long MAX_BYTES = 64 << 10;
    /** Those whose values on a command line have commas between them. */
    private static final Set<Key> LISTS = EnumSet.of(Key.PEERS, Key.PROTECTION, Key.PREFERRED_LEADERS);

    private final Path file;
    private final Map<Key, GivenValue> settings = new EnumMap<>(Key.class);

    private ConfigFile(Path file) {
        this.file = file;
    }

    static Map<Key, GivenValue> read(Path file) {
        ConfigFile reading = new ConfigFile(file);
        String text = text(file);
        reading.refuseTabs(text);
        // tabs behind the text of a line are blanks to YAML, though not to its parser
        try (YAMLParser parser = new YAMLFactory().createParser(text.replace('\t', ' '))) {
            reading.document(parser);
        } catch (JsonProcessingException e) {
            String at = e.getLocation() == null ? "" : ":" + e.getLocation().getLineNr();
            throw new BadConfig(
                    file + at + ": invalid YAML. Write one 'key: value' per line, and close every bracket and quote.");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read YAML from memory", e);
        }
        return reading.settings;
    }

    private static String text(Path file) {
        try {
            return TextFile.read(file, MAX_BYTES);
        } catch (BadFile unreadable) {
            throw new BadConfig("--config " + unreadable.getMessage());
        }
    }

    private void refuseTabs(String text) {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).matches(" *\\t\\s*[^\\s#].*")) {
                throw new BadConfig(file + ":" + (i + 1) + ": this line is indented with a tab, which YAML does"
                        + " not allow. Use spaces.");
            }
        }
    }

    private void document(YAMLParser parser) throws IOException {
        JsonToken first = parser.nextToken();
        if (first == null) {
            return;
        }
        if (first != JsonToken.START_OBJECT) {
            throw new BadConfig(at(parser) + ": expected a YAML mapping. Write one 'key: value' per line.");
        }
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            String where = at(parser) + ": " + name;
            Key key = Key.named(name);
            if (key == null) {
                List<String> names = Arrays.stream(Key.values()).map(Key::text).toList();
                throw new BadConfig(where + ": unknown key. Did you mean " + Nearest.of(name, names) + "? Valid keys: "
                        + String.join(", ", names));
            }
            GivenValue setting = new GivenValue(where, value(parser, where, key));
            if (settings.put(key, setting) != null) {
                throw new BadConfig(where + ": duplicate key. Keep only one.");
            }
        }
        if (parser.nextToken() != null) {
            throw new BadConfig(
                    at(parser) + ": the file contains a second YAML document. Remove the '---' above this line.");
        }
    }

    private String value(YAMLParser parser, String where, Key key) throws IOException {
        JsonToken token = parser.nextToken();
        if (token == JsonToken.START_OBJECT && key == Key.PEERS) {
            return pairs(parser, where);
        }
        if (token == JsonToken.START_ARRAY && LISTS.contains(key)) {
            return list(parser, where, key);
        }
        return scalar(parser, where);
    }

    private String pairs(YAMLParser parser, String where) throws IOException {
        List<String> pairs = new ArrayList<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            pairs.add(name + "=" + scalar(parser, where));
        }
        return String.join(",", pairs);
    }

    private String list(YAMLParser parser, String where, Key key) throws IOException {
        List<String> values = new ArrayList<>();
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            values.add(token == JsonToken.START_OBJECT && key == Key.PEERS
                    ? pairs(parser, where)
                    : scalar(parser, where));
        }
        return values.isEmpty() && key == Key.PROTECTION ? "none" : String.join(",", values);
    }

    private String scalar(YAMLParser parser, String where) throws IOException {
        if (parser.isCurrentAlias()) {
            throw new BadConfig(where + ": YAML aliases (*name) are not supported. Repeat the value instead.");
        }
        JsonToken token = parser.currentToken();
        if (token == null || !token.isScalarValue() || token == JsonToken.VALUE_NULL) {
            throw new BadConfig(where + ": expected a single value. See --help for the valid values.");
        }
        return parser.getText();
    }

    private String at(YAMLParser parser) {
        return file + ":" + parser.currentTokenLocation().getLineNr();
    }
}

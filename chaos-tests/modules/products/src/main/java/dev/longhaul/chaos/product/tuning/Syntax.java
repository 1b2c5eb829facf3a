package dev.longhaul.chaos.product.tuning;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where a product's settings are written.
 *
 * @param file is found in the product's file. A dialect needs it only for a file that cannot be parsed.
 * @param command is found in its flags or variables
 * @param blocks the dotted paths of the blocks that hold the settings; the usual one is first
 * @param excerpt is found in a file that holds only the content of the first block
 * @param onlyFile is found in a command that makes the product ignore its flags and variables
 * @param write one setting in a node's file, with {@code ${name}} and {@code ${value}}
 */
record Syntax(Format format, Pattern file, Optional<Pattern> command, List<String> blocks, Dialect dialect,
        Optional<Pattern> excerpt, Optional<Pattern> onlyFile, boolean flags, String write, String between) {
    private static final Pattern PROPERTY = Pattern
            .compile("(?m)^[ \\t]*+([^\\s#!=:][^\\s=:]*+)[ \\t]*+[=:]?((?:[^\\\\\\n]++|\\\\(?s:.))*+)");
    private static final Pattern DIRECTIVE = Pattern
            .compile("(?mi)^[ \\t]*+(?:sentinel[ \\t]++)?([\\w-]++)[ \\t]++(?:(\\S++)[ \\t]++(?=\\S))?(\\S.*+)");

    /** Returns the key of the variable that stands for a flag. */
    String variable(String flag) {
        return "$" + dialect.variablePrefix() + flag.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** The language of the configuration file. HCL includes its JSON form. */
    enum Format {
        HCL(" = ", "[\"']?[ \\t]*[=:][ \\t]*"),
        YAML(": ", "[\"']?[ \\t]*[=:][ \\t]*"),
        PROPERTIES("=", "(?:[ \\t]*[=:][ \\t]*|[ \\t]+)"),
        SENTINEL(" NAME ", "[ \\t]+\\S+[ \\t]+");

        /** What stands between a name and its value, and a pattern for all its forms. */
        final String separator;
        final String separators;

        Format(String separator, String separators) {
            this.separator = separator;
            this.separators = separators;
        }

        String prefix(String name) {
            return (this == SENTINEL ? "sentinel " : "") + name + separator;
        }

        /** @throws BadFile if the text is malformed or a template */
        List<Entry> parse(Source source) {
            if (hasBlocks()) {
                return this == HCL ? HclEntries.of(source) : source.yaml().entries();
            }
            if (source.directive().isPresent()) {
                throw source.directive().get();
            }
            return (this == SENTINEL ? DIRECTIVE : PROPERTY).matcher(source.text()).results().map(line -> {
                String name = this == SENTINEL ? line.group(1).toLowerCase(Locale.ROOT) : line.group(1);
                String value = line.group(line.groupCount()).replaceAll("\\\\\\n\\s*|[\"']", "").strip();
                // Sentinel has separate settings for each primary.
                return Entry.of(name, source.part(value, source.lineAt(line.start()), false), prefix(name),
                        Arrays.asList(source, this == SENTINEL ? line.group(2) : ""));
            }).toList();
        }

        boolean hasBlocks() {
            return this == HCL || this == YAML;
        }
    }
}

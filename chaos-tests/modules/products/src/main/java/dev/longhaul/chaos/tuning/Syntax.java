package dev.longhaul.chaos.tuning;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where a product's settings are written.
 *
 * @param file is found in a configuration file of the product
 * @param command is found in its flags or variables
 * @param blocks the dotted paths of the blocks that hold the settings; the usual one is first
 * @param withoutBlock why a file without such a block cannot be used; empty if it can
 * @param excerpt is found in a file that holds only the content of the first block
 * @param onlyFile is found in a command that makes the product ignore its flags and variables
 * @param write one setting in a node's file, with {@code ${name}} and {@code ${value}}
 */
record Syntax(Format format, Pattern file, Optional<Pattern> command, List<String> blocks, String withoutBlock,
        Optional<Pattern> excerpt, Optional<Pattern> onlyFile, boolean flags, String write, String between) {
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

        boolean hasBlocks() {
            return this == HCL || this == YAML;
        }
    }
}

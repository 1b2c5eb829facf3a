/**
 * Reads YAML with the line of each value, so that an error can name its place.
 *
 * <p>Start at {@link dev.longhaul.text.yaml.Fields}.
 */
package dev.longhaul.text.yaml;

/**
 * What people write, read in one way in every file, option and property: durations, ranges, numbers, lists, switches, paths and files of
 * text. It knows nothing of what they are about, and no other package of Longhaul. A value that is wrong is an
 * {@link java.lang.IllegalArgumentException} that says what would be right, and whoever reads it names the place; a file that is wrong is a
 * {@link dev.longhaul.text.BadFile}.
 *
 * <p>Start reading at {@link dev.longhaul.text.Durations}; the units are in {@link dev.longhaul.text.TimeUnits}.
 * {@link dev.longhaul.text.Decoder} turns bytes into text.
 */
package dev.longhaul.text;

/**
 * {@code longhaul record}: observes the links, the host and the disk of one site. Start at
 * {@link dev.longhaul.chaos.tool.recorder.Recorder}. Times are nanoseconds since the recorder's start, unless stated.
 */
package dev.longhaul.chaos.tool.recorder;

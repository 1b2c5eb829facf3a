package dev.longhaul.chaos.tool.published;

/**
 * One of the set-ups that a source's words may mean.
 *
 * @param name the open parameters as they are in it, such as {@code disk 7.35 ms}; empty where the words leave nothing open
 */
public record Reading(String name, SetUp setUp) {}

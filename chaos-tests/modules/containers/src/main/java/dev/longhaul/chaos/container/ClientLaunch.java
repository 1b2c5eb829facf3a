package dev.longhaul.chaos.container;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * How a client program starts in a container.
 *
 * @param images alternative names of the image, the official one first
 * @param command replaces the image's entry point
 * @param files the host's files to copy, by their paths relative to {@link #FOLDER}
 */
public record ClientLaunch(List<String> images, List<String> command, Map<String, String> environment,
        Map<String, Path> files) {
    /** The program's working directory. */
    public static final String FOLDER = "/client";

    /** The environment may contain secrets. */
    @Override
    public String toString() {
        return String.join(" ", command);
    }
}

package dev.longhaul.chaos.product.descriptor;

import java.util.Optional;

/**
 * A text about several processes, such as a list of members.
 *
 * @param kind of the processes; empty: the nodes
 * @param others whether the process itself is left out
 * @param near whether those in the process's own region are meant alone, if there are any
 * @param each what stands there for each process, by its names
 * @param between what stands between two of them
 * @param voters whether non-voters are left out
 */
public record TextList(Optional<String> kind, boolean others, boolean near, Template each, String between,
        boolean voters) {}

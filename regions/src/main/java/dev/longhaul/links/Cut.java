package dev.longhaul.links;

import dev.longhaul.regions.LinkId;
import java.util.List;

/**
 * Links were cut: they hold all bytes until they are healed. Their sockets stay open. Moments are {@link System#nanoTime()}.
 *
 * @param firstCall just before the first call that cut a link
 * @param betweenNodes at the return of the last one that cut a link between nodes; {@code firstCall} where there was none
 * @param lastReturn at the return of the last one: from here on the whole cut is in effect
 * @param links what is cut; of a client its way to the node, which stands for both
 */
public record Cut(long firstCall, long betweenNodes, long lastReturn, List<LinkId> links) {}

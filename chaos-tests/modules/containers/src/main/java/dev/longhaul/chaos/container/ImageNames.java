package dev.longhaul.chaos.container;

import java.util.Optional;

/**
 * The images that somebody chose; where one is not chosen the official one is taken, or what the project builds in its place.
 *
 * @param node with the node as entry point; not chosen: built from {@code jre} and this project's node
 * @param toxiproxy what stands between the nodes
 * @param jre what the node's image is built on
 * @param links what stands between the nodes of every system; not chosen: between Longhaul's own the real Toxiproxy
 * @param proxy the image of the embedded proxy; not chosen: built from {@code jre}
 * @param router the image of the packet router; not chosen: built from {@code jre}
 * @param mayFallBack whether the embedded proxy replaces packet links on an engine that cannot carry packets
 * @param routerOnly whether the systems need no image of the built-in node
 */
public record ImageNames(Optional<String> node, Optional<String> toxiproxy, Optional<String> jre,
        Optional<LinkServer> links, Optional<String> proxy, Optional<String> router, boolean mayFallBack,
        boolean routerOnly) {
    /** The pattern of an image's name. */
    public static final String VALID = "[a-z0-9][a-zA-Z0-9._:/@-]*";

    /** The official Toxiproxy. */
    public static final String TOXIPROXY = "ghcr.io/shopify/toxiproxy:2.12.0";
    /** The official JRE. */
    public static final String JRE = "eclipse-temurin:25-jre-noble";
    /** Stands for Longhaul's own node as this version has it, wherever it runs: no image need be there. */
    public static final String NODE = "longhaul/node";
    /** Nothing chosen. */
    public static final ImageNames DEFAULTS = new ImageNames(Optional.empty(), Optional.empty(), Optional.empty());

    /** For any kind of system. */
    public ImageNames(Optional<String> node, Optional<String> toxiproxy, Optional<String> jre,
            Optional<LinkServer> links, Optional<String> proxy, Optional<String> router, boolean mayFallBack) {
        this(node, toxiproxy, jre, links, proxy, router, mayFallBack, false);
    }

    /** With the usual links. */
    public ImageNames(Optional<String> node, Optional<String> toxiproxy, Optional<String> jre) {
        this(node, toxiproxy, jre, Optional.empty());
    }

    /** With exactly these links, from the images that a run builds. */
    public ImageNames(Optional<String> node, Optional<String> toxiproxy, Optional<String> jre,
            Optional<LinkServer> links) {
        this(node, toxiproxy, jre, links, Optional.empty(), Optional.empty(), false);
    }

    /** Whether the links are packet links, by the user's choice or by default. */
    public boolean choosesPackets() {
        return links.equals(Optional.of(LinkServer.PACKETS));
    }

    /** Returns the same images for a run that tests only Compose projects, or for one that does not. */
    public ImageNames withRouterOnly(boolean only) {
        return new ImageNames(node, toxiproxy, jre, links, proxy, router, mayFallBack, only);
    }

    /** Whether the run needs Toxiproxy's image. */
    boolean needsToxiproxy() {
        return !routerOnly && !choosesPackets();
    }

    /** Returns the same images with exactly these links. */
    public ImageNames with(LinkServer other) {
        return new ImageNames(node, toxiproxy, jre, Optional.of(other), proxy, router, false, routerOnly);
    }
}

package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.product.descriptor.Protocol;

/** A protocol that can also connect to a cluster. Every registered protocol is one. */
public interface Driver extends Protocol {
    static Driver of(Protocol protocol) {
        return (Driver) protocol;
    }

    /** Made for each cluster, before its nodes answer. */
    Connector connector(Contact cluster);
}

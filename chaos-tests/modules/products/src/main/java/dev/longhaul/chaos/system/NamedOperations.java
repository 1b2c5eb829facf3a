package dev.longhaul.chaos.system;

import java.util.Map;

/** What requests need to know about the operations of a cluster's application. */
interface NamedOperations {
    NamedOperation operation(String name);

    /** Returns the values that a login has replaced. */
    Map<String, String> renewed();

    ServerValues serverValues();

    void succeeded(NamedOperation operation, HttpAnswer response);
}

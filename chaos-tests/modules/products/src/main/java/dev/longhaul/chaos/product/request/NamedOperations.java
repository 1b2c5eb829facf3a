package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.product.descriptor.NamedOperation;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.util.Map;

/** What requests need to know about the operations of a cluster's application. */
public interface NamedOperations {
    NamedOperation operation(String name);

    /** Returns the values that a login has replaced. */
    Map<String, String> renewed();

    ServerValues serverValues();

    void succeeded(NamedOperation operation, HttpAnswer response);
}

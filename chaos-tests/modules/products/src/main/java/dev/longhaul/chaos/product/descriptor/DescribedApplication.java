package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.client.application.Application;
import java.util.Map;

/** The key {@code application} of a descriptor or a Compose project's file. */
public final class DescribedApplication {

    static final DescribedApplication PLAIN = new DescribedApplication(Application.PLAIN, Map.of(), Map.of());

    public final Application application;
    public final Map<String, NamedOperation> operations;
    /** Replacements in the nodes' files that lower the log level. */
    final Map<String, String> quietLogs;

    DescribedApplication(Application application, Map<String, NamedOperation> operations,
            Map<String, String> quietLogs) {
        this.application = application;
        this.operations = operations;
        this.quietLogs = quietLogs;
    }

    public Application application() {
        return application;
    }
}

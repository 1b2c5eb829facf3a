package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.client.application.Application;
import java.util.Map;
import java.util.Optional;

/** The key {@code application} of a descriptor or a Compose project's file. */
public final class DescribedApplication {

    static final DescribedApplication PLAIN = new DescribedApplication(Application.PLAIN, Map.of(), Map.of(),
            Optional.empty());

    public final Application application;
    public final Map<String, NamedOperation> operations;
    /** The login of the probes and of a study's load. */
    final Optional<NamedOperation> login;
    /** Replacements in the nodes' files that lower the log level. */
    final Map<String, String> quietLogs;

    DescribedApplication(Application application, Map<String, NamedOperation> operations,
            Map<String, String> quietLogs, Optional<NamedOperation> login) {
        this.login = login;
        this.application = application;
        this.operations = operations;
        this.quietLogs = quietLogs;
    }

    public Application application() {
        return application;
    }
}

package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.container.compose.ComposeService;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.product.descriptor.ComposeFile.Endpoint;
import dev.longhaul.text.yaml.Fields;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Reads where a project's services run, and resolves the targets of its requests. Call the methods in this order. */
interface ServicePlacement {
    /** Reads {@code clients.connect}, as {@link ComposeFile#endpoints()}. */
    Map<Integer, List<Integer>> connect(Fields clients);

    /** Reads the targets of a request. */
    List<Endpoint> endpoints(Fields fields, String key, boolean needsPort);

    ComposeStack stack(Function<ComposeService, String> image);
}

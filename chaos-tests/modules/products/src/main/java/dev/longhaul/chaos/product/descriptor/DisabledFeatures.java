package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.results.record.SystemRecord.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The features that a descriptor shows to be off. One that it cannot show is not listed. */
public final class DisabledFeatures {
    private static final Pattern AUDIT = Pattern.compile("\\baudit\\b");

    private DisabledFeatures() {
    }

    public static List<Feature> of(SystemDescriptor system) {
        List<Feature> off = new ArrayList<>();
        // A driver or a client program can turn TLS on by itself.
        if (system.protocol().overTls() && !system.requirements().tls()) {
            off.add(Feature.TLS);
        }
        // A Compose project or a chart has files that its descriptor does not show.
        boolean hasAllFiles = system.packaging().services().isEmpty();
        boolean isVault = system.ready().ask().path().text().startsWith("/v1/sys/");
        if (hasAllFiles && isVault && configuration(system).noneMatch(text -> AUDIT.matcher(text.text()).find())) {
            off.add(Feature.AUDIT_DEVICES);
        }
        return off;
    }

    private static Stream<Template> configuration(SystemDescriptor system) {
        ProcessKind nodes = system.nodes();
        Stream<Template> requests = system.setUp().stream().map(step -> step.ask().path());
        return Stream.of(nodes.command().stream(), nodes.files().values().stream(),
                nodes.environment().values().stream(), requests).flatMap(texts -> texts);
    }
}

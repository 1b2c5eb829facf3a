package dev.longhaul.chaos.product.tuning;

import dev.longhaul.text.BadFile;
import java.util.regex.Pattern;

/** Tells what a file is when it is not a product's configuration. */
public final class FileKinds {
    private static final String OWN_KEYS = "(?i:title|like|compose|schedule|processes|regions|topology|candidates)";
    private static final Pattern OWN_LINE = Pattern
            .compile("(?m)(?:^|\\A\\s*+\\{?\\s*+)\"?(?:" + OWN_KEYS + "|services)\"?[ \\t]*:");
    /** RKE's cluster.yml has 'services' too. */
    private static final Condition RKE = Condition
            .of("services\\.(etcd\\.(extra_args|extra_env|snapshot|backup_config)|kube-api\\.service_\\w+)"
                    + "|nodes\\.address");

    private FileKinds() {
    }

    /** Whether it is a descriptor, a scenario or a Compose file. These can embed a product's configuration. */
    public static boolean isProject(Source source) {
        try {
            return source.yaml().children().stream().anyMatch(root -> root.children().stream().anyMatch(
                    key -> key.key().matches(OWN_KEYS) || key.key().equals("services") && !key.isList()
                            && !RKE.holds(root)));
        } catch (BadFile malformed) {
            return YamlTree.isLikely(source) && OWN_LINE.matcher(source.text()).find();
        }
    }

    /** Whether it is a Compose file, and none of Longhaul's own. */
    public static boolean isCompose(Source source) {
        return isProject(source) && source.text().contains("services")
                && !Pattern.compile("(?m)^\"?" + OWN_KEYS + "\"?[ \\t]*:").matcher(source.text()).find();
    }

    /** @throws BadFile if the file is malformed or a template, which may hide the keys that identify its product */
    public static void requireReadable(Source source) {
        if (YamlTree.isLikely(source)) {
            source.yaml();
        } else if (source.name().endsWith(".hcl")) {
            HclEntries.of(source);
        } else {
            Source code = source.with(source.code());
            Pattern.compile(Source.EXPRESSION).matcher(code.text()).results().findFirst().ifPresent(match -> {
                throw code.template(code.lineAt(match.start()));
            });
        }
    }
}

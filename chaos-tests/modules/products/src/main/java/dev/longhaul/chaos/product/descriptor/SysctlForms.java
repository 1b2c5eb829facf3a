package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.container.Sysctls;
import dev.longhaul.text.yaml.Fields;
import java.util.HashMap;
import java.util.Map;

/** Reads the key {@code sysctls} of a process type or a deployment. */
public final class SysctlForms {
    /** The key in descriptors and deployments. */
    public static final String KEY = "sysctls";
    /** Why the built-in node has no sysctls, in any of its modes. */
    public static final String NOT_BUILT_IN = "does not apply to the built-in node, which also runs without a"
            + " container. Remove this key";

    private SysctlForms() {
    }

    /** Returns the values by short name; empty if the key is missing. */
    public static Map<String, String> read(Fields parent) {
        Map<String, String> sysctls = new HashMap<>();
        if (parent.has(KEY)) {
            Fields written = parent.fields(KEY);
            for (String name : written.keys()) {
                String value = written.text(name);
                try {
                    Sysctls.add(sysctls, name, value);
                } catch (IllegalArgumentException invalid) {
                    throw written.error(name, invalid.getMessage());
                }
            }
        }
        return sysctls;
    }
}

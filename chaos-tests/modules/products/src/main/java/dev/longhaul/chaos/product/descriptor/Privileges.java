package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.container.Capabilities;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.yaml.Fields;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the user and the Linux capabilities of a process from its descriptor. */
final class Privileges {
    private static final String USER = "user";
    private static final String CAPABILITIES = "capabilities";
    private static final String ACCOUNT = "\\w[\\w.-]{0,31}";
    private static final Pattern USER_AND_GROUP = Pattern.compile(ACCOUNT + "(:" + ACCOUNT + ")?");
    private static final int MOST_CAPABILITIES = 50;

    private Privileges() {
    }

    static Optional<String> user(Fields process) {
        return Forms.optional(process, USER, key -> {
            String user = process.text(key);
            if (!USER_AND_GROUP.matcher(user).matches()) {
                throw process.errorAt(key, user, "'" + user + "' is not a valid user. Write USER or USER:GROUP, by"
                        + " name or number, such as postgres or \"999:999\"");
            }
            return user;
        });
    }

    static List<String> capabilities(Fields process) {
        return process.has(CAPABILITIES)
                ? process.texts(CAPABILITIES, 0, MOST_CAPABILITIES).stream().map(name -> capability(process, name))
                        .distinct().toList()
                : List.of();
    }

    private static String capability(Fields process, String written) {
        String name = written.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", "");
        if (!Capabilities.NAMES.contains(name)) {
            throw process.errorAt(CAPABILITIES, written, "'" + written + "' is not a Linux capability"
                    + Nearest.hint(name, Capabilities.NAMES)
                    + " (name each one as in capabilities(7), such as IPC_LOCK)");
        }
        return name;
    }

    /** The built-in node also runs outside containers, where none of these keys could take effect. */
    static void refuse(Fields builtInNode) {
        Stream.of(USER, CAPABILITIES, SysctlForms.KEY).filter(builtInNode::has).findFirst().ifPresent(key -> {
            throw builtInNode.error(key, SysctlForms.NOT_BUILT_IN);
        });
    }
}

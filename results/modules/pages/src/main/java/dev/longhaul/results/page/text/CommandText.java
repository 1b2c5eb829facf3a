package dev.longhaul.results.page.text;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shows a run's stored command, which has the released names of its properties, with the names in the manual. */
public final class CommandText {
    private static final Map<String, String> RENAMED = Map.of("options", "deployments", "twin", "simulation",
            "installation", "existing-cluster");
    /** A quoted value is matched as a whole, so that its content stays as it is. */
    private static final Pattern PROPERTY = Pattern.compile("\\\\'|'[^']*'|(?<=\\s-D)[a-z]+(?==)");

    private CommandText() {
    }

    public static String shown(String stored) {
        return PROPERTY.matcher(stored)
                .replaceAll(match -> Matcher.quoteReplacement(RENAMED.getOrDefault(match.group(), match.group())));
    }
}

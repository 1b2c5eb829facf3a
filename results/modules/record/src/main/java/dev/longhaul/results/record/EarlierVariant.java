package dev.longhaul.results.record;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the system of earlier trials whose settings differ from those of the run that merged them, such as
 * {@code etcd+earlier+client.rate=20}, or whose candidate the study has since changed or removed. The suffix follows
 * any sysctls and fill.
 */
public final class EarlierVariant {
    /** Followed by a number: the trials precede that change of a study's candidate. */
    public static final String CHANGE = "change=";
    /** The study no longer has the candidate. */
    public static final String REMOVED = "candidate=removed";
    private static final String SEPARATOR = "+earlier+";
    private static final Pattern CHANGED = Pattern.compile("\\+" + CHANGE + "(\\d{1,9})$");

    private EarlierVariant() {
    }

    /** Returns the name with these settings, each as NAME=VALUE, in place of those that it has. */
    public static String name(String system, List<String> settings) {
        return base(system) + (settings.isEmpty() ? "" : SEPARATOR + String.join("+", settings));
    }

    /** Returns the name without the suffix. */
    public static String base(String system) {
        int suffix = system.indexOf(SEPARATOR);
        return suffix < 0 ? system : system.substring(0, suffix);
    }

    /** Returns the number of the change that a system's trials precede; 0 if none has followed them. */
    public static int change(String system) {
        Matcher changed = CHANGED.matcher(system);
        return changed.find() ? Integer.parseInt(changed.group(1)) : 0;
    }

    /** Returns whether a system is that of this name since its last change, with whatever settings. */
    public static boolean isLatest(String system, String name) {
        return base(system).equals(name) && change(system) == 0;
    }

    /** Returns whether a system is a candidate that its study has changed or removed. */
    public static boolean isFormerCandidate(String system) {
        return change(system) > 0 || system.endsWith("+" + REMOVED);
    }

    /** Returns "client.rate=20, load=on"; empty if the name has no suffix. */
    public static String settings(String system) {
        return system.substring(base(system).length()).replace(SEPARATOR, "").replace("+", ", ");
    }

    /** Returns " (client.rate=20)", to follow a label; empty if the name has no suffix. */
    public static String note(String system) {
        String words = settings(system).replace(CHANGE, "before change ").replace(REMOVED, "removed from the study");
        return words.isEmpty() ? "" : " (" + words + ")";
    }
}

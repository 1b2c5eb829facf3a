package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.engine.LinkServer;
import dev.longhaul.text.Durations;
import dev.longhaul.text.NumberText;
import dev.longhaul.text.WordList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Properties as somebody gave them, with the defaults behind them: their values as text, lists, numbers and times, or a refusal that names them. */
record GivenProperties(Map<String, String> all) {
    /** Whether somebody gave it. */
    boolean has(String name) {
        return all.containsKey(name);
    }

    /** Whether nothing is to stand between the nodes. */
    boolean direct() {
        return all.getOrDefault(PropertyWords.LINKS, "").strip().equalsIgnoreCase(LinkServer.NONE.text());
    }

    /** The line that repeats the run. */
    String command(String begin, long seed) {
        StringBuilder line = new StringBuilder(begin);
        all.forEach((name, value) -> {
            if (!name.equals("seed") && !name.equals(Property.VERBOSE)) {
                // A list of sites means the same without spaces and brackets, which a shell would interpret.
                line.append(" -D").append(name).append('=')
                        .append(TopologyChoices.listsSites(name, value) ? value.replaceAll("[\\s\\[\\]]", "") : value);
            }
        });
        return line.append(" -Dseed=").append(seed).toString();
    }

    /** What stands there, or the default. */
    String value(String name) {
        String usual = PropertyWords.DEFAULTS.get(name);
        String value = all.getOrDefault(name, direct() ? DirectLinks.DEFAULTS.getOrDefault(name, usual) : usual);
        return value.strip();
    }

    /** The words of a list. */
    List<String> words(String name) {
        return words(name, value(name));
    }

    /** The words of a list that stands elsewhere. */
    static List<String> words(String name, String value) {
        List<String> words = WordList.list(value);
        if (words.contains("")) {
            throw new BadChoice(name, value,
                    "the list has an empty entry. Remove the extra comma, or see the valid values with -D" + name
                            + "=help.");
        }
        return words;
    }

    /** A whole number. */
    long whole(String name, long least, long most) {
        OptionalLong number = NumberText.whole(value(name));
        if (number.isPresent() && number.getAsLong() >= least && number.getAsLong() <= most) {
            return number.getAsLong();
        }
        throw new BadChoice(name, value(name), "invalid number. Use a whole number"
                + (least == Long.MIN_VALUE ? "" : " from " + least + " to " + most) + ".");
    }

    /** A time above 0, in nanoseconds. */
    static long duration(String property, String value) {
        long nanos;
        try {
            nanos = Durations.nanos(value);
        } catch (IllegalArgumentException wrong) {
            throw new BadChoice(property, value, wrong.getMessage());
        }
        if (nanos == 0) {
            throw new BadChoice(property, value, "the duration must be above 0.");
        }
        return nanos;
    }

    /** Refuses a list in which something stands twice. */
    static void refuseTwice(String property, List<String> names) {
        for (int i = 0; i < names.size(); i++) {
            if (names.indexOf(names.get(i)) < i) {
                throw new BadChoice(property, String.join(",", names),
                        "'" + names.get(i) + "' is listed twice. Remove one entry.");
            }
        }
    }

    /** Refuses a property that cannot be beside the others. */
    void refuse(String name, String why) {
        if (has(name)) {
            throw new BadChoice(name, value(name), why);
        }
    }
}

package dev.longhaul.chaos.product.tuning;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * HAProxy's configuration. A block is a kind of section, or the {@code default-server} lines. An {@code option} is a
 * switch.
 */
final class HaproxyFile {
    private static final Set<String> SECTIONS = Set.of("global", "defaults", "listen", "frontend", "backend",
            "resolvers", "peers", "userlist");
    private static final String SERVERS = "default-server";
    private static final String OPTION = "option";

    /** The words of each line. A comment is dropped. */
    private final List<List<String>> lines = new ArrayList<>();

    HaproxyFile(String text) {
        text.lines().map(line -> line.replaceFirst("(^|\\s)#.*", "").strip()).filter(line -> !line.isEmpty())
                .forEach(line -> lines.add(new ArrayList<>(List.of(line.split(" ")))));
    }

    Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>();
        String section = "";
        for (List<String> words : lines) {
            if (SECTIONS.contains(words.getFirst())) {
                section = words.getFirst();
            } else if (words.getFirst().equals(SERVERS)) {
                // Some keywords have no value, so any word may be a name.
                for (int index = 1; index + 1 < words.size(); index++) {
                    values.put(SERVERS + "." + words.get(index), words.get(index + 1));
                }
            } else {
                values.put(section + "." + name(words), value(words));
            }
        }
        return values;
    }

    private static String name(List<String> words) {
        List<String> named = words.getFirst().equals("no") ? words.subList(1, words.size()) : words;
        boolean twoWords = named.size() > 1 && List.of(OPTION, "timeout").contains(named.getFirst());
        return String.join(" ", named.subList(0, twoWords ? 2 : 1));
    }

    private static String value(List<String> words) {
        if (name(words).startsWith(OPTION + " ")) {
            return String.valueOf(words.getFirst().equals(OPTION));
        }
        return words.getLast();
    }

    /** @param path the block, and then the name */
    String with(List<String> path, String value) {
        if (!FileFormat.WORD.matcher(value).matches()) {
            throw new IllegalArgumentException("HAProxy takes one word here, such as 2s");
        }
        boolean inOtherBlock = path.size() > 2 && (SECTIONS.contains(path.get(1)) || path.get(1).equals(SERVERS));
        List<String> own = inOtherBlock ? path.subList(1, path.size()) : path;
        String block = own.getFirst();
        String name = String.join(".", own.subList(1, own.size()));
        if (SECTIONS.contains(name.split(" ")[0])) {
            throw new IllegalArgumentException("this word starts a section, and is not a setting");
        }
        if (lines.stream().noneMatch(words -> words.getFirst().equals(block))) {
            throw new IllegalArgumentException("the file has no '" + block + "'");
        }
        if (block.equals(SERVERS)) {
            lines.stream().filter(words -> words.getFirst().equals(SERVERS)).forEach(words -> set(words, name, value));
        } else {
            setInSections(block, name, value);
        }
        StringBuilder text = new StringBuilder();
        lines.forEach(words -> text.append(SECTIONS.contains(words.getFirst()) ? "" : "  ")
                .append(String.join(" ", words)).append('\n'));
        return text.toString();
    }

    private static void set(List<String> words, String name, String value) {
        int index = words.indexOf(name);
        if (index > 0 && index + 1 < words.size()) {
            words.set(index + 1, value);
        } else {
            words.addAll(List.of(name, value));
        }
    }

    private void setInSections(String block, String name, String value) {
        List<List<String>> earlier = List.copyOf(lines);
        lines.clear();
        String section = "";
        for (List<String> words : earlier) {
            if (SECTIONS.contains(words.getFirst())) {
                section = words.getFirst();
            }
            if (!section.equals(block) || !name(words).equals(name)) {
                lines.add(words);
            }
            if (words.getFirst().equals(block)) {
                lines.add(directive(name, value));
            }
        }
    }

    private static List<String> directive(String name, String value) {
        if (!name.startsWith(OPTION + " ")) {
            return List.of(name, value);
        }
        return switch (value) {
            case "true" -> List.of(name);
            case "false" -> List.of("no", name);
            default -> throw new IllegalArgumentException("an option is a switch. Use true or false");
        };
    }
}

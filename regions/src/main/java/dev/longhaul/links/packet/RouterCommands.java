package dev.longhaul.links.packet;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Executes the router's text commands. {@link RouterClient} sends them. Each command is one line of words, and each
 * answer is one line that starts with {@code ok} or {@code error}. A LINK is {@link Packet#addresses()} in decimal.
 *
 * <pre>
 * clear SEED                 removes all links
 * set [LINK PROFILE]...      changes all these links between the same two packets
 * get                        answers with [LINK PROFILE DELIVERED_BYTES]...
 * watch THRESHOLD            counts packets that are later than this, in nanoseconds
 * report                     answers with a {@link RouterReport}
 * </pre>
 */
final class RouterCommands {
    private RouterCommands() {
    }

    /** An invalid command changes nothing. */
    static String execute(PacketRouter router, String line, long now) {
        String[] words = line.split(" ");
        StringBuilder answer = new StringBuilder("ok");
        try {
            switch (words[0]) {
                case "clear" -> router.clear(Long.parseLong(words[1]), now);
                case "watch" -> router.errors().watch(Long.parseLong(words[1]), now);
                case "report" -> answer.append(' ').append(router.errors().take(now).encode());
                case "set" -> profiles(words).forEach((link, profile) -> router.set(link, profile, now));
                case "get" -> router.links().forEach((key, link) -> answer.append(' ').append(key).append(' ')
                        .append(link.profile().encode()).append(' ').append(link.deliveredBytes()));
                default -> throw new IllegalArgumentException("unknown command '" + words[0] + "'");
            }
            return answer.toString();
        } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
            return "error " + invalid.getMessage();
        }
    }

    private static Map<Long, LinkProfile> profiles(String[] words) {
        Map<Long, LinkProfile> profiles = new LinkedHashMap<>();
        for (int word = 1; word < words.length; word += 2) {
            profiles.put(Long.parseLong(words[word]), LinkProfile.decode(words[word + 1]));
        }
        return profiles;
    }
}

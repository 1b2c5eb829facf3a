package dev.longhaul.links.packet;

import dev.longhaul.links.LinkException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Controls a running router. A method that fails throws {@link LinkException}. */
public final class RouterClient {
    private final UnaryOperator<String> connection;

    /** What the router reports about one link. */
    public record Status(LinkProfile profile, long deliveredBytes) {}

    /** @param connection writes a line to the router's standard input, and returns the line that it answers */
    public RouterClient(UnaryOperator<String> connection) {
        this.connection = connection;
    }

    /** The key of the link between two IPv4 addresses in dotted form. */
    public static long link(String source, String destination) {
        long key = 0;
        for (String part : (source + "." + destination).split("\\.")) {
            key = key << 8 | Integer.parseInt(part);
        }
        return key;
    }

    /** Resets all connections, removes all links and ends the watch. New links draw random numbers from the seed. */
    public void clear(long seed) {
        request("clear " + seed);
    }

    /** Creates or changes these links at one instant. */
    public void set(Map<Long, LinkProfile> profiles) {
        StringBuilder command = new StringBuilder("set");
        profiles.forEach((link, profile) -> command.append(' ').append(link).append(' ').append(profile.encode()));
        request(command.toString());
    }

    /** Reads all links. */
    public Map<Long, Status> links() {
        String[] words = request("get");
        Map<Long, Status> links = new HashMap<>();
        for (int word = 1; word < words.length; word += 3) {
            links.put(Long.parseLong(words[word]),
                    new Status(LinkProfile.decode(words[word + 1]), Long.parseLong(words[word + 2])));
        }
        return links;
    }

    /** From now on, the router counts each packet that it handles more than this many nanoseconds late. */
    public void watch(long threshold) {
        request("watch " + threshold);
    }

    /** Reads the router's own errors since the last call. */
    public RouterReport report() {
        return RouterReport.decode(request("report")[1]);
    }

    private String[] request(String command) {
        String answer = connection.apply(command);
        if (!answer.startsWith("ok")) {
            throw new LinkException("the packet router refused a command: " + answer);
        }
        return answer.split(" ");
    }
}

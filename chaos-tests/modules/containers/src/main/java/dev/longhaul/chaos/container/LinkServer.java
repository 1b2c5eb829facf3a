package dev.longhaul.chaos.container;

import java.util.List;
import java.util.stream.Stream;

/** What can stand between the containers of a cluster. */
public enum LinkServer {
    /** The real Toxiproxy. */
    TOXIPROXY("toxiproxy"),
    /** Longhaul's own, which dials nobody while a link is cut: other products then fail over as on a network that loses packets. */
    LONGHAUL("longhaul"),
    /** Nothing: nodes reach each other directly. Clients still have Longhaul's own. */
    NONE("none"),
    /** Longhaul's packet router, which carries IP packets instead of TCP streams. */
    PACKETS("packets");

    private final String text;

    LinkServer(String text) {
        this.text = text;
    }

    /** How people spell it. */
    public String text() {
        return text;
    }

    /** The names of all. */
    public static List<String> names() {
        return Stream.of(values()).map(LinkServer::text).toList();
    }

    /** That of one of the {@link #names}. */
    public static LinkServer of(String name) {
        return values()[names().indexOf(name)];
    }
}

package dev.longhaul.results.page.animation;

import dev.longhaul.results.page.animation.MapLayout.Point;
import dev.longhaul.results.page.chart.Svg;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** The map at one moment. The page's script moves the same drawing on: it finds nodes, links and clients by their numbers. */
final class Drawing {
    private static final double NODE = 23;
    private static final int ARROWS = 8;
    private static final int LETTERS = 18;
    /** More nodes than this leave no room for all words where the map is small. */
    private static final int FEW = 4;
    /** Half of what the words below a node take, without their ends. */
    private static final double ROLE = 30;

    /** Where the title of a cluster stands in its part of the map. */
    private static final double MARGIN = 6;
    private static final double LINE = 24;

    final double height;
    /** Of all nodes, then of the clients. */
    final List<Point> points;
    private final List<Part> parts;
    private final List<SentMessage> messages;
    /** When links are as long as they are said to be. */
    private final long begin;

    Drawing(Film film, MapLayout layout) {
        this(List.of(Part.whole(film.scene(), layout)), film.messages(), film.span().from());
    }

    /** @param parts from top to bottom */
    Drawing(List<Part> parts, List<SentMessage> messages, long from) {
        this.parts = parts;
        this.messages = messages;
        begin = from;
        height = parts.stream().mapToDouble(part -> part.layout().height).sum();
        points = Stream.concat(parts.stream().flatMap(part -> part.layout().nodes.stream()),
                parts.stream().flatMap(part -> part.clients().stream().map(part.layout().clients::get))).toList();
    }

    /**
     * @param t moment that is drawn
     * @param until messages that set out by then are arrows; {@code t} for none
     */
    String frame(long t, long until, String alternative) {
        StringBuilder svg = new StringBuilder(3000);
        svg.append("<svg viewBox=\"0 0 ").append(MapLayout.WIDTH).append(' ').append(n(height))
                .append(parts.stream().anyMatch(part -> part.layout().nodes.size() > FEW) ? "\" class=\"many" : "")
                .append("\" role=\"img\" aria-label=\"").append(Svg.escape(alternative)).append("\">");
        parts.forEach(part -> links(svg, part, part.then(t)));
        svg.append("<g class=\"way\">");
        arrows(svg, t, until);
        svg.append("</g>");
        for (Part part : parts) {
            for (int node = 0; node < part.layout().nodes.size(); node++) {
                node(svg, part, node, part.then(t));
            }
        }
        int client = 0;
        for (Part part : parts) {
            for (int number : part.clients()) {
                client(svg, part, number, client++, t);
            }
        }
        titles(svg);
        return svg.append("</svg>").toString();
    }

    private void titles(StringBuilder svg) {
        double top = 0;
        for (Part part : parts) {
            if (!part.title().isEmpty()) {
                svg.append("<text class=\"name\" style=\"text-anchor:start\" x=\"").append(n(MARGIN)).append("\" y=\"")
                        .append(n(top + LINE)).append("\">").append(Svg.escape(part.title())).append("</text>");
            }
            top += part.layout().height;
        }
    }

    private void links(StringBuilder svg, Part part, long t) {
        Scene scene = part.scene();
        MapLayout layout = part.layout();
        int nodes = layout.nodes.size();
        StringBuilder words = new StringBuilder();
        List<Point> taken = new ArrayList<>();
        for (Point node : layout.nodes) {
            taken.addAll(List.of(new Point(node.x(), node.y() - NODE - 9), node,
                    new Point(node.x() - ROLE, node.y() + NODE + 17),
                    new Point(node.x() + ROLE, node.y() + NODE + 17)));
        }
        part.clients().stream().map(layout.clients::get)
                .forEach(client -> taken.addAll(List.of(client, new Point(client.x(), client.y() - 16))));
        for (int a = 0; a < nodes; a++) {
            for (int b = a + 1; b < nodes; b++) {
                Point from = layout.nodes.get(a);
                Point to = layout.nodes.get(b);
                boolean there = scene.ways.open(a, b, t, t);
                boolean back = scene.ways.open(b, a, t, t);
                svg.append("<g class=\"link").append(there && back ? "" : there || back ? " half" : " cut")
                        .append("\" data-a=\"").append(part.first() + a).append("\" data-b=\"")
                        .append(part.first() + b).append("\"><path d=\"M")
                        .append(n(from.x())).append(' ').append(n(from.y())).append('L').append(n(to.x())).append(' ')
                        .append(n(to.y())).append("\"/><path class=\"x\" d=\"M")
                        .append(n((from.x() + to.x()) / 2 - 9)).append(' ').append(n((from.y() + to.y()) / 2 - 9))
                        .append("l18 18m0-18l-18 18\"/></g>");
                String first = scene.world.nodes().get(a);
                String second = scene.world.nodes().get(b);
                if (!scene.world.links().isEmpty() && !first.equals(second) && scene.world.nodes().indexOf(first) == a
                        && scene.world.nodes().indexOf(second) == b) {
                    String time = TimeWords.text(scene.ways.delay(a, b, part.then(begin)));
                    place(from, to, taken).ifPresent(at -> {
                        text(words, at.x(), at.y(), "ms", time);
                        taken.add(at);
                    });
                }
            }
        }
        svg.append(words);
    }

    /** Where a link's time can be read: near its middle if that is free; nowhere on a map that is too full. */
    private static Optional<Point> place(Point from, Point to, List<Point> taken) {
        return DoubleStream.of(0.5, 0.4, 0.6, 0.3, 0.7)
                .mapToObj(share -> new Point(from.x() + share * (to.x() - from.x()),
                        from.y() + share * (to.y() - from.y()) + 22))
                .filter(at -> taken.stream()
                        .noneMatch(other -> Math.abs(other.x() - at.x()) < 62 && Math.abs(other.y() - at.y()) < 20))
                .findFirst();
    }

    private void arrows(StringBuilder svg, long t, long until) {
        List<SentMessage> leaving = messages.stream().filter(f -> f.leave() >= t && f.leave() < until).toList();
        for (SentMessage message : leaving.subList(0, Math.min(ARROWS * parts.size(), leaving.size()))) {
            Point from = points.get(message.from());
            Point to = points.get(message.to());
            double length = Math.max(1, Math.hypot(to.x() - from.x(), to.y() - from.y()));
            double x = (to.x() - from.x()) / length;
            double y = (to.y() - from.y()) / length;
            double end = message.arrives() ? length - NODE - 8 : length / 2 - 14;
            double tipX = from.x() + x * end + 7 * y;
            double tipY = from.y() + y * end - 7 * x;
            svg.append("<path class=\"arrow ").append(word(message.kind())).append("\" d=\"M")
                    .append(n(from.x() + x * (NODE + 4) + 7 * y)).append(' ')
                    .append(n(from.y() + y * (NODE + 4) - 7 * x)).append('L').append(n(tipX)).append(' ')
                    .append(n(tipY)).append('M').append(n(tipX - 11 * x - 6 * y)).append(' ')
                    .append(n(tipY - 11 * y + 6 * x)).append('L').append(n(tipX)).append(' ').append(n(tipY))
                    .append('L').append(n(tipX - 11 * x + 6 * y)).append(' ').append(n(tipY - 11 * y - 6 * x))
                    .append("\"/>");
        }
    }

    static String word(Enum<?> kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    /** A style's name for what a node is. */
    static String state(Standing node) {
        return !node.up() ? "down" : word(node.role()) + (node.paused() ? " paused" : "");
    }

    private static void node(StringBuilder svg, Part part, int node, long t) {
        Scene scene = part.scene();
        Point at = part.layout().nodes.get(node);
        Standing now = scene.nodes.at(node, t);
        svg.append("<g class=\"node ").append(state(now)).append("\" data-n=\"").append(part.first() + node)
                .append("\"><circle cx=\"").append(n(at.x())).append("\" cy=\"").append(n(at.y())).append("\" r=\"")
                .append(n(NODE)).append("\"/>");
        text(svg, at.x(), at.y() + 6, "sign", sign(now));
        text(svg, at.x(), at.y() - NODE - 9, "name", shortened(Names.capital(scene.names.node(node))));
        text(svg, at.x(), at.y() + NODE + 17, "role", role(scene, now));
        svg.append("</g>");
    }

    static String sign(Standing node) {
        return !node.up() ? "✕" : switch (node.role()) {
            case Leader -> "L";
            case Candidate -> "C";
            case PreCandidate -> "?";
            case Follower -> "";
        };
    }

    private static String role(Scene scene, Standing node) {
        if (!node.up()) {
            return "down";
        }
        if (scene.leaderless) {
            return node.leads() ? "leader" : "up";
        }
        String role = switch (node.role()) {
            case Leader -> "leader";
            case Candidate -> "candidate";
            case PreCandidate -> "pre-candidate";
            case Follower -> node.leader() >= 0 ? "follower" : "no known leader";
        };
        return role + (node.term() > 0 ? ", term " + node.term() : "") + (node.paused() ? ", paused" : "");
    }

    /** @param number its own among all clients of the map */
    private static void client(StringBuilder svg, Part part, int client, int number, long t) {
        Scene scene = part.scene();
        Point at = part.layout().clients.get(client);
        String region = scene.world.clients().get(client);
        String served = part.still().isPresent() ? "" : Served.at(scene, region, t).css;
        svg.append("<g class=\"client").append(served).append("\" data-c=\"").append(number).append("\"><rect x=\"")
                .append(n(at.x() - 9))
                .append("\" y=\"").append(n(at.y() - 9)).append("\" width=\"18\" height=\"18\" rx=\"4\"/>");
        text(svg, at.x(), at.y() - 16, "role", scene.world.nodes().contains(region)
                ? "clients"
                : shortened("clients, " + Names.place(region)));
        svg.append("</g>");
    }

    /** Names of users may be longer than a map is broad; the sentences have them in full. A node's number is at the end. */
    static String shortened(String name) {
        int length = name.codePointCount(0, name.length());
        return length <= LETTERS
                ? name
                : name.substring(0, name.offsetByCodePoints(0, LETTERS - 8)).strip() + "…"
                        + name.substring(name.offsetByCodePoints(0, length - 7));
    }

    private static void text(StringBuilder svg, double x, double y, String css, String text) {
        svg.append("<text class=\"").append(css).append("\" x=\"").append(n(x)).append("\" y=\"").append(n(y))
                .append("\">").append(Svg.escape(text)).append("</text>");
    }

    static String n(double value) {
        return Long.toString(Math.round(value));
    }

    /** The words of every state that a node has, for the script. */
    static String role(Scene scene, int node, long t) {
        return role(scene, scene.nodes.at(node, t));
    }
}

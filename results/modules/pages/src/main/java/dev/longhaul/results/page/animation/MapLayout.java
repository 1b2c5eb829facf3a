package dev.longhaul.results.page.animation;

import dev.longhaul.results.page.chart.WorldDrawing;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Where nodes and clients stand on the map: regions as far apart as their round trips say, the longest way from left to right. */
final class MapLayout {
    static final int WIDTH = 720;
    private static final double HEIGHT = 430;
    private static final int STEPS = 300;
    private static final double SIDE = 135;
    private static final double TOP = 75;
    private static final double NEAR = 44;
    private static final double CLIENT = 84;
    /** What a region needs for itself, with what is written there. */
    private static final double BROAD = 160;
    private static final double HIGH = 100;
    /** How much more room a region with several nodes needs. */
    private static final double CROWDED = 120;
    /** Three or more nodes surround their region's clients, and need this much more room on each side. */
    private static final double RING = 27;
    /** So many regions fit on the usual map; each other one makes it higher. */
    private static final int USUAL = 4;
    private static final double MORE = 45;

    /** A place on the map. */
    record Point(double x, double y) {}

    final List<String> regions;
    final List<Point> nodes = new ArrayList<>();
    /** In the order of the world's clients. */
    final List<Point> clients = new ArrayList<>();
    /** No more than its points need. */
    final double height;
    private final WorldRecord world;
    private final Ways ways;

    MapLayout(WorldRecord world, Ways ways, long t) {
        this.world = world;
        this.ways = ways;
        Set<String> all = new LinkedHashSet<>(world.nodes());
        all.addAll(world.clients());
        regions = List.copyOf(all);
        List<Point> centres = centres(t);
        double lowest = centres.stream().mapToDouble(Point::y).max().orElse(0);
        height = regions.size() == 1 ? HEIGHT : lowest + (crowded() ? 2 * TOP : TOP);
        int[] placed = new int[regions.size()];
        for (String region : world.nodes()) {
            int at = regions.indexOf(region);
            int there = (int) world.nodes().stream().filter(region::equals).count();
            nodes.add(beside(centres.get(at), placed[at]++, there));
        }
        for (String client : world.clients()) {
            Point at = centres.get(regions.indexOf(client));
            boolean alone = !world.nodes().contains(client);
            boolean ring = world.nodes().stream().filter(client::equals).count() > 2;
            clients.add(alone || ring ? at : free(at, centres));
        }
    }

    /** Beside its node: outside, unless another region is in the way. */
    private Point free(Point node, List<Point> centres) {
        double side = node.x < WIDTH / 2.0 ? -CLIENT : CLIENT;
        Point outside = new Point(node.x + side, node.y);
        Point inside = new Point(node.x - side, node.y);
        return crowd(outside, node, centres) <= crowd(inside, node, centres) ? outside : inside;
    }

    private long crowd(Point client, Point own, List<Point> centres) {
        return Stream.concat(centres.stream().filter(other -> !other.equals(own)), clients.stream())
                .filter(other -> Math.abs(other.x - client.x) < BROAD / 2 && Math.abs(other.y - client.y) < HIGH * 0.7)
                .count();
    }

    /** Stands so much lower on the map, where there is another cluster. */
    MapLayout lower(double by) {
        nodes.replaceAll(p -> new Point(p.x, p.y + by));
        clients.replaceAll(p -> new Point(p.x, p.y + by));
        return this;
    }

    /** Several nodes of a region stand round its middle, where its clients are if there is room. */
    private Point beside(Point centre, int index, int count) {
        if (count == 1) {
            return centre;
        }
        double radius = regions.size() == 1 ? 2.6 * NEAR : 1.3 * NEAR + (count > 2 ? RING : 0);
        double stretch = regions.size() == 1 ? 1.4 : 1.2;
        double angle = Math.PI * (2.0 * index / count - 0.5);
        return new Point(centre.x + stretch * radius * Math.cos(angle), centre.y + radius * Math.sin(angle));
    }

    /** Whether a region has several nodes, which need room. */
    private boolean crowded() {
        return world.nodes().stream().distinct().count() < world.nodes().size();
    }

    private List<Point> centres(long t) {
        if (regions.size() == 1) {
            return List.of(new Point(WIDTH / 2.0, HEIGHT / 2 + 10));
        }
        double[][] rtt = new double[regions.size()][regions.size()];
        for (int i = 0; i < rtt.length; i++) {
            for (int j = 0; j < rtt.length; j++) {
                rtt[i][j] = i == j ? 0 : roundTrip(regions.get(i), regions.get(j), t);
            }
        }
        double[][] at = regions.size() == 2 ? new double[][]{{0, 0}, {1, 0}} : level(WorldDrawing.spread(rtt), rtt);
        double[] low = {Double.MAX_VALUE, Double.MAX_VALUE};
        double[] high = {-Double.MAX_VALUE, -Double.MAX_VALUE};
        for (double[] point : at) {
            for (int axis = 0; axis < 2; axis++) {
                low[axis] = Math.min(low[axis], point[axis]);
                high[axis] = Math.max(high[axis], point[axis]);
            }
        }
        double scale = Math.min((WIDTH - 2 * SIDE) / Math.max(1e-6, high[0] - low[0]),
                (HEIGHT + MORE * Math.max(0, at.length - USUAL) - 2 * TOP) / Math.max(1e-6, high[1] - low[1]));
        double[][] placed = Arrays.stream(at).map(p -> new double[]{
                WIDTH / 2.0 + scale * (p[0] - (low[0] + high[0]) / 2), scale * (p[1] - low[1])})
                .toArray(double[][]::new);
        double room = crowded() ? CROWDED : 0;
        double ring = regions.stream().anyMatch(region -> Collections.frequency(world.nodes(), region) > 2) ? RING : 0;
        for (int step = 0; step < STEPS && push(placed, BROAD + room + 2 * ring, HIGH + room, SIDE + ring); step++) {
            continue;
        }
        double top = Arrays.stream(placed).mapToDouble(p -> p[1]).min().orElse(0);
        return Arrays.stream(placed).map(p -> new Point(p[0], (crowded() ? 2 * TOP : TOP) + p[1] - top)).toList();
    }

    /** Moves regions apart that cover each other; whether there were any. */
    private static boolean push(double[][] at, double width, double height, double side) {
        boolean moved = false;
        for (int i = 0; i < at.length; i++) {
            for (int j = 0; j < i; j++) {
                double broad = width - Math.abs(at[i][0] - at[j][0]);
                double high = height - Math.abs(at[i][1] - at[j][1]);
                if (broad < 1 || high < 1) {
                    continue;
                }
                int axis = broad / width < high / height ? 0 : 1;
                double by = (axis == 0 ? broad : high) / 2 * (at[i][axis] < at[j][axis] ? -1 : 1);
                at[i][axis] += by;
                at[j][axis] -= by;
                moved = true;
            }
        }
        for (double[] point : at) {
            point[0] = Math.max(side, Math.min(WIDTH - side, point[0]));
        }
        return moved;
    }

    /** Turned so that the two farthest from each other are level, the others above. */
    private static double[][] level(double[][] at, double[][] rtt) {
        int a = 0;
        int b = 1;
        for (int i = 0; i < at.length; i++) {
            for (int j = i + 1; j < at.length; j++) {
                if (rtt[i][j] > rtt[a][b]) {
                    a = i;
                    b = j;
                }
            }
        }
        double angle = -Math.atan2(at[b][1] - at[a][1], at[b][0] - at[a][0]);
        double[][] turned = new double[at.length][];
        double above = 0;
        for (int i = 0; i < at.length; i++) {
            double x = at[i][0] - at[a][0];
            double y = at[i][1] - at[a][1];
            turned[i] = new double[]{x * Math.cos(angle) - y * Math.sin(angle),
                    x * Math.sin(angle) + y * Math.cos(angle)};
            above += turned[i][1];
        }
        for (double[] point : turned) {
            point[1] = above > 0 ? -point[1] : point[1];
        }
        return turned;
    }

    /** Between two regions, ns; of nodes where both have some. */
    double roundTrip(String a, String b, long t) {
        int from = world.nodes().indexOf(a);
        int to = world.nodes().indexOf(b);
        if (from >= 0 && to >= 0) {
            return ways.roundTrip(from, to, t);
        }
        String client = from < 0 ? a : b;
        int node = from < 0 ? to : from;
        return node < 0 ? Double.NaN : ways.there(client, node) + ways.back(client, node);
    }
}

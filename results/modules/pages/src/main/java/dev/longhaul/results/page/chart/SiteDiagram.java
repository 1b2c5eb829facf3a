package dev.longhaul.results.page.chart;

import dev.longhaul.results.figure.statistics.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleBiFunction;

/** Draws sites as boxes on a ring, with their nodes by role and the RTT of each link. */
public final class SiteDiagram {
    private static final String TITLE = "Sites, nodes and RTTs";
    private static final double BOX_WIDTH = 150;
    private static final double LINE = 14;
    private static final double PADDING = 8;
    private static final int NAME_LENGTH = 18;
    /** With more sites, the labels of the links would cover each other. The table still has every RTT. */
    private static final int MOST_LABELED = 6;

    /**
     * A site and what it holds.
     *
     * @param critical whether its loss stops all writes
     */
    public record Site(String name, int voters, int witnesses, int nonVoters, boolean clients, boolean critical) {
        private List<String> contents() {
            List<String> lines = new ArrayList<>();
            nodes(lines, voters, "voter", "voters");
            nodes(lines, witnesses, "witness", "witnesses");
            nodes(lines, nonVoters, "non-voter", "non-voters");
            if (clients) {
                lines.add(lines.isEmpty() ? "clients only" : "clients");
            }
            return lines;
        }

        private static void nodes(List<String> lines, int count, String one, String many) {
            if (count > 0) {
                lines.add(count + " " + (count == 1 ? one : many));
            }
        }

        /** A long name takes two lines. A longer one loses its middle, because names often differ at the end. */
        private List<String> nameLines() {
            int length = name.codePointCount(0, name.length());
            if (length <= NAME_LENGTH) {
                return List.of(name);
            }
            String start = name.substring(0, name.offsetByCodePoints(0, NAME_LENGTH));
            int gap = Math.max(start.lastIndexOf(' '), Math.max(start.lastIndexOf(':'), start.lastIndexOf('-')));
            String first = gap > 0 ? start.substring(0, gap + 1) : start;
            String rest = name.substring(first.length());
            return List.of(first, rest.codePointCount(0, rest.length()) <= NAME_LENGTH
                    ? rest
                    : "…" + rest.substring(rest.offsetByCodePoints(rest.length(), 1 - NAME_LENGTH)));
        }

        private double height() {
            return 2 * PADDING + LINE * (nameLines().size() + contents().size() + (critical ? 1 : 0));
        }
    }

    private final List<Site> sites;
    private final ChartFrame frame;

    private SiteDiagram(List<Site> sites) {
        this.sites = sites;
        int count = sites.size();
        double box = sites.stream().mapToDouble(Site::height).max().orElseThrow() + 4;
        double height = count <= 2 ? box : count == 3 ? 2 * box + 70 : (count + 1) / 2 * (box + 45);
        frame = new ChartFrame(count <= 4 ? ChartFrame.NARROW : count <= MOST_LABELED ? 720 : ChartFrame.WIDE, height,
                BOX_WIDTH / 2 + 2, BOX_WIDTH / 2 + 2, box / 2, box / 2);
    }

    /** @param rtt between two sites by name, in ns; NaN if no link joins them */
    public static Picture of(String id, List<Site> sites, ToDoubleBiFunction<String, String> rtt) {
        SiteDiagram diagram = new SiteDiagram(sites);
        double[][] at = diagram.places();
        Table table = new Table("Site", "Other site", "RTT");
        for (int one = 0; one < sites.size(); one++) {
            for (int other = one + 1; other < sites.size(); other++) {
                double time = rtt.applyAsDouble(sites.get(one).name(), sites.get(other).name());
                if (!Double.isNaN(time)) {
                    diagram.link(at[one], at[other], time, 2 * (other - one) == sites.size() && sites.size() > 2);
                    table.row(sites.get(one).name(), sites.get(other).name(),
                            Table.Cell.of(Numbers.duration(time), time));
                }
            }
        }
        for (int i = 0; i < sites.size(); i++) {
            diagram.box(sites.get(i), at[i][0], at[i][1]);
        }
        String description = String.join("; ", sites.stream()
                .map(site -> site.name() + ": " + String.join(", ", site.contents())).toList()) + ".";
        return new Picture(id, TITLE, description, diagram.frame.close(id, TITLE, description), sites.size() > 4,
                table);
    }

    /** Spreads the sites over a ring that fills the frame, clockwise from the upper left. */
    private double[][] places() {
        int count = sites.size();
        double[][] ring = new double[count][];
        for (int i = 0; i < count; i++) {
            double angle = Math.PI * (0.5 + (1 - 2.0 * i) / count);
            ring[i] = new double[]{Math.cos(angle), Math.sin(angle)};
        }
        double[][] at = WorldDrawing.fit(ring);
        for (double[] point : at) {
            point[0] = frame.x(point[0]);
            point[1] = frame.y(point[1]);
        }
        return at;
    }

    /** @param diameter links through the center cross there, so their labels move aside */
    private void link(double[] from, double[] to, double rtt, boolean diameter) {
        frame.back.line(from[0], from[1], to[0], to[1], sites.size() <= MOST_LABELED ? "a" : "g");
        if (sites.size() <= MOST_LABELED) {
            double share = diameter ? 0.38 : 0.5;
            double x = from[0] + share * (to[0] - from[0]);
            double y = from[1] + share * (to[1] - from[1]);
            String label = Numbers.duration(rtt);
            double width = ChartFrame.textWidth(label) + PADDING;
            frame.front.rect(x - width / 2, y - LINE / 2, width, LINE, "var(--bg)").text(x, y + 4, "middle", "b",
                    label);
        }
    }

    private void box(Site site, double x, double y) {
        Svg svg = frame.front;
        double top = y - site.height() / 2;
        svg.open("g").textual("title", site.name());
        svg.add("rect", "x", x - BOX_WIDTH / 2, "y", top, "width", BOX_WIDTH, "height", site.height(), "rx", 8, "style",
                "fill:var(--box);stroke:var(--" + (site.critical() ? "bad);stroke-width:2" : "muted)"));
        double line = top + PADDING - 3;
        for (String part : site.nameLines()) {
            line += LINE;
            svg.text(x, line, "middle", "b", part);
        }
        for (String part : site.contents()) {
            line += LINE;
            svg.text(x, line, "middle", "m", part);
        }
        if (site.critical()) {
            svg.textual("text", "✕ Loss stops writes", "x", x, "y", line + LINE, "text-anchor", "middle", "class", "s",
                    "style", "fill:var(--bad)");
        }
        svg.close("g");
    }
}

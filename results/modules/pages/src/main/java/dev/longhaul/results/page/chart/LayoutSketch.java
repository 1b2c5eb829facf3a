package dev.longhaul.results.page.chart;

import dev.longhaul.results.figure.statistics.Numbers;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A thumbnail of a cluster: a box for each site with what runs there, and the RTTs between the sites. */
public record LayoutSketch(List<Site> sites, List<Link> links) {
    private static final int PER_ROW = 3;
    private static final int BOX = 98;
    private static final int GAP = 4;
    private static final int WIDTH = PER_ROW * (BOX + GAP);
    private static final int LINE = 13;
    private static final int LINE_LENGTH = 15;
    private static final int MOST_LINES = 4;
    private static final int TOP = 2 * LINE + 2;

    /** @param contents such as "3 nodes" and "postgres"; empty if the site has only clients */
    public record Site(String name, List<String> contents) {
        private List<String> lines() {
            List<String> lines = new ArrayList<>();
            for (String item : contents) {
                int last = lines.size() - 1;
                if (last >= 0 && (lines.get(last) + ", " + item).length() <= LINE_LENGTH) {
                    lines.set(last, lines.get(last) + ", " + item);
                } else if (lines.size() == MOST_LINES) {
                    lines.set(last, "and more");
                    break;
                } else {
                    lines.add(item);
                }
            }
            return lines.isEmpty() ? List.of("clients only") : lines;
        }

        private String text() {
            return name + ": " + String.join(", ", contents.isEmpty() ? lines() : contents);
        }
    }

    /** The RTT in nanoseconds between two sites, given by their rising indexes. */
    public record Link(int from, int to, double rtt) {}

    /** Draws the sketch. Its description has every name and RTT that does not fit. */
    public String svg(String id) {
        int height = LINE * (1 + sites.stream().mapToInt(site -> site.lines().size()).max().orElse(0)) + 2 * GAP;
        int rows = (sites.size() + PER_ROW - 1) / PER_ROW;
        ChartFrame frame = new ChartFrame(WIDTH, TOP + rows * (height + GAP), 0, 0, 0, 0);
        if (rows == 1) {
            links.forEach(link -> bracket(frame, link));
        } else if (!links.isEmpty()) {
            DoubleSummaryStatistics rtts = links.stream().mapToDouble(Link::rtt).summaryStatistics();
            frame.front.text(WIDTH / 2.0, TOP - 2 * GAP, "middle", "s",
                    "RTT " + Numbers.duration(rtts.getMin()) + " to " + Numbers.duration(rtts.getMax()));
        }
        for (int i = 0; i < sites.size(); i++) {
            box(frame.front, sites.get(i), center(i), TOP + i / PER_ROW * (height + GAP), height);
        }
        return frame.close(id, "Sites, nodes and RTTs", Stream.concat(sites.stream().map(Site::text),
                links.stream().map(link -> sites.get(link.from).name + " to " + sites.get(link.to).name + ": "
                        + Numbers.duration(link.rtt)))
                .collect(Collectors.joining("; ")));
    }

    private double center(int site) {
        return WIDTH / 2.0 + (site % PER_ROW - (Math.min(PER_ROW, sites.size()) - 1) / 2.0) * (BOX + GAP);
    }

    private void bracket(ChartFrame frame, Link link) {
        boolean neighbors = link.to - link.from == 1;
        double inset = neighbors ? 2 * GAP : -2 * GAP;
        double left = center(link.from) + inset;
        double right = center(link.to) - inset;
        double y = neighbors ? TOP - 2 * GAP : LINE / 2.0;
        String label = Numbers.duration(link.rtt);
        double reach = (right - left - ChartFrame.textWidth(label)) / 2 - GAP;
        frame.back.line(left, TOP, left, y, "a").line(left, y, left + reach, y, "a")
                .line(right - reach, y, right, y, "a").line(right, y, right, TOP, "a")
                .text((left + right) / 2, y + GAP, "middle", "s", label);
    }

    private static void box(Svg svg, Site site, double x, int top, int height) {
        svg.open("g").textual("title", site.text()).add("rect", "x", x - BOX / 2.0, "y", top, "width", BOX, "height",
                height, "rx", GAP, "style", site.contents.isEmpty()
                        ? "fill:none;stroke:var(--muted);stroke-dasharray:3 3"
                        : "fill:var(--h1);stroke:var(--h4)");
        svg.text(x, top + LINE, "middle", "s m", shortened(site.name));
        List<String> lines = site.lines();
        for (int line = 0; line < lines.size(); line++) {
            svg.text(x, top + LINE * (line + 2) + 1, "middle", "s", shortened(lines.get(line)));
        }
        svg.close("g");
    }

    /** Drops the middle, because names often differ only at the end. */
    private static String shortened(String name) {
        return name.codePointCount(0, name.length()) <= LINE_LENGTH
                ? name
                : name.substring(0, name.offsetByCodePoints(0, LINE_LENGTH / 2 - 1)) + "…"
                        + name.substring(name.offsetByCodePoints(name.length(), -LINE_LENGTH / 2));
    }
}

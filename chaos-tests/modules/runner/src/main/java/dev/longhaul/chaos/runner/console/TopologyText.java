package dev.longhaul.chaos.runner.console;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.text.PacketText;
import dev.longhaul.results.record.ServiceInstance;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shows a topology as Longhaul read it, so that a wrong unit, column or site is visible before anything runs. */
public final class TopologyText {
    private static final String INDENT = "  ";
    private static final int WIDTH = TerminalText.WIDTH - INDENT.length();
    private static final int GAP = 2;
    /** The short form shows this many sites, and this many characters of a source. */
    private static final int SHORT_SITES = 8;
    private static final int SHORT_SOURCE = 450;
    private static final int SHORT_INPUTS = 16;
    /** Longer names wrap, so that they leave room for the RTTs. */
    private static final int MOST_LEFT = 76;
    private static final Map<String, String> LABELS = Map.of("matrix", "RTT table", "profile", "topology file",
            "local", "RTT within a site", "episodes", "latency spikes");

    private final World world;
    private final List<String> sites;
    private final List<String> lines = new ArrayList<>();

    /** @param used further sites to show, which have neither a node nor a client in the topology itself */
    private TopologyText(World world, List<String> used) {
        this.world = world;
        Stream<String> placed = world.processes().kinds().keySet().stream()
                .flatMap(kind -> world.processes().sites(kind).stream());
        this.sites = Stream.of(world.sites().stream(), placed, used.stream()).flatMap(some -> some).distinct().toList();
    }

    /** The sites, their RTTs and the sources of the figures. The text stays short however many sites there are. */
    public static List<String> lines(World world) {
        return new TopologyText(world, List.of()).text(SHORT_SITES, SHORT_SOURCE);
    }

    /** The same with every site and the whole text of every source. */
    public static List<String> allLines(World world) {
        return new TopologyText(world, List.of()).text(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** Prints the topologies of a run that the user defined. An existing cluster has no configured RTTs. */
    public static void print(RunConfig run, PrintStream out) {
        run.worlds().stream().filter(world -> run.installation().isEmpty() && !world.builtIn()).forEach(world -> {
            List<String> used = run.systems().stream()
                    .flatMap(system -> system.instances(system.place(world)).stream()).map(ServiceInstance::region)
                    .toList();
            new TopologyText(world, used).text(SHORT_SITES, SHORT_SOURCE).forEach(out::println);
            out.println();
        });
    }

    private List<String> text(int mostSites, int mostSource) {
        lines.addAll(TerminalText.wrap("Topology " + world.name() + ": " + shortened(world.title(), mostSource),
                TerminalText.WIDTH));
        List<String> shown = sites.subList(0, Math.min(mostSites, sites.size()));
        matrix(shown);
        if (shown.size() < sites.size()) {
            remainder(sites.size() - shown.size());
        }
        PacketText.of(WorldRecords.of(world)).forEach(text -> paragraph(shortened(text, mostSource)));
        sources(mostSource);
        exposure(mostSites == SHORT_SITES ? SHORT_INPUTS : Integer.MAX_VALUE, mostSource);
        return List.copyOf(lines);
    }

    /** Columns carry the sites' names if those fit, and otherwise their numbers, in as many blocks as they need. */
    private void matrix(List<String> shown) {
        List<String> cells = shown.stream().flatMap(from -> shown.stream().map(to -> cell(from, to))).toList();
        String all = String.join("", cells);
        paragraph("RTT in ms" + (all.contains("loss") ? "; packet loss per round trip, as ping reports it" : "")
                + (all.contains("one way") ? "; 'one way' is from the row's site to the column's" : ""));
        int left = Math.min(MOST_LEFT, widest(shown.stream().map(this::numbered)) + GAP
                + widest(Stream.concat(Stream.of("Nodes and clients"), shown.stream().map(this::residents))));
        boolean named = left + shown.stream().mapToInt(to -> GAP
                + Math.max(to.length(), widest(shown.stream().map(from -> cell(from, to))))).sum() <= WIDTH;
        int column = GAP + Math.max(widest(cells.stream()), Integer.toString(shown.size()).length());
        int perBlock = named ? shown.size() : Math.max(1, (WIDTH - left) / column);
        for (int first = 0; first < shown.size(); first += perBlock) {
            List<String> columns = shown.subList(first, Math.min(shown.size(), first + perBlock));
            List<List<String>> rows = new ArrayList<>();
            rows.add(row("Site", "Nodes and clients", columns.stream().map(to -> named ? to : number(to))));
            shown.forEach(from -> rows.add(row(named ? from : numbered(from), residents(from),
                    columns.stream().map(to -> cell(from, to)))));
            table(rows);
        }
    }

    private String number(String site) {
        return Integer.toString(sites.indexOf(site) + 1);
    }

    private String numbered(String site) {
        return number(site) + " " + site;
    }

    /** For example "2 voters, 1 witness, 1 client". */
    private String residents(String site) {
        List<NodeRole> roles = IntStream.range(0, world.nodes().size())
                .filter(node -> world.nodes().get(node).equals(site)).mapToObj(world.roles()::get).toList();
        List<String> parts = new ArrayList<>();
        count(parts, Collections.frequency(roles, NodeRole.VOTER), "voter", "voters");
        count(parts, Collections.frequency(roles, NodeRole.NON_VOTER), "non-voter", "non-voters");
        count(parts, Collections.frequency(roles, NodeRole.WITNESS), "witness", "witnesses");
        count(parts, Collections.frequency(world.clients(), site), "client", "clients");
        return String.join(", ", parts);
    }

    private static void count(List<String> parts, int count, String one, String many) {
        if (count > 0) {
            parts.add(count + " " + (count == 1 ? one : many));
        }
    }

    private Long delay(RegionPair pair) {
        return world.oneWay().getOrDefault(pair, world.spare().get(pair));
    }

    /** A pair that no link joins, such as two sites with only clients, has a dash. */
    private String cell(String from, String to) {
        RegionPair pair = new RegionPair(from, to);
        Long there = delay(pair);
        if (there == null) {
            return "-";
        }
        String text = millis(roundTrip(pair)) + (2 * there == roundTrip(pair) ? "" : oneWay(millis(there)));
        return world.roundTripLoss(pair) == 0
                ? text
                : text + ", loss " + percent(world.roundTripLoss(pair))
                        + (loss(pair) == loss(back(pair)) ? "" : oneWay(percent(loss(pair))));
    }

    private static String oneWay(String figure) {
        return " (one way " + figure + ")";
    }

    private static RegionPair back(RegionPair pair) {
        return new RegionPair(pair.to(), pair.from());
    }

    private double loss(RegionPair pair) {
        return world.loss().getOrDefault(pair, 0.0);
    }

    private long roundTrip(RegionPair pair) {
        return delay(pair) + delay(back(pair));
    }

    /** The extremes are where a wrong figure shows among the sites that the table leaves out. */
    private void remainder(int omitted) {
        List<RegionPair> pairs = world.oneWay().keySet().stream().filter(pair -> !pair.from().equals(pair.to()))
                .sorted(Comparator.comparingLong(this::roundTrip)).toList();
        double loss = pairs.stream().mapToDouble(world::roundTripLoss).max().orElse(0);
        paragraph("Not shown: " + TrialWords.count(omitted, "more site") + ". The RTTs between all sites range from "
                + between(pairs.get(0)) + " to " + between(pairs.get(pairs.size() - 1)) + "."
                + (loss > 0 ? " The highest packet loss is " + percent(loss) + "." : "")
                + " 'longhaul topologies' with the same file or --sites shows every pair.");
    }

    private String between(RegionPair pair) {
        return millis(roundTrip(pair)) + " ms (" + pair.from() + ", " + pair.to() + ")";
    }

    /** Parameters with the same source share a row. */
    private void sources(int mostSource) {
        Map<String, String> labels = new LinkedHashMap<>();
        world.sources().forEach((key, source) -> labels.merge(source, label(key), (a, b) -> a + ", " + b));
        List<List<String>> rows = new ArrayList<>(List.of(List.of("Parameter", "Source")));
        labels.forEach((source, label) -> rows.add(List.of(label, shortened(readable(source), mostSource))));
        lines.add("");
        table(rows);
    }

    private void exposure(int mostInputs, int mostSource) {
        List<String> inputs = ExposureText.of(world.exposure());
        if (!inputs.isEmpty()) {
            lines.add("");
            paragraph("Exposure");
            inputs.stream().limit(mostInputs).forEach(input -> paragraph(INDENT + shortened(input, mostSource)));
        }
        if (inputs.size() > mostInputs) {
            paragraph("Not shown: " + TrialWords.count(inputs.size() - mostInputs, "more input")
                    + ". 'longhaul topologies' with the same file shows all.");
        }
    }

    /** The stored texts cannot change, because sweep directories are named after them. */
    private static String readable(String source) {
        return source.replace("off: not in the profile", "off: not in the topology file").replaceFirst(": $", "");
    }

    private String label(String key) {
        String label = LABELS.getOrDefault(key, key);
        if (key.equals("jitter") && world.jitterShare() > 0) {
            return label + " (up to " + percent(world.jitterShare()) + ")";
        }
        return key.equals("episodes") && world.episodes().perHour() > 0
                ? label + " (" + digits(world.episodes().perHour()) + " per hour)"
                : label;
    }

    private void paragraph(String text) {
        lines.addAll(TerminalText.wrap(INDENT + text, TerminalText.WIDTH));
    }

    private void table(List<List<String>> rows) {
        TerminalText.table(rows, WIDTH).lines().forEach(line -> lines.add(INDENT + line));
    }

    private static List<String> row(String site, String residents, Stream<String> cells) {
        return Stream.concat(Stream.of(site, residents), cells).toList();
    }

    private static int widest(Stream<String> texts) {
        return texts.mapToInt(String::length).max().orElse(0);
    }

    private static String shortened(String text, int most) {
        return text.length() <= most ? text : text.substring(0, most) + " ...";
    }

    /** Keeps three digits below 10 ms, so that seconds that were taken for milliseconds do not print as zero. */
    private static String millis(long nanos) {
        String digits = digits(nanos / 1e6);
        return nanos < 10_000_000 && digits.contains(".") ? digits : String.format(Locale.ROOT, "%.1f", nanos / 1e6);
    }

    private static String percent(double share) {
        return digits(100 * share) + "%";
    }

    private static String digits(double number) {
        return BigDecimal.valueOf(number).round(new MathContext(3)).stripTrailingZeros().toPlainString();
    }
}

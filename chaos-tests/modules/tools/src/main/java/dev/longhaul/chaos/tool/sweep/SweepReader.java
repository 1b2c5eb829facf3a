package dev.longhaul.chaos.tool.sweep;

import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.TimeoutText;
import dev.longhaul.chaos.runner.simulation.Extent;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.Doubts;
import dev.longhaul.text.NumberText;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Reads a sweep file. {@code docs/guides/simulate.md} describes the format. */
final class SweepReader {
    private static final List<String> KEYS = List.of("title", "seed", "worlds", "timeouts", "heartbeat", "protection",
            "faults", "clients", "failovers", "quiet", "writes", "election-timer");
    private static final long SECOND = 1_000_000_000L;
    private static final long DAY = 86_400 * SECOND;
    private static final int LEAST_NODES = 3;
    private static final int MOST_CELLS = 10_000;
    private static final int MOST_TRIALS = 20_000;

    private final Path path;
    private final String file;
    private final String text;
    private final Fields fields;

    SweepReader(Path path, String text) {
        this.path = path;
        this.file = path.toString();
        this.text = text;
        fields = Fields.of(file, "", Yaml.parse(file, text), KEYS);
    }

    SweepPlan plan() {
        return plan(new WorldReader(path, fields).worlds());
    }

    /** @param worlds those that the file names, where their own files are not at hand */
    SweepPlan plan(List<World> worlds) {
        String title = fields.text("title");
        long seed = fields.has("seed") ? fields.whole("seed", Long.MIN_VALUE, Long.MAX_VALUE) : 1;
        List<Timeouts> timeouts = timeouts();
        List<String> protections = protections();
        Extent extent = extent(worlds);
        boolean faults = !extent.kinds().isEmpty() || !extent.disturbances().isEmpty();
        worlds.stream().filter(world -> world.votingNodes().size() < LEAST_NODES && faults).findFirst()
                .ifPresent(small -> {
                    throw fields.error("worlds", "'" + small.name() + "' has " + small.votingNodes().size()
                            + (small.hasRoles() ? " voting" : "")
                            + " nodes, too few to keep a quorum after a leader failure. Failover trials need at "
                            + "least " + LEAST_NODES + " nodes.");
                });
        List<Cell> cells = new ArrayList<>();
        for (World world : worlds) {
            for (String protection : protections) {
                timeouts.forEach(setting -> cells.add(new Cell(world.name(), setting, protection)));
            }
        }
        if (cells.size() > MOST_CELLS) {
            throw fields.error("worlds", "the sweep has " + cells.size() + " configurations, and the limit is "
                    + MOST_CELLS + ". Split the sweep or remove some entries.");
        }
        return new SweepPlan(title, file, SweepPlan.digest(text + "\n" + worlds), seed, worlds, cells, extent);
    }

    private List<Timeouts> timeouts() {
        List<Timeouts> settings = new ArrayList<>();
        boolean named = true;
        for (Yaml item : Lists.items(fields, "timeouts")) {
            String word = fields.text("timeouts", item);
            NumberText.thousands(word)
                    .ifPresent(remark -> Doubts.raise(fields.error("timeouts", item.place(), remark)));
            Timeouts setting;
            try {
                setting = TimeoutText.parse(word);
            } catch (IllegalArgumentException wrong) {
                throw fields.error("timeouts", item.place(), "'" + word + "': " + wrong.getMessage());
            }
            if (setting.adaptive() && timer() != ElectionTimer.RESET) {
                throw fields.error("timeouts", item.place(), "'" + word + "' requires 'election-timer: "
                        + ElectionTimer.RESET.text() + "'. Remove this entry or change the timer.");
            }
            if (word.contains("/") || setting.adaptive() || !fields.has("heartbeat")) {
                Lists.add(fields, "timeouts", item, settings, setting);
            } else {
                named = false;
                for (Yaml heartbeat : Lists.items(fields, "heartbeat")) {
                    Lists.add(fields, "heartbeat", heartbeat, settings, with(setting, heartbeat));
                }
            }
        }
        if (named && fields.has("heartbeat")) {
            throw fields.error("heartbeat", "this key has no effect, because every entry in 'timeouts' sets its own "
                    + "heartbeat. Remove one of the two settings.");
        }
        return settings;
    }

    /** A heartbeat is a time, or a share of T_min such as 0.5. */
    private Timeouts with(Timeouts setting, Yaml item) {
        String word = fields.text("heartbeat", item);
        boolean share = word.matches("0?\\.\\d{1,9}");
        long heartbeat = share
                ? Math.round(setting.min() * Double.parseDouble(word))
                : fields.duration("heartbeat", item, "ms", 1, DAY);
        try {
            return new Timeouts(setting.min(), setting.max(), heartbeat);
        } catch (IllegalArgumentException impossible) {
            throw fields.error("heartbeat", item.place(), word + " is invalid for the election timeouts "
                    + setting.label() + ". Use a heartbeat above 0 and below " + setting.min() / 1e6 + " ms.");
        }
    }

    private List<String> protections() {
        if (!fields.has("protection")) {
            return List.of("all");
        }
        List<String> protections = new ArrayList<>();
        for (Yaml item : Lists.items(fields, "protection")) {
            List<String> names = new ArrayList<>();
            List<Yaml> words = item instanceof Yaml.Sequence several ? several.items() : List.of(item);
            words.forEach(word -> names.add(fields.text("protection", word)));
            try {
                Lists.add(fields, "protection", item, protections,
                        Settings.IN_FILES.protection().apply(names.isEmpty() ? "[]" : String.join(",", names)));
            } catch (IllegalArgumentException wrong) {
                throw fields.error("protection", words.size() == 1 ? words.get(0).place() : item.place(),
                        wrong.getMessage());
            }
        }
        return protections;
    }

    private Extent extent(List<World> worlds) {
        if (!fields.has("failovers") && !fields.has("quiet") && !fields.has("writes")) {
            throw fields.error("title", "the sweep measures nothing. Add 'failovers', 'quiet' or 'writes'.");
        }
        Clients clients = fields.has("clients")
                ? Clients.valueOf(fields.word("clients", fields.value("clients"),
                        List.of("none", "resting", "working")).toUpperCase(Locale.ROOT))
                : Clients.NONE;
        SweptFaults faults = SweptFaults.read(file, fields, worlds, clients);
        int least = 1;
        int most = 1;
        double precision = 0;
        double quantile = 0.5;
        if (fields.has("failovers")) {
            Fields failovers = fields.fields("failovers", "least", "most", "precision", "of");
            most = (int) failovers.whole("most", 1, MOST_TRIALS);
            least = failovers.has("least") ? (int) failovers.whole("least", 1, most) : Math.min(100, most);
            precision = failovers.has("precision") ? failovers.share("precision", 0.001, 1) : 0;
            boolean tail = failovers.has("of")
                    && failovers.word("of", failovers.value("of"), List.of("median", "p99")).equals("p99");
            if (tail && most < Sample.MIN_FOR_P99) {
                throw failovers.error("of",
                        "a p99 needs at least " + Sample.MIN_FOR_P99 + " trials, but 'most' is " + most
                                + ". Raise 'most' or use 'of: median'.");
            }
            quantile = tail ? 0.99 : 0.5;
        }
        long quiet = 0;
        int elections = 400;
        if (fields.has("quiet")) {
            Fields watched = fields.fields("quiet", "most", "elections");
            quiet = watched.duration("most", 60 * SECOND, 3660 * DAY);
            elections = watched.has("elections") ? (int) watched.whole("elections", 1, 1_000_000) : elections;
        }
        int writes = fields.has("writes")
                ? (int) fields.fields("writes", "windows").whole("windows", 1, 1000)
                : 0;
        return new Extent(faults.kinds(), faults.disturbances(), least, most, precision, quantile, clients, quiet,
                elections, writes, timer());
    }

    private ElectionTimer timer() {
        return fields.has("election-timer")
                ? ElectionTimer.named(fields.word("election-timer", ElectionTimer.texts()))
                : ElectionTimer.RESET;
    }
}

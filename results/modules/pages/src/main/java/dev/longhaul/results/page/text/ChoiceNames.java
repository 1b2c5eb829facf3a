package dev.longhaul.results.page.text;

import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.Timeouts;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The names of the products and deployments of a run. */
public final class ChoiceNames {
    /** The shipped deployments in plain words, by their names in files. Their titles are too long for a table. */
    private static final Map<String, String> DEPLOYMENTS = Map.ofEntries(Map.entry("stretched", "OpenBao on Raft"),
            Map.entry("stretched-tuned", "OpenBao on Raft, short timeouts"),
            Map.entry("witness", "OpenBao on Raft, tie-breaker"),
            Map.entry("one-database", "OpenBao on one PostgreSQL server"),
            Map.entry("patroni-database", "OpenBao on asynchronous PostgreSQL"),
            Map.entry("synchronous-database", "OpenBao on synchronous PostgreSQL"),
            Map.entry("strict-database", "OpenBao on strictly synchronous PostgreSQL"),
            Map.entry("two-region-database", "OpenBao on PostgreSQL in two regions"),
            Map.entry("far-copy", "OpenBao with a remote replica"),
            Map.entry("snapshots", "OpenBao with remote snapshots"),
            Map.entry("replica", "OpenBao with a database replica"));

    private final RunHeader run;

    public ChoiceNames(RunHeader run) {
        this.run = run;
    }

    /** Returns "OpenBao" for default settings, and "etcd at 5000-10000 ms" for other timeouts. */
    public String of(Cell cell) {
        boolean defaults = run.existingCluster(cell) || run.leaderless(cell) || setsTimeouts(cell)
                || !cell.own()
                        && run.system(cell).map(SystemRecord::shipped).filter(cell.timeouts()::equals).isPresent();
        return system(cell) + (defaults ? "" : timeouts(cell));
    }

    /** Returns the name with its topology if the run has several. Timeouts of the built-in node always have one. */
    public String label(Cell cell) {
        return Cell.OWN.equals(EarlierVariant.base(cell.system())) && onlyBuiltIn()
                ? cell.world() + " " + cell.timeouts().label() + EarlierVariant.note(cell.system())
                        + Words.protection(cell)
                : of(cell) + Words.protection(cell) + place(cell);
    }

    private boolean onlyBuiltIn() {
        return run.cells().stream().allMatch(planned -> planned.cell().own());
    }

    /** Returns " in us-eu-ap", or nothing if the run has only one topology. */
    public String place(Cell cell) {
        boolean several = run.topologies().size() > 1 && !run.onAnotherNetwork(cell);
        return several ? " in " + topology(cell) : "";
    }

    /** Returns "sites", or "sites with etcd" for the layout of a deployment that places its own nodes. */
    public String layout(String world) {
        return run.cells().stream().map(RunHeader.PlannedCell::cell)
                .filter(cell -> cell.world().equals(world) && world.contains("/")).findFirst()
                .map(cell -> topology(cell) + " with " + system(cell)).orElse(world);
    }

    /** Returns the topology's name, without that of a deployment that places its own nodes. */
    public static String topology(Cell cell) {
        return cell.world().replaceFirst("/.*", "");
    }

    /** Returns a product's timeouts as the user typed them, or else in the product's own settings. */
    private String timeouts(Cell cell) {
        Timeouts used = cell.timeouts();
        String label = used.label();
        boolean ofBuiltInNode = cell.yardstick() && !cell.timersOnly();
        if (ofBuiltInNode || typed(Pattern.quote(label))) {
            return (used.terms().isEmpty() ? " at " : " with ") + used.text();
        }
        String range = label.replaceFirst("/.*", "");
        Optional<SystemRecord> system = run.system(cell);
        if (used.terms().isEmpty() && typed(Pattern.quote(range) + "(?!/)")) {
            return " at " + range + " ms";
        }
        if (system.map(SystemRecord::shipped).filter(used::equals).isPresent()) {
            return " at their defaults";
        }
        return system.map(one -> one.settings().get(label)).map(syntax -> " with " + syntax)
                .orElse((used.terms().isEmpty() ? " at " : " with ") + used.text());
    }

    /** Returns whether a command of the run has this word. */
    private boolean typed(String regex) {
        Pattern word = Pattern.compile("[=,' ]" + regex + "(?![\\w-])");
        return Origin.all(run).stream().anyMatch(origin -> word.matcher(origin.run().command()).find());
    }

    /** A deployment's name already stands for its timeouts, unless the user chose others. */
    private boolean setsTimeouts(Cell cell) {
        Map<String, String> settings = run.of(cell).settings();
        return !cell.yardstick() && settings.containsKey("options") && !settings.containsKey("timeouts")
                && run.cells().stream().map(RunHeader.PlannedCell::cell)
                        .allMatch(other -> !other.system().equals(cell.system())
                                || other.timeouts().equals(cell.timeouts()));
    }

    /** Returns the name that a configuration shares with those that differ only in their fill. */
    public String withoutFill(Cell cell) {
        return of(cell).replace(fill(cell.system()), "");
    }

    private static String fill(String system) {
        String[] parts = EarlierVariant.base(system).split(Pattern.quote(FillRecord.SEPARATOR), 2);
        return parts.length == 1 ? "" : " (fill " + parts[1] + ")";
    }

    /** Returns the name without timeouts. An existing cluster has the title that its file gives it. */
    public String system(Cell cell) {
        if (run.existingCluster(cell)) {
            return run.system(cell).map(SystemRecord::title).orElse(cell.system())
                    + EarlierVariant.note(cell.system()) + (run.onAnotherNetwork(cell) ? " (on another network)" : "");
        }
        return cell.yardstick() ? builtIn(cell.system()) : run.system(cell).map(this::of).orElse(cell.system());
    }

    /**
     * Returns a system's name, capitalized as in its title: "openbao" becomes "OpenBao".
     * A setting of {@code -Dsysctls} follows the name: "OpenBao with tcp_retries2=5".
     */
    public String of(SystemRecord system) {
        if (Cell.isYardstick(system.name()) || run.imitatedProducts().containsKey(system.name())) {
            return builtIn(system.name());
        }
        if (isCandidate(system)) {
            return system.title() + EarlierVariant.note(system.name());
        }
        if (isUnnamedDeployment(system)) {
            return DEPLOYMENTS.get(system.name());
        }
        String[] parts = Cell.withoutFill(system.name()).split("\\+(?=\\w+=)", 2);
        // Files keep the released name of this deployment.
        String name = parts[0].replaceFirst("^(openbao-)?far-copy$", "$1far-replica");
        return Arrays.stream(name.split("(?<=-)")).map(part -> spelled(part, system.title()))
                .collect(Collectors.joining()) + (parts.length == 1 ? "" : " with " + parts[1].replace("+", ", "))
                + fill(system.name()) + EarlierVariant.note(system.name());
    }

    /** The title of a study's candidate is the user's name for it. Fills and sysctls add to a system's name. */
    private boolean isCandidate(SystemRecord system) {
        String study = run.settings().getOrDefault("study", "");
        return !study.isEmpty()
                && run.settings().getOrDefault("options", "").endsWith(Path.of(study).getFileName().toString())
                && !EarlierVariant.base(system.name()).contains("+");
    }

    /** A user who asks for all deployments has named none of them. */
    private boolean isUnnamedDeployment(SystemRecord system) {
        return DEPLOYMENTS.containsKey(system.name()) && typed("-D(options|deployments)=all")
                && !typed(Pattern.quote(system.name()));
    }

    private String builtIn(String system) {
        String product = run.imitatedProducts().get(system);
        return "Built-in " + (Cell.OWN_PAXOS.equals(Cell.withoutFill(system)) ? "Paxos" : "Raft") + " node"
                + (product == null ? "" : " with " + product + " timers") + fill(system) + EarlierVariant.note(system);
    }

    private static String spelled(String part, String title) {
        String word = part.replaceAll("-$", "");
        return Arrays.stream(title.split("[^\\p{L}\\p{N}]+")).filter(word::equalsIgnoreCase).findFirst()
                .map(same -> same + part.substring(word.length())).orElse(part);
    }
}

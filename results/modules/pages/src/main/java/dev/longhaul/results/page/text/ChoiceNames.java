package dev.longhaul.results.page.text;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The names of the products and deployments of a run. */
public final class ChoiceNames {
    private final RunHeader run;

    public ChoiceNames(RunHeader run) {
        this.run = run;
    }

    /** Returns "OpenBao" for default settings, and "etcd at 5000-10000 ms" for other timeouts. */
    public String of(Cell cell) {
        boolean defaults = run.existingCluster(cell) || run.leaderless(cell) || setsTimeouts(cell)
                || !cell.own()
                        && run.system(cell).map(SystemRecord::shipped).filter(cell.timeouts()::equals).isPresent();
        return system(cell)
                + (defaults ? "" : (cell.timeouts().terms().isEmpty() ? " at " : " with ") + cell.timeouts().text());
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
            return system.title();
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
                && !system.name().contains("+");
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

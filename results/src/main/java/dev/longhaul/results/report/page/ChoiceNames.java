package dev.longhaul.results.report.page;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** What the things are called that can be chosen, and the yardstick beside them. */
@API(status = API.Status.INTERNAL)
public final class ChoiceNames {
    /** Longhaul’s own node shows what a protocol can do here. Nobody can buy it. */
    public static final String YARDSTICK = "Yardstick: Longhaul’s node";
    private static final String ON_PAXOS = " on Paxos";

    private final RunHeader run;

    public ChoiceNames(RunHeader run) {
        this.run = run;
    }

    /**
     * "OpenBao" with the timeouts that it is shipped with, "etcd at 5000-10000 ms", "Yardstick: Longhaul’s node at 800-1200 ms"; an installation by
     * the title that its file gives it.
     */
    public String of(Cell cell) {
        if (Backends.installation(run)) {
            return run.system(cell).map(SystemRecord::title).orElse(cell.system());
        }
        String system = cell.yardstick()
                ? YARDSTICK + (cell.own() ? "" : ON_PAXOS)
                : run.system(cell).map(ChoiceNames::of).orElse(cell.system());
        boolean shipped = run.leaderless(cell) || !cell.own()
                && run.system(cell).map(SystemRecord::shipped).filter(cell.timeouts()::equals).isPresent();
        return system + (shipped ? "" : " at " + cell.timeouts().text());
    }

    /** Its name with the words spelled as in its title: "openbao" is "OpenBao" there. */
    public static String of(SystemRecord system) {
        if (Cell.isYardstick(system.name())) {
            return YARDSTICK + (system.name().equals(Cell.OWN) ? "" : ON_PAXOS);
        }
        return Arrays.stream(system.name().split("(?<=-)")).map(part -> spelled(part, system.title()))
                .collect(Collectors.joining());
    }

    private static String spelled(String part, String title) {
        String word = part.replaceAll("-$", "");
        return Arrays.stream(title.split("[^\\p{L}\\p{N}]+")).filter(word::equalsIgnoreCase).findFirst()
                .map(same -> same + part.substring(word.length())).orElse(part);
    }

    /** What a choice is, for people. */
    public Optional<String> title(Cell cell) {
        if (Backends.installation(run)) {
            return Optional.of("as it runs");
        }
        return cell.yardstick()
                ? Optional.of("what " + (cell.own() ? "Raft" : "Paxos without a leader")
                        + " can do over these links; not a product")
                : run.system(cell).map(SystemRecord::title);
    }
}

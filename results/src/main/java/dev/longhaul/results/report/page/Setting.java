package dev.longhaul.results.report.page;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import org.apiguardian.api.API;

/** What is chosen for a world: a system and its timeouts. */
@API(status = API.Status.INTERNAL)
public record Setting(String system, Timeouts timeouts) {
    public static Setting of(Cell cell) {
        return new Setting(cell.system(), cell.timeouts());
    }

    /** "150-300" of Longhaul's own node, "etcd 1000-2000/100" of another system: in milliseconds. */
    public String label() {
        return (Cell.OWN.equals(system) ? "" : system + " ") + timeouts.label();
    }

    /** The same for sentences, with the unit where it has numbers. */
    public String text() {
        return label() + (timeouts.adaptive() ? "" : " ms");
    }
}

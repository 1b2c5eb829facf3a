package dev.longhaul.results.page.document;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.Timeouts;

/** A system with its election timeouts. */
public record Setting(String system, Timeouts timeouts) {
    public static Setting of(Cell cell) {
        return new Setting(cell.system(), cell.timeouts());
    }

    /** Returns the label with its unit. */
    public String text() {
        return label(timeouts.text());
    }

    private String label(String setting) {
        String name = EarlierVariant.base(system);
        return (Cell.OWN.equals(name) ? "" : name + " ") + setting + EarlierVariant.note(system);
    }
}

package dev.longhaul.results.report.sweep;

import dev.longhaul.results.chart.HeatMap;
import dev.longhaul.results.chart.Picture;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleFunction;
import org.apiguardian.api.API;

/**
 * The heat maps of a sweep, timeouts across: for each measure of each fault one with the worlds down, or, where there are more faults than
 * worlds, for each measure of each world one with the faults down.
 */
@API(status = API.Status.INTERNAL)
public final class SweepMaps {
    private final List<Cell> grid;
    private final Map<Cell, SweptCell> cells;
    private final List<String> worlds;
    private final List<Timeouts> settings;

    /** @param cells those that were finished */
    public SweepMaps(List<Cell> grid, Map<Cell, SweptCell> cells) {
        this.grid = grid;
        this.cells = cells;
        worlds = grid.stream().map(Cell::world).distinct().toList();
        settings = grid.stream().map(Cell::timeouts).distinct().toList();
    }

    public List<String> protections() {
        return grid.stream().map(Cell::protection).distinct().toList();
    }

    /** One of the rows of a map: a measure in a world. */
    private record Row(String name, Swept measure, String world) {}

    /** @param measures those that any cell has */
    public List<Picture> pictures(List<Swept> measures, String protection) {
        Map<String, List<Swept>> families = new LinkedHashMap<>();
        measures.forEach(m -> families.computeIfAbsent(m.family(), family -> new ArrayList<>()).add(m));
        List<Picture> pictures = new ArrayList<>();
        families.forEach((family, faults) -> {
            if (faults.size() > worlds.size()) {
                worlds.forEach(world -> picture(family + (worlds.size() == 1 ? "" : ", " + world), "fault", protection,
                        faults.stream().map(fault -> new Row(fault.fault(), fault, world)).toList())
                        .ifPresent(pictures::add));
            } else {
                faults.forEach(fault -> picture(fault.name(), "world", protection,
                        worlds.stream().map(world -> new Row(world, fault, world)).toList())
                        .ifPresent(pictures::add));
            }
        });
        return pictures;
    }

    /** Empty where no cell has it measured. */
    private Optional<Picture> picture(String name, String down, String protection, List<Row> rows) {
        List<List<HeatMap.Field>> fields = new ArrayList<>();
        Table data = new Table(down, "timeouts, ms", name, "n");
        boolean any = false;
        for (Row row : rows) {
            List<HeatMap.Field> line = new ArrayList<>();
            for (Timeouts setting : settings) {
                SweptFigure figure = figure(row, setting, protection);
                any |= figure.measured();
                line.add(field(row.measure(), figure, rejected(row, setting, protection)));
                data.row(row.name(), setting.label(), figure.cell(row.measure().unit()),
                        Table.Cell.of(Long.toString(figure.n()), figure.n()));
            }
            fields.add(line);
        }
        if (!any) {
            return Optional.empty();
        }
        String title = title(name, protection, rows);
        String alternative = Words.sentence(down) + "s by election timeouts in ms: " + name
                + "; below each value its 95 % interval; deeper colour is more. ✕: the setting cannot be used there, whatever the value.";
        String id = down.equals("world") ? rows.get(0).measure().id().replace('_', '-') : Facts.slug(name);
        id += protection.equals("all") ? "" : "-" + Facts.slug(protection);
        return Optional.of(new Picture(id, title, alternative, HeatMap.draw(id, title, alternative,
                settings.stream().map(Timeouts::label).toList(), rows.stream().map(Row::name).toList(), fields), true,
                data));
    }

    private SweptFigure figure(Row row, Timeouts setting, String protection) {
        SweptCell result = cells.get(new Cell(row.world(), setting, protection));
        return result == null ? SweptFigure.NONE : row.measure().of().apply(result);
    }

    private boolean rejected(Row row, Timeouts setting, String protection) {
        SweptCell result = cells.get(new Cell(row.world(), setting, protection));
        return result != null && Facts.rejected(result.result());
    }

    private static HeatMap.Field field(Swept measure, SweptFigure figure, boolean rejected) {
        return new HeatMap.Field(figure.value(),
                figure.measured() ? (rejected ? "✕ " : "") + figure.text(measure.unit()) : "–",
                figure.interval(measure.unit()));
    }

    private String title(String name, String protection, List<Row> rows) {
        record At(String where, SweptFigure figure) {}
        List<At> all = rows.stream()
                .flatMap(row -> settings.stream().map(setting -> new At(row.name() + " " + setting.label(),
                        figure(row, setting, protection))))
                .filter(at -> at.figure().measured())
                .sorted(Comparator.comparingDouble(at -> at.figure().value())).toList();
        DoubleFunction<String> unit = rows.get(0).measure().unit();
        At least = all.get(0);
        At most = all.get(all.size() - 1);
        String low = least.figure().text(unit);
        String high = most.figure().text(unit);
        return Words.sentence(name) + (protection.equals("all") ? "" : ", protection " + protection) + ": "
                + (low.equals(high)
                        ? low + (all.size() == 1 ? " at " + least.where() : " in all cells")
                        : low + " at " + least.where() + " to " + high + " at " + most.where());
    }
}

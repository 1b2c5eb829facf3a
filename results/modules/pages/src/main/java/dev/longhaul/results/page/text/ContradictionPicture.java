package dev.longhaul.results.page.text;

import dev.longhaul.results.page.chart.OperationLanes;
import dev.longhaul.results.page.chart.OperationLanes.Bar;
import dev.longhaul.results.page.chart.OperationLanes.Part;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.safety.history.Op;
import dev.longhaul.results.safety.linearizability.Contradiction;
import java.util.List;

/** An illegal history's explaining piece as a picture. */
public final class ContradictionPicture {
    private static final int WIDE = 40;
    /** A chart with so few bars is narrow, and would be blown up at the full width of a page. */
    private static final int NARROW_BARS = 3;

    private ContradictionPicture() {
    }

    /** The picture; {@link Picture#file()} is an SVG that stands alone. */
    public static Picture of(Contradiction found) {
        List<String> lanes = found.piece().stream().map(ContradictionPicture::lane).distinct().toList();
        List<Bar> bars = found.piece().stream()
                .map(op -> new Bar(lane(op), op.invoked(), op.returned(), shortened(op.text()), part(found, op)))
                .toList();
        String title = "Not linearizable" + (found.key().isEmpty() ? "" : " on key " + found.key())
                + ": no valid order of operations explains " + found.stuck().text() + " by process "
                + found.stuck().process();
        String alternative = "At most " + found.reached() + " of " + found.operations()
                + " operations can be put in an order that explains their results. That order ends in the state "
                + String.join(" or ", found.states())
                + ". The highlighted operation, " + found.stuck().text() + ", cannot come next in that order.";
        Table table = new Table("Process", "Operation", "Line", "Invoked", "Returned");
        for (Op op : found.piece()) {
            table.row(op.process(), op.text(), op.line(), op.invoked(), op.pending() ? "never" : op.returned());
        }
        return new Picture("contradiction", title, alternative,
                OperationLanes.draw("contradiction", title, alternative, lanes, bars), bars.size() > NARROW_BARS,
                table);
    }

    private static String lane(Op op) {
        return "process " + op.process();
    }

    private static Part part(Contradiction found, Op op) {
        return op.equals(found.stuck()) ? Part.STUCK : found.needed().contains(op) ? Part.NEEDED : Part.BESIDE;
    }

    private static String shortened(String text) {
        return text.length() <= WIDE
                ? text
                : text.substring(0, WIDE / 3) + "..." + text.substring(
                        text.length() - WIDE / 2);
    }
}

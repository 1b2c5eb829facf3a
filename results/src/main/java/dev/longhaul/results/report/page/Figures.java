package dev.longhaul.results.report.page;

import dev.longhaul.results.chart.Picture;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.play.FilmPages;
import org.apiguardian.api.API;

/** How a picture and a table stand on the page. */
@API(status = API.Status.INTERNAL)
public final class Figures {
    private static final int LONG = 14;
    /** A table cell with more characters may wrap. */
    private static final int WRAP = 48;

    private Figures() {
    }

    /** A picture with its finding above it and, folded, what it shows in words and as a table. */
    public static void picture(Html html, Picture picture) {
        html.keep(picture);
        html.open("figure", "id", picture.id(), "class",
                picture.wide() ? "wide" : "narrow");
        html.open("figcaption").add("h3", picture.title()).close("figcaption");
        html.open("div", "class", "pic").raw(picture.svg()).close("div");
        if (!picture.trial().isEmpty()) {
            html.open("p", "class", "watch")
                    .add("a", "Watch this trial as an animation", "href", FilmPages.file(picture.trial())).close("p");
        }
        html.open("details").add("summary", "Chart description and data");
        html.add("p", picture.alternative());
        table(html, picture.title(), picture.data());
        html.close("details").close("figure");
    }

    /** Opens a group of pictures that stand side by side where there is room. */
    public static void open(Html html) {
        html.open("div", "class", "figures");
    }

    /** A table, folded where it is long. */
    public static void evidence(Html html, String caption, Table table) {
        if (table.rows().size() <= LONG) {
            table(html, caption, table);
            return;
        }
        html.open("details", "class", "evidence").add("summary", caption + ": " + table.rows().size() + " rows");
        table(html, caption, table);
        html.close("details");
    }

    public static void table(Html html, String caption, Table table) {
        html.open("div", "class", "scroll", "tabindex", "0", "role", "region", "aria-label", caption);
        html.open("table", "class", "data").open("thead").open("tr");
        for (int i = 0; i < table.head().size(); i++) {
            boolean number = !table.rows().isEmpty() && !Double.isNaN(table.rows().get(0).get(i).key());
            html.add("th", table.head().get(i), "scope", "col", "class", number ? "n" : "t");
        }
        html.close("tr").close("thead").open("tbody");
        for (var row : table.rows()) {
            html.open("tr");
            for (Table.Cell cell : row) {
                if (Double.isNaN(cell.key())) {
                    html.add("td", cell.text(), "class", cell.text().length() > WRAP ? "long" : "");
                } else {
                    html.add("td", cell.text(), "class", "n", "data-v", Double.toString(cell.key()));
                }
            }
            html.close("tr");
        }
        html.close("tbody").close("table").close("div");
    }
}

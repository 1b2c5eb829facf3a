package dev.longhaul.results.page.document;

import dev.longhaul.results.page.animation.FilmPages;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;

/** Writes charts and data tables as HTML. */
final class DataHtml {
    /** A table cell with more characters may wrap. */
    private static final int WRAP = 48;

    private DataHtml() {
    }

    /** Writes a chart under its title, with its description and data collapsed below it. */
    static void picture(Html html, Picture picture) {
        if (picture.isSentence()) {
            sentence(html, picture);
            return;
        }
        openPicture(html, picture);
        if (!picture.trial().isEmpty()) {
            html.open("p", "class", "watch")
                    .add("a", "Watch this trial as an animation", "href", FilmPages.file(picture.trial())).close("p");
        }
        html.open("details").add("summary", "Chart description and data");
        html.add("p", picture.alternative());
        table(html, picture.title(), picture.data());
        html.close("details").close("figure");
    }

    static void plainPicture(Html html, Picture picture) {
        openPicture(html, picture);
        html.close("figure");
    }

    private static void openPicture(Html html, Picture picture) {
        html.keep(picture);
        html.open("figure", "id", picture.id(), "class",
                picture.wide() ? "wide" : "narrow");
        html.open("figcaption").add("h3", picture.title()).close("figcaption");
        html.open("div", "class", "pic").raw(picture.svg()).close("div");
    }

    private static void sentence(Html html, Picture picture) {
        html.open("div", "id", picture.id()).add("h3", picture.title()).add("p", picture.alternative());
        table(html.open("details").add("summary", "Data"), picture.title(), picture.data());
        html.close("details").close("div");
    }

    static void table(Html html, String caption, Table table) {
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

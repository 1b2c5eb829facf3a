package dev.longhaul.results.page.animation;

import dev.longhaul.results.page.chart.Svg;
import dev.longhaul.results.page.chart.Theme;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.Locale;

/** The page of a film. All text of a run is escaped; nothing is loaded from elsewhere. */
final class WatchPage {
    /** Words that people read in a second, and the time to look up. */
    private static final double WORDS = 4.4;
    private static final double LOOK = 0.7;
    /** Nobody looks on for longer, s: where more happens each moment is shorter. */
    private static final double LONGEST = 240;

    private final Reel film;
    private final Drawing drawing;
    private final String json;
    private final StringBuilder html = new StringBuilder(40_000);

    /** @param json what the script plays, as {@link FilmJson#text} makes it */
    WatchPage(Reel film, Drawing drawing, String json) {
        this.film = film;
        this.drawing = drawing;
        this.json = json;
    }

    /**
     * @param title what is to be seen
     * @param lesson what it means, in a sentence or two; empty for none
     */
    static String of(Film film, String title, String lesson) {
        MapLayout layout = film.layout();
        TrialRecord trial = film.scene().trial;
        return new WatchPage(film, new Drawing(film, layout), FilmJson.of(film, layout)).page(
                (film.scene().traits.contains(SystemTrait.OWN_TIMEOUTS) ? trial.cell().world() : cell(trial.cell()))
                        + ", trial " + trial.trial()
                        + (film.scene().simulated ? ", simulated" : ""),
                title, lesson, Legend.of(film), notes(film));
    }

    /**
     * @param what was recorded, for those who want to look at it
     * @param legend of the messages' colours, as HTML
     * @param notes on what is drawn, as HTML
     */
    String page(String what, String title, String lesson, String legend, String notes) {
        html.append("<header><p class=\"meta\">").append(text("Longhaul, " + what)).append("</p><h1>")
                .append(text(title)).append("</h1>");
        if (!lesson.isEmpty()) {
            html.append("<p class=\"lead\">").append(text(lesson)).append("</p>");
        }
        html.append("</header>\n");
        stage();
        html.append(legend);
        strip();
        moments();
        html.append("<section id=\"notes\"><h2>About this animation</h2>\n").append(notes).append("</section>\n");
        return "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
                + "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
                + "<meta name=\"color-scheme\" content=\"light dark\">\n<title>" + text(title)
                + "</title>\n<style>\n" + Theme.css() + Resources.text("map.css")
                + Resources.text("play.css") + "</style>\n</head>\n<body>\n<main>\n"
                + html + "</main>\n<script type=\"application/json\" id=\"film\">" + json
                + "</script>\n<script>\n" + Resources.text("play.js") + "</script>\n</body>\n</html>\n";
    }

    private static String cell(Cell cell) {
        String system = cell.timersOnly()
                ? ", built-in node with the timers of " + cell.timersOf()
                : cell.own() ? "" : ", " + cell.system();
        return cell.world() + system + ", election timeouts of "
                + cell.timeouts().text() + (cell.protection().equals("all")
                        ? ""
                        : ", protection " + cell.protection());
    }

    private void stage() {
        html.append("<section id=\"stage\">\n<div id=\"map\">")
                .append(drawing.frame(film.span().from(), film.span().from(),
                        "Map of the nodes and their clients. The captions describe each event."))
                .append("</div>\n<div id=\"told\"><p id=\"clock\"></p><p id=\"now\" aria-live=\"polite\">")
                .append(text(film.moments().get(0).text()))
                .append("</p><h2>Client status</h2><dl id=\"clients\"></dl></div>\n")
                .append("<div id=\"line\"><div id=\"lanes\" aria-hidden=\"true\"></div>")
                .append("<input type=\"range\" id=\"seek\" min=\"0\" value=\"0\" aria-label=\"Time\"></div>\n")
                .append("<div id=\"controls\"><button id=\"back\" aria-label=\"Previous event\" title=\"←\">◀</button>")
                .append("<button id=\"play\" title=\"space\">Play</button>")
                .append("<button id=\"next\" aria-label=\"Next event\" title=\"→\">▶</button>")
                .append("<label>Speed <select id=\"speed\"><option value=\"0.5\">½</option>")
                .append("<option value=\"1\" selected>1</option><option value=\"2\">2</option>")
                .append("<option value=\"4\">4</option></select></label>")
                .append("<span class=\"keys\">Keys: space, ← →, Home, End</span></div>\n</section>\n")
                .append("<noscript><p>The animation needs JavaScript. The list below shows the same "
                        + "events.</p></noscript>\n");
    }

    private void strip() {
        List<FilmMoment> key = Strip.moments(film);
        html.append("<section id=\"strip\" aria-hidden=\"true\">\n");
        for (int i = 0; i < key.size(); i++) {
            long t = key.get(i).t();
            long until = i + 1 < key.size() ? key.get(i + 1).t() : film.span().to();
            html.append("<figure>").append(drawing.frame(t, until, "")).append("<figcaption><b>")
                    .append(text(film.clock(t))).append("</b> ").append(text(key.get(i).text()))
                    .append("</figcaption></figure>\n");
        }
        html.append("</section>\n");
    }

    private void moments() {
        html.append("<section id=\"list\"><h2>All events</h2>\n<ol id=\"moments\">\n");
        double pace = Math.min(1, LONGEST / film.moments().stream().mapToDouble(WatchPage::seconds).sum());
        for (FilmMoment moment : film.moments()) {
            html.append("<li data-t=\"").append((moment.t() - film.span().from()) / 1000).append("\" data-s=\"")
                    .append(String.format(Locale.ROOT, "%.1f", pace * seconds(moment))).append("\"><button>")
                    .append(text(film.clock(moment.t()))).append("</button><p>").append(text(moment.text()))
                    .append("</p>");
            if (!moment.lines().isEmpty()) {
                html.append("<details><summary>Raw records</summary><pre>")
                        .append(text(String.join("\n", moment.lines()))).append("</pre></details>");
            }
            html.append("</li>\n");
        }
        html.append("</ol>\n");
        if (film.leftOut() > 0) {
            html.append("<p>").append(film.leftOut())
                    .append(" more events are omitted to keep the animation short.</p>\n");
        }
        html.append("</section>\n");
    }

    /** How long somebody reads it. */
    static double seconds(FilmMoment moment) {
        return LOOK + moment.text().split("\\s+").length / WORDS;
    }

    private static String notes(Film film) {
        Scene scene = film.scene();
        StringBuilder html = new StringBuilder("<p>");
        html.append(text((scene.traits.contains(SystemTrait.HIDDEN_ELECTIONS)
                ? "Times come from Longhaul’s own records. "
                : "Times, roles and terms come from the nodes’ " + (scene.own ? "event records. " : "logs. "))
                + (!film.followed()
                        ? "The animation shows the clients’ writes but not their reads. "
                        : "The animation shows only the two writes that the captions describe. ")
                + "Playback slows down around events and speeds up between them. The playback speed applies to all "
                + "messages equally.")).append("</p>\n<p>");
        html.append(text(scene.own
                ? "Longhaul does not record messages between nodes, so the animation draws only those that must have "
                        + "been sent. A candidate or a new leader always contacts all other nodes. The animation draws "
                        + "a node’s reply only if that reply was needed for the quorum. Heartbeats are not drawn. Each "
                        + "message travels at the latency of its link."
                : "Longhaul does not record the messages between this product’s nodes, so none are drawn."));
        html.append("</p>\n");
        if (!scene.leaderless) {
            html.append("<dl class=\"words\"><dt><i class=\"leader\"></i>leader (L)</dt><dd>").append(text(
                    "The node that puts all writes in order, so that every replica holds the same data."))
                    .append("</dd><dt><i class=\"candidate\"></i>candidate (C)</dt><dd>")
                    .append(text("A node that requests votes. It becomes leader if a quorum votes for it."))
                    .append("</dd><dt><i class=\"follower\"></i>follower</dt><dd>")
                    .append(text(
                            "A node that replicates the leader’s writes. It starts an election if it does not hear "
                                    + "from the leader within its election timeout."))
                    .append("</dd><dt>term</dt><dd>")
                    .append(text("The number of an election. Each term has at most one leader, and a higher term "
                            + "overrides a lower one."))
                    .append("</dd><dt>quorum</dt><dd>A majority of all nodes, such as 2 of 3.")
                    .append("</dd></dl>\n");
        }
        return html.toString();
    }

    private static String text(String text) {
        return Svg.escape(text);
    }

}

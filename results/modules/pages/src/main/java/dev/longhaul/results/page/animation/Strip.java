package dev.longhaul.results.page.animation;

import dev.longhaul.results.page.chart.Svg;
import dev.longhaul.results.page.chart.Theme;
import java.util.ArrayList;
import java.util.List;

/** The key moments side by side, for paper and for places that play no pages. */
final class Strip {
    private static final int MOST = 12;
    private static final int COLUMNS = 2;
    private static final int WIDTH = 450;
    private static final int GAP = 20;
    private static final int LINE = 20;
    /** Letters that fit into a column. */
    private static final int LETTERS = 58;

    private Strip() {
    }

    static List<FilmMoment> moments(Reel film) {
        return film.moments().stream().filter(FilmMoment::key).limit(MOST).toList();
    }

    /** A picture of its own. */
    static String picture(Film film, String title) {
        return picture(film, new Drawing(film, film.layout()), title);
    }

    static String picture(Reel film, Drawing drawing, String title) {
        List<FilmMoment> moments = moments(film);
        int high = (int) Math.ceil(drawing.height * WIDTH / MapLayout.WIDTH);
        StringBuilder svg = new StringBuilder();
        int top = 0;
        for (int row = 0; row < moments.size(); row += COLUMNS) {
            int lines = 0;
            for (int i = row; i < Math.min(moments.size(), row + COLUMNS); i++) {
                int left = (i - row) * (WIDTH + GAP);
                long until = i + 1 < moments.size() ? moments.get(i + 1).t() : film.span().to();
                svg.append(drawing.frame(moments.get(i).t(), until, "").replaceFirst("<svg ", "<svg x=\"" + left
                        + "\" y=\"" + top + "\" width=\"" + WIDTH + "\" height=\"" + high + "\" "));
                List<String> text = lines(film.clock(moments.get(i).t()) + "  " + moments.get(i).text());
                for (int line = 0; line < text.size(); line++) {
                    svg.append("<text class=\"told\" x=\"").append(left + 6).append("\" y=\"")
                            .append(top + high + LINE * (line + 1)).append("\">").append(Svg.escape(text.get(line)))
                            .append("</text>");
                }
                lines = Math.max(lines, text.size());
            }
            top += high + LINE * (lines + 1) + GAP;
        }
        return "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"strip\" role=\"img\" viewBox=\"0 0 "
                + (COLUMNS * WIDTH + GAP) + " " + top + "\"><title>" + Svg.escape(title) + "</title><style>"
                + Theme.css() + Resources.text("map.css") + "svg{background:var(--bg)}</style>" + svg + "</svg>\n";
    }

    private static List<String> lines(String text) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : text.split(" ")) {
            if (line.length() + word.length() >= LETTERS) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}

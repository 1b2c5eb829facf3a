package dev.longhaul.results.page.document;

import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Svg;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes HTML. It escapes all text and attribute values; only charts and fixed markup go through {@link #raw}. */
public final class Html {
    private static final Pattern UNIT = Pattern.compile("(\\d) ((?:ms|s|min|h|d|kB|MB|GB|B)\\b|×)");
    private static final Pattern OPTION = Pattern.compile("(?<= )(-D|--)[a-z][a-z.-]{0,24}");
    private final StringBuilder out = new StringBuilder();
    private final List<Picture> pictures = new ArrayList<>();
    private final Set<String> ids = new HashSet<>();
    private final Set<String> targets;

    Html() {
        this(Set.of());
    }

    /** @param targets the ids that links may point to */
    Html(Set<String> targets) {
        this.targets = targets;
    }

    void keep(Picture picture) {
        pictures.add(picture);
    }

    List<Picture> pictures() {
        return pictures;
    }

    Set<String> ids() {
        return ids;
    }

    /** Writes a start tag. Attributes are pairs of name and value; those with an empty value are left out. */
    public Html open(String tag, String... attributes) {
        out.append('<').append(tag);
        for (int i = 0; i < attributes.length; i += 2) {
            if (!attributes[i + 1].isEmpty()) {
                out.append(' ').append(attributes[i]).append("=\"").append(Svg.escape(attributes[i + 1])).append('"');
                if ("id".equals(attributes[i])) {
                    ids.add(attributes[i + 1]);
                }
            }
        }
        out.append('>');
        return this;
    }

    public Html close(String tag) {
        out.append("</").append(tag).append('>');
        if (tag.length() > 2 && !Set.of("span", "small", "strong", "code").contains(tag)) {
            out.append('\n');
        }
        return this;
    }

    /** Writes text in which no line breaks between a number and its unit. */
    Html text(String text) {
        return raw(Svg.escape(UNIT.matcher(text).replaceAll("$1\u00a0$2").replace("n = ", "n\u00a0=\u00a0")));
    }

    /** Writes text in which no line breaks inside an option such as {@code -Dadd}. */
    Html textWithOptions(String text) {
        Matcher option = OPTION.matcher(text);
        int done = 0;
        while (option.find()) {
            text(text.substring(done, option.start())).add("span", option.group(), "class", "option");
            done = option.end();
        }
        return text(text.substring(done));
    }

    /** Writes an element with text in it. */
    public Html add(String tag, String text, String... attributes) {
        return open(tag, attributes).text(text).close(tag);
    }

    Html prose(String tag, Prose prose, String... attributes) {
        prose.html(open(tag, attributes));
        return close(tag);
    }

    /** Writes text that users copy, with its spaces unchanged. */
    void preformatted(String text) {
        open("pre").raw(Svg.escape(text)).close("pre");
    }

    /** Writes content as a link to an id of the page, or without a link if the page has no such id. */
    void link(String id, Runnable content) {
        if (targets.contains(id)) {
            open("a", "href", "#" + id);
            content.run();
            close("a");
        } else {
            content.run();
        }
    }

    public Html raw(String markup) {
        out.append(markup);
        return this;
    }

    @Override
    public String toString() {
        return out.toString();
    }
}

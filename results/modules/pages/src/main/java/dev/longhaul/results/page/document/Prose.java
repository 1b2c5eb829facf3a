package dev.longhaul.results.page.document;

import dev.longhaul.results.page.chart.Svg;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Running text with bold parts, code and links, for HTML and Markdown. */
public final class Prose {
    private enum Style {
        PLAIN,
        STRONG,
        CODE,
        FILE
    }

    private record Part(String text, Style style, String target) {}

    private final List<Part> parts = new ArrayList<>();

    public static Prose of(String text) {
        return new Prose().text(text);
    }

    public Prose text(String text) {
        return add(text, Style.PLAIN, "");
    }

    public Prose strong(String text) {
        return add(text, Style.STRONG, "");
    }

    /** Adds text that users copy into a file or a command. */
    public Prose code(String text) {
        return add(text, Style.CODE, "");
    }

    /** Adds a figure in bold, linked to the element of this page that explains it. */
    public Prose figure(String text, String id) {
        return add(text, Style.STRONG, id);
    }

    /** Adds a link to a file that Longhaul writes beside the page. The path must not come from a user. */
    public Prose link(String text, String path) {
        return add(text, Style.FILE, path);
    }

    public Prose add(Prose more) {
        parts.addAll(more.parts);
        return this;
    }

    private Prose add(String text, Style style, String target) {
        parts.add(new Part(text, style, target));
        return this;
    }

    public String plain() {
        return parts.stream().map(Part::text).collect(Collectors.joining());
    }

    void html(Html html) {
        for (Part part : parts) {
            switch (part.style()) {
                case STRONG -> html.link(part.target(), () -> html.add("strong", part.text()));
                case CODE -> html.open("code").raw(Svg.escape(part.text())).close("code");
                case FILE -> html.add("a", part.text(), "href", part.target());
                default -> html.text(part.text());
            }
        }
    }

    public String markdown() {
        return parts.stream().map(part -> switch (part.style()) {
            case PLAIN -> Markdown.escape(part.text());
            case STRONG -> "**" + Markdown.escape(part.text()) + "**";
            case CODE -> "`` " + part.text().replace('\n', ' ') + " ``";
            case FILE -> "[" + Markdown.escape(part.text()) + "](" + part.target() + ")";
        }).collect(Collectors.joining());
    }
}

package dev.longhaul.results.page.document;

import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Theme;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * A page: a first screen that gives the answer, a navigation bar, and sections. It renders as one HTML file that loads
 * nothing else, or as Markdown.
 */
public final class Document {
    private record Titled(String id, String heading, Section body) {}

    private final String context;
    private final String title;
    private final Section top = new Section("h2");
    private final List<Titled> sections = new ArrayList<>();
    private List<String> literals = List.of();
    private String style = "";

    /**
     * @param context the small line above the title: the kind of page, the system, the date
     * @param title the answer; sentences after the first appear as a subtitle
     */
    public Document(String context, String title) {
        this.context = context;
        this.title = title;
    }

    /** Shows one of these texts as code, if the title's first sentence has it. */
    public Document quoting(List<String> settings) {
        literals = List.copyOf(settings);
        return this;
    }

    /** Gives the page a class of the style sheet. */
    public Document styled(String cssClass) {
        style = cssClass;
        return this;
    }

    private Prose answer(String sentence) {
        return literals.stream().filter(sentence::contains).max(Comparator.comparingInt(String::length))
                .map(code -> Prose.of(sentence.substring(0, sentence.indexOf(code))).code(code)
                        .text(sentence.substring(sentence.indexOf(code) + code.length())))
                .orElse(Prose.of(sentence));
    }

    /** Returns the first screen, between the title and the navigation bar. */
    public Section top() {
        return top;
    }

    /** Adds a section and returns it. The navigation bar shows its heading, so keep that to a word or two. */
    public Section section(String id, String heading) {
        Section body = new Section("h3");
        sections.add(new Titled(id, heading, body));
        return body;
    }

    /** Returns the path of a chart's own file, relative to the page. */
    public static String file(Picture picture) {
        return "pictures/" + picture.id() + ".svg";
    }

    /** Returns the charts of the page, in order. */
    public List<Picture> pictures() {
        return body(Set.of()).pictures();
    }

    public String html() {
        // The first pass finds the ids, so that the second links only to those that exist.
        Html body = body(body(Set.of()).ids());
        return "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
                + new Html().open("meta", "name", "viewport", "content", "width=device-width, initial-scale=1")
                        .open("meta", "name", "color-scheme", "content", "light dark")
                        .open("meta", "name", "description", "content", context).add("title", "Longhaul: " + title)
                + "<style>\n" + Theme.css() + resource("page.css") + "</style>\n</head>\n"
                + new Html().open("body", "class", style) + "\n<main>\n" + body
                + "</main>\n<script>\n" + resource("page.js") + "</script>\n</body>\n</html>\n";
    }

    private Html body(Set<String> targets) {
        Html html = new Html(targets);
        String[] sentences = title.split("(?<=\\.) ", 2);
        answer(sentences[0]).html(html.open("header").add("p", context, "class", "meta").open("h1"));
        if (sentences.length > 1) {
            html.raw(" ").add("span", sentences[1]);
        }
        html.close("h1");
        top.html(html);
        html.close("header");
        if (shown().size() > 1) {
            html.open("nav", "aria-label", "Contents");
            shown().forEach(section -> html.add("a", section.heading(), "href", "#" + section.id()).raw(" "));
            html.close("nav");
        }
        for (Titled section : shown()) {
            html.open("section", "id", section.id()).add("h2", section.heading());
            section.body().html(html);
            html.close("section");
        }
        return html;
    }

    /** Returns the title and the first screen as Markdown. */
    public String firstScreen() {
        return "# Longhaul: " + Markdown.escape(title) + "\n\n" + Markdown.escape(context) + "\n\n" + top.markdown();
    }

    /** Returns the whole page as Markdown. */
    public String markdown() {
        StringBuilder text = new StringBuilder(firstScreen());
        shown().forEach(section -> text.append("\n## ").append(Markdown.escape(section.heading())).append("\n\n")
                .append(section.body().markdown()));
        return text.toString();
    }

    private List<Titled> shown() {
        return sections.stream().filter(section -> !section.body().isEmpty()).toList();
    }

    private static String resource(String name) {
        try (InputStream in = Document.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the resource " + name, e);
        }
    }
}

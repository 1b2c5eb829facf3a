package dev.longhaul.results.page.document;

import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A part of a {@link Document}: a sequence of blocks, each with an HTML and a Markdown form. All text is escaped.
 * Empty content adds no block, and a section without blocks is left out of the page.
 */
public final class Section {
    private record Block(Consumer<Html> html, Supplier<String> markdown, Section folded) {
        boolean visible() {
            return folded == null || !folded.isEmpty();
        }
    }

    private final List<Block> blocks = new ArrayList<>();
    private final String headingTag;

    Section(String headingTag) {
        this.headingTag = headingTag;
    }

    /** Adds a subheading. */
    public Section heading(String text) {
        return heading("", text);
    }

    /** Adds a subheading that links can point to. */
    public Section heading(String id, String text) {
        return add(true, html -> html.add(headingTag, text, "id", id),
                () -> ("h2".equals(headingTag) ? "## " : "### ") + Markdown.escape(text) + "\n");
    }

    /** Adds a paragraph. */
    public Section text(String text) {
        return text(Prose.of(text));
    }

    /** Adds a paragraph. */
    public Section text(Prose text) {
        return paragraph(text, "", "");
    }

    /** Adds a paragraph in small gray type, for a caveat or a legend. */
    public Section note(String text) {
        return note(Prose.of(text));
    }

    /** Adds a paragraph in small gray type, for a caveat or a legend. */
    public Section note(Prose text) {
        return paragraph(text, "note", "");
    }

    /** Adds a yellow banner, for a reason to doubt the figures. */
    public Section warning(Prose text) {
        return paragraph(text, "warning", "> ");
    }

    /** Adds a red banner, for a failure. */
    public Section error(Prose text) {
        return paragraph(text, "alert", "> ");
    }

    private Section paragraph(Prose text, String style, String prefix) {
        return add(!text.plain().isEmpty(), html -> html.prose("p", text, "class", style),
                () -> prefix + text.markdown() + "\n");
    }

    /** Adds a bulleted list. */
    public Section list(List<Prose> items) {
        return add(!items.isEmpty(), html -> {
            html.open("ul");
            items.forEach(item -> html.prose("li", item));
            html.close("ul");
        }, () -> items.stream().map(item -> "- " + item.markdown() + "\n").collect(Collectors.joining()));
    }

    /** Adds preformatted text, such as a command. */
    public Section code(String text) {
        return add(!text.isEmpty(), html -> html.preformatted(text), () -> text.indent(4));
    }

    /** Adds names and their values, in the order of the map. */
    public Section facts(Map<String, String> facts) {
        return add(!facts.isEmpty(), html -> {
            html.open("dl");
            facts.forEach((name, value) -> html.add("dt", name).add("dd", value));
            html.close("dl");
        }, () -> facts.entrySet().stream()
                .map(fact -> "- " + Markdown.escape(fact.getKey() + ": " + fact.getValue()) + "\n")
                .collect(Collectors.joining()));
    }

    /** Adds short statements, each beside its label. Empty ones are left out. */
    public Section statements(Map<String, Prose> all) {
        Map<String, Prose> shown = new LinkedHashMap<>(all);
        shown.values().removeIf(text -> text.plain().isEmpty());
        return add(!shown.isEmpty(), html -> {
            html.open("dl", "class", "statements");
            shown.forEach((label, text) -> html.add("dt", label).prose("dd", text));
            html.close("dl");
        }, () -> shown.entrySet().stream()
                .map(one -> "- " + Markdown.escape(one.getKey()) + ": " + one.getValue().markdown() + "\n")
                .collect(Collectors.joining()));
    }

    /** Adds lists under their headings, side by side where there is room. Empty ones are left out. */
    public Section lists(Map<String, List<Prose>> all) {
        List<Section> columns = all.entrySet().stream().filter(one -> !one.getValue().isEmpty())
                .map(one -> new Section(headingTag).heading(one.getKey()).list(one.getValue())).toList();
        return add(!columns.isEmpty(), html -> {
            html.open("div", "class", "columns");
            for (Section column : columns) {
                column.html(html.open("div"));
                html.close("div");
            }
            html.close("div");
        }, () -> columns.stream().map(Section::markdown).collect(Collectors.joining("\n")));
    }

    /** Adds small diagrams, which Markdown leaves out. */
    public Section cards(boolean shown, Consumer<Html> html) {
        return add(shown, html, () -> "");
    }

    /** Adds a one-line strip of results, such as the safety checks. */
    public Section strip(List<Value> items) {
        return add(!items.isEmpty(), html -> {
            html.open("ul", "class", "strip");
            for (Value item : items) {
                html.open("li", "class", item.cssClass());
                item.html(html, Double.NaN);
                html.close("li");
            }
            html.close("ul");
        }, () -> items.stream().map(item -> "- " + item.markdown() + "\n").collect(Collectors.joining()));
    }

    /** Adds a table of headline figures. */
    public Section grid(Grid grid) {
        return add(!grid.isEmpty(), grid::html, grid::markdown);
    }

    /** Adds a sortable table of data. The label is read by screen readers only. */
    public Section table(String label, Table table) {
        return add(!table.rows().isEmpty(), html -> DataHtml.table(html, label, table), () -> Markdown.table(table));
    }

    /** Adds a chart under its title, with its data collapsed below it. */
    public Section chart(Picture picture) {
        return charts(List.of(picture));
    }

    /** Adds a chart without its data, for a page that is printed. */
    public Section plainChart(Picture picture) {
        return add(true, html -> DataHtml.plainPicture(html, picture), () -> "");
    }

    /** Adds charts, side by side where they are narrow and there is room. */
    public Section charts(List<Picture> pictures) {
        return add(!pictures.isEmpty(), html -> {
            html.open("div", "class", "figures");
            pictures.forEach(picture -> DataHtml.picture(html, picture));
            html.close("div");
        }, () -> pictures.stream()
                .map(picture -> picture.isSentence()
                        ? Markdown.escape(picture.title() + ". " + picture.alternative()) + "\n"
                        : "![" + Markdown.escape(picture.title()) + "](" + Document.file(picture) + ")\n")
                .collect(Collectors.joining("\n")));
    }

    /** Adds parts in two columns, and returns them. */
    public List<Section> panels(int count) {
        List<Section> panels = Stream.generate(() -> new Section("h3")).limit(count).toList();
        add(true, html -> {
            html.open("div", "class", "quad");
            for (Section panel : panels) {
                panel.html(html.open("div"));
                html.close("div");
            }
            html.close("div");
        }, () -> panels.stream().map(Section::markdown).collect(Collectors.joining("\n")));
        return panels;
    }

    /** Adds a collapsed table of data. */
    public Section details(String summary, Table table) {
        details("", summary).table(summary, table);
        return this;
    }

    /** Adds a collapsed part and returns it. A link to its id, or to anything in it, opens it. The id may be empty. */
    public Section details(String id, String summary) {
        Section folded = new Section("h3");
        blocks.add(new Block(html -> {
            html.open("details", "class", "evidence", "id", id).add("summary", summary);
            folded.html(html);
            html.close("details");
        }, () -> "**" + Markdown.escape(summary) + "**\n\n" + folded.markdown(), folded));
        return folded;
    }

    /** Returns the text so far, to search it. */
    public String plain() {
        return markdown();
    }

    public boolean isEmpty() {
        return blocks.stream().noneMatch(Block::visible);
    }

    private Section add(boolean wanted, Consumer<Html> html, Supplier<String> markdown) {
        if (wanted) {
            blocks.add(new Block(html, markdown, null));
        }
        return this;
    }

    void html(Html html) {
        blocks.stream().filter(Block::visible).forEach(block -> block.html().accept(html));
    }

    String markdown() {
        return blocks.stream().filter(Block::visible).map(block -> block.markdown().get())
                .collect(Collectors.joining("\n"));
    }
}

package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.tool.advice.SettingFigures.Kind;
import dev.longhaul.chaos.tool.advice.Statement.Part;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out the advice as a page. The first screen has the answers, and the recommended setting beside the current. */
final class AdvicePage {
    private final AdviceReport report;
    private final List<TopologyAdvice> topologies;
    private final boolean severalProducts;

    private AdvicePage(AdviceReport report) {
        this.report = report;
        topologies = report.topologies;
        severalProducts = report.request.families().size() > 1;
    }

    static Document of(AdviceReport report) {
        return new AdvicePage(report).document();
    }

    private Document document() {
        String title = title();
        List<TopologyAdvice> shown = report.request.usesTopology() ? topologies : List.of();
        Document page = new Document(Stream.concat(report.request.settings().map(own -> own.tuning().title()).stream(),
                shown.stream().map(TopologyPage::name)).collect(Collectors.joining(" · ", "Advice for ", "")),
                title.replaceFirst("\\.$", ""));
        firstScreen(page.top(), title);
        for (int at = 0; at < shown.size(); at++) {
            new TopologyPage(page, topologies.get(at), topologies.size() == 1 ? 0 : at + 1).add(report.request);
        }
        report.request.settings().ifPresent(settings -> addSettings(page.section("settings", "Settings"), settings));
        return page;
    }

    /** The first answer, unless that would single out one of several products. */
    private String title() {
        String first = report.statements(Part.ANSWER).findFirst().orElseThrow().scopedText();
        return severalProducts && first.startsWith(AnswerText.TIMEOUTS) ? "Recommended election timeouts" : first;
    }

    private void firstScreen(Section top, String title) {
        report.statements(Part.ANSWER).forEach(answer -> {
            if (!answer.scopedText().equals(title)) {
                top.text(new Prose().strong(answer.scopedText()));
            }
            addLines(top, answer);
        });
        Stream.concat(report.request.warnings().stream(),
                report.statements(Part.ASSUMED, Part.WARNING).map(Statement::scopedText))
                .forEach(text -> top.warning(Prose.of(text)));
        Grid grid = comparison();
        if (!grid.isEmpty()) {
            top.grid(grid);
        }
        Map<String, Prose> rows = new LinkedHashMap<>();
        rows.put("Why", paragraph(Part.REASON));
        rows.put("Price", paragraph(Part.PRICE));
        rows.put("Input", paragraph(Part.READ, Part.UNUSED));
        top.statements(rows);
        report.statements(Part.CAVEAT).forEach(caveat -> top.warning(Prose.of(caveat.scopedText())));
        top.heading("Next steps");
        report.statements(Part.NEXT).forEach(step -> addLines(top.text(step.text()), step));
    }

    private Prose paragraph(Part... parts) {
        String text = report.statements(parts).map(Statement::scopedText).collect(Collectors.joining(" "));
        return text.isEmpty() ? new Prose() : Prose.of(text);
    }

    static void addLines(Section section, Statement statement) {
        if (!statement.lines().isEmpty()) {
            section.code(String.join("\n", statement.lines()));
        }
    }

    private Grid comparison() {
        List<Kind> kinds = topologies.stream().flatMap(one -> one.recommendations().stream())
                .flatMap(advice -> Stream.of(advice.current(), advice.result()))
                .flatMap(setting -> setting.figures().stream()).map(SettingFigures.Figure::kind).distinct().sorted()
                .toList();
        Grid grid = new Grid(Grid.line(Value.of("Setting"), kinds, kind -> Value.of(kind.heading).note(kind.note)));
        for (TopologyAdvice topology : topologies) {
            String current = report.request.settings().map(CurrentSettings::role)
                    .orElse(topology.usesCount() ? "Current" : "Default");
            for (Recommendation advice : topology.recommendations()) {
                String where = (topologies.size() > 1 ? TopologyPage.name(topology) + ": " : "")
                        + (severalProducts ? advice.product() + ": " : "");
                boolean same = advice.recommended().filter(advice.current()::equals).isPresent();
                grid.row(row(same ? current + " and recommended" : current, where, advice.current(), same, kinds));
                advice.recommended().filter(any -> !same)
                        .ifPresent(setting -> grid.row(row("Recommended", where, setting, true, kinds)));
            }
        }
        return grid;
    }

    private static List<Value> row(String role, String where, SettingFigures setting, boolean recommended,
            List<Kind> kinds) {
        return Grid.line(Value.of(role).note(where + setting.label()).highlight(recommended), kinds,
                kind -> setting.get(kind).map(figure -> Value.of(figure.text()).note(figure.interval()))
                        .orElse(Value.missing("unknown")));
    }

    private static void addSettings(Section section, CurrentSettings settings) {
        section.code(String.join("\n", settings.lines()));
        settings.file().ifPresent(file -> section.text(file.unused()));
        section.note("The vendor's rules: " + String.join(", ", settings.tuning().rules()) + ". Source: "
                + settings.tuning().source());
    }
}

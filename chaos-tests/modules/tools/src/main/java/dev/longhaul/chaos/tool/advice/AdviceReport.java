package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.tool.diagnosis.ProductLogs;
import dev.longhaul.results.page.document.Document;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The whole advice. The console, the page and advice.json are three views of it. */
public final class AdviceReport {
    final AdviceRequest request;
    final List<TopologyAdvice> topologies;
    /** In the order of the console. */
    final List<Statement> statements;
    /** Present if the advice is on logs, which then replace the topologies. */
    final Optional<Diagnosis> diagnosis;

    AdviceReport(AdviceRequest request, TopologyAdvice.Effort effort) {
        this.request = request;
        diagnosis = Optional.empty();
        topologies = request.topologies().stream().limit(request.usesTopology() ? Long.MAX_VALUE : 1).toList()
                .parallelStream()
                .map(world -> TopologyAdvice.of(request, world, effort)).toList();
        statements = Stream.of(InputText.of(request, topologies), AnswerText.of(request, topologies))
                .flatMap(List::stream).sorted(Statement.ORDER).toList();
    }

    private AdviceReport(AdviceRequest request, Diagnosis diagnosis) {
        this.request = request;
        this.diagnosis = Optional.of(diagnosis);
        topologies = List.of();
        statements = DiagnosisText.of(diagnosis, request);
    }

    /** Diagnoses the elections in logs, without a simulation. */
    public static AdviceReport of(AdviceRequest request, ProductLogs logs) {
        return new AdviceReport(request, new Diagnosis(logs, request.settings()));
    }

    /** Simulates what the request needs, which takes some seconds for each topology. */
    public static AdviceReport of(AdviceRequest request) {
        return new AdviceReport(request, new TopologyAdvice.Effort(world -> request.options().isEmpty()
                ? Screening.ofExample(world, request.seed())
                : new Screening(world, request.seed()), Survival.MOST_TRIALS));
    }

    /** Returns one screen, with room for a last line that names the page. */
    public List<String> console() {
        return AdviceConsole.lines(statements, request.warnings().size());
    }

    public Document page() {
        return diagnosis.map(found -> DiagnosisPage.of(this, found)).orElseGet(() -> AdvicePage.of(this));
    }

    /** Returns the text of advice.json. */
    public String json() {
        return AdviceJson.of(this);
    }

    /** Returns the text of each file beside the page, by its name. */
    public Map<String, String> files() {
        Map<String, String> files = new LinkedHashMap<>(Map.of("advice.json", json()));
        diagnosis.map(DiagnosisFiles::of).ifPresent(files::putAll);
        return files;
    }

    Stream<Statement> statements(Statement.Part... parts) {
        return statements.stream().filter(one -> List.of(parts).contains(one.part()));
    }
}

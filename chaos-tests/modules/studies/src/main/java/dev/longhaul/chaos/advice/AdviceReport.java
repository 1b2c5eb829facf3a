package dev.longhaul.chaos.advice;

import dev.longhaul.results.report.page.Document;
import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The whole advice. The console, the page and advice.json are three views of it. */
@API(status = API.Status.INTERNAL)
public final class AdviceReport {
    final AdviceRequest request;
    final List<TopologyAdvice> topologies;
    /** In the order of the console. */
    final List<Statement> statements;

    AdviceReport(AdviceRequest request, TopologyAdvice.Effort effort) {
        this.request = request;
        topologies = request.topologies().stream().limit(request.usesTopology() ? Long.MAX_VALUE : 1).toList()
                .parallelStream()
                .map(world -> TopologyAdvice.of(request, world, effort)).toList();
        statements = Stream.of(InputText.of(request, topologies), AnswerText.of(request, topologies))
                .flatMap(List::stream).sorted(Statement.ORDER).toList();
    }

    /** Simulates what the request needs, which takes some seconds for each topology. */
    public static AdviceReport of(AdviceRequest request) {
        return new AdviceReport(request,
                new TopologyAdvice.Effort(world -> new Screening(world, request.seed()), Survival.MOST_TRIALS));
    }

    /** Returns one screen, with room for a last line that names the page. */
    public List<String> console() {
        return AdviceConsole.lines(statements, request.warnings().size());
    }

    public Document page() {
        return AdvicePage.of(this);
    }

    /** Returns the text of advice.json. */
    public String json() {
        return AdviceJson.of(this);
    }

    Stream<Statement> statements(Statement.Part... parts) {
        return statements.stream().filter(one -> List.of(parts).contains(one.part()));
    }
}

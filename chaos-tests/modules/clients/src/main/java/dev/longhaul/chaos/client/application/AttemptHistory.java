package dev.longhaul.chaos.client.application;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.results.record.Invocation;
import dev.longhaul.results.record.Operation;
import java.util.function.Consumer;

/** Records each attempt of a read or write as an operation of its own for the checkers. */
final class AttemptHistory {

    /** Above the processes of the workload that runs beside the application. */
    private static final int FIRST_PROCESS = 10_000_000;

    private final LoadSite site;
    private final String region;
    private int nextProcess;

    AttemptHistory(LoadSite site, int client) {
        this.site = site;
        region = site.clients().get(client).region();
        nextProcess = FIRST_PROCESS + client;
    }

    /** Records the start of an attempt, and returns what records its end. */
    Consumer<Answer> invoke(Call call, int node) {
        boolean writes = call instanceof Call.Put;
        Invocation start = new Invocation(site.now().getAsLong(), site.cluster(), site.trial().get(), region,
                nextProcess, writes ? "put" : site.local() ? "stale_get" : "get",
                call instanceof Call.Put put ? put.key() : ((Call.Get) call).key(),
                call instanceof Call.Put put ? put.value() : "", site.leader().getAsInt());
        nextProcess += site.clients().size();
        site.history().accept(start);
        return answer -> {
            Operation.Outcome outcome = switch (answer.kind()) {
                case DONE -> Operation.Outcome.OK;
                case ABSENT -> writes ? Operation.Outcome.REFUSED : Operation.Outcome.OK;
                case UNKNOWN -> Operation.Outcome.UNKNOWN;
                case CONFLICT, REFUSED, NOT_LEADER -> Operation.Outcome.REFUSED;
            };
            site.history().accept(new Operation(start.t(), start.cluster(), start.trial(), region, start.process(),
                    start.op(), start.key(), !writes && answer.done() ? answer.body() : start.value(), outcome,
                    start.t(), site.now().getAsLong(), node, answer.term(), answer.ofTheKey() ? answer.version() : 0,
                    start.leader()));
        };
    }
}

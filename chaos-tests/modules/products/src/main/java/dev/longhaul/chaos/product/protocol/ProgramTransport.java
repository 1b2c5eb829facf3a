package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.client.EventLoopTransport;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.product.protocol.ProgramRequest.Outcome;
import dev.longhaul.chaos.product.request.Dialect;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A client's way to nodes through the program of its region. All happens on the client's own thread. */
final class ProgramTransport extends EventLoopTransport {
    /** Requests under way to one node at most. */
    private static final int MOST = 64;

    private final Dialect dialect;
    private final StandingProgram program;
    private final List<Set<ProgramRequest>> underWay = new ArrayList<>();

    ProgramTransport(Wires wires, Dialect dialect, StandingProgram program, int nodes) {
        super(wires);
        this.dialect = dialect;
        this.program = program;
        for (int node = 0; node < nodes; node++) {
            underWay.add(new HashSet<>());
        }
    }

    @Override
    public boolean full(int node) {
        return underWay.get(node).size() >= MOST;
    }

    @Override
    public Handle send(int node, Call call, long patience, Exchange exchange) {
        ProgramRequest request = program.ask(dialect.request(call), node, patience);
        underWay.get(node).add(request);
        Handle late = schedule(patience, request::giveUp);
        request.outcome().thenAccept(outcome -> onLoop(() -> {
            late.cancel();
            underWay.get(node).remove(request);
            tell(node, call, exchange, outcome);
        }));
        return request::giveUp;
    }

    private void tell(int node, Call call, Exchange exchange, Outcome outcome) {
        outcome.answer().ifPresentOrElse(
                said -> exchange.answered(dialect.answer(call, node, said.status(), said.body())),
                () -> exchange.failed(outcome.sent()));
    }

    /** The program goes on: it is there for all clients that its region will have. */
    @Override
    public void end() {
        underWay.forEach(requests -> List.copyOf(requests).forEach(ProgramRequest::giveUp));
    }
}

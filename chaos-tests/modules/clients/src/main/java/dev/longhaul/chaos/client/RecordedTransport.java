package dev.longhaul.chaos.client;

import dev.longhaul.results.figure.downtime.LiveProbes;
import dev.longhaul.results.record.Probe;

/** Records the reads and writes of a check, so that the run shows all of Longhaul's load. */
public final class RecordedTransport extends ForwardingTransport {
    private final LoadSite site;
    private final String region;

    public RecordedTransport(Transport next, LoadSite site, int client) {
        super(next);
        this.site = site;
        region = site.clients().get(client).region();
    }

    @Override
    public Handle intercept(int node, Call call, long patience, Exchange exchange, boolean newConnection) {
        String key = call instanceof Call.Write write ? write.key() : ((Call.Get) call).key();
        Probe check = new Probe(now(), site.cluster(), site.trial().get(), region, Probe.Kind.CHECK, key,
                newConnection, Probe.Result.FAILED, LiveProbes.OPEN, node);
        return forward(node, call, patience, new ExplainedExchange() {
            @Override
            public void answered(Answer answer) {
                record(answer.ofTheKey() ? "" : reason(answer));
                exchange.answered(answer);
            }

            @Override
            public void failed(boolean sent) {
                record(reason(sent, now() - check.t(), patience));
                exchange.failed(sent);
            }

            private void record(String reason) {
                site.checks().accept(
                        check.ended(reason.isEmpty() ? Probe.Result.OK : Probe.Result.FAILED, now(), node, reason));
            }
        }, newConnection);
    }
}

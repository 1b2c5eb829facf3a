package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.Dialect;
import dev.longhaul.chaos.product.request.Heard;
import dev.longhaul.chaos.product.request.RequestRun;
import dev.longhaul.chaos.product.request.SetupTrace;
import dev.longhaul.results.record.Masking;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Sends the requests of a client's operation straight to a node, without the emulated latency. */
final class DirectCall {
    private final DescribedNodes cluster;
    private final int node;
    private final Call call;
    private final RequestRun run;
    private final long deadline;
    private String request = "no request";

    DirectCall(DescribedNodes cluster, int node, Call call, Duration timeout) {
        this.cluster = cluster;
        this.node = node;
        this.call = call;
        run = cluster.dialect().start(cluster.declared(call));
        deadline = System.nanoTime() + timeout.toNanos();
    }

    Heard send() throws IOException, InterruptedException {
        return send(Optional.empty());
    }

    /** Sends an initial check, which a user may be following under this title. */
    Heard check(String title) throws IOException, InterruptedException {
        return send(Optional.of(title));
    }

    /** The latest request, without its secrets. */
    String request() {
        return cluster.shown(request);
    }

    /** See {@link RequestRun#problem}. */
    String problem() {
        return run.problem();
    }

    private Heard send(Optional<String> title) throws IOException, InterruptedException {
        boolean list = cluster.system.operations().get(Dialect.kind(call)).steps().size() > 1;
        Heard last = new Heard(node, call, request, HttpAnswer.of(404, ""), run.outcome(), -1, "", "");
        while (run.hasNext()) {
            HttpAsked asked = run.request();
            String step = list ? "[" + (run.index() + 1) + "]" : "";
            request = asked.toString();
            HttpAnswer response = title.isEmpty()
                    ? exchange(asked)
                    : SetupTrace.check(cluster.names, title.get() + step + " at " + cluster.names.label(node), asked,
                            () -> hideKept(exchange(asked)));
            int meaning = run.meaning(response);
            Answer outcome = run.accept(node, response);
            last = new Heard(node, call, title.isEmpty() ? "" : request(), response, outcome, meaning, step,
                    run.problem());
            if (!run.hasNext() && !outcome.ofTheKey()) {
                cluster.names.trace().ifPresent(trace -> trace.rejected(asked, response));
            }
        }
        return last;
    }

    private HttpAnswer exchange(HttpAsked asked) throws IOException, InterruptedException {
        Duration left = Duration.ofNanos(deadline - System.nanoTime());
        if (left.toMillis() <= 0) {
            throw new IOException("the operation timed out");
        }
        return cluster.send(node, asked, left);
    }

    /** A kept value may be a token. Masking a short ID would make the output unreadable. */
    private HttpAnswer hideKept(HttpAnswer response) {
        run.step().captures().values().stream().map(capture -> capture.from(response).strip())
                .filter(value -> response.status() < 400 && value.length() >= Masking.SHORTEST_REGISTERED)
                .forEach(cluster.names::hide);
        return response;
    }
}

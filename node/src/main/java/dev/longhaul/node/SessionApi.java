package dev.longhaul.node;

import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.function.Consumer;

/** {@code POST /sessions} and {@code DELETE /sessions/ID}: clients whose writes are applied once, however often they ask. */
final class SessionApi {
    private final Submitter submitter;
    private final OperationAnswers answers;

    SessionApi(Submitter submitter, OperationAnswers answers) {
        this.submitter = submitter;
        this.answers = answers;
    }

    void handle(RestRequest request, Consumer<FullHttpResponse> sink) {
        boolean one = request.path().size() == 2;
        String method = one ? "DELETE" : "POST";
        if (!request.method().equals(method)) {
            sink.accept(RestAnswer.methodNotAllowed(request.method(), method));
        } else if (one) {
            long session = RestRequest.number("the session ID", request.path().get(1), 1, Long.MAX_VALUE);
            submitter.submit(request, new KeyOperation.CloseSession(session, Long.MAX_VALUE), sink);
        } else {
            submitter.submit(request, KeyOperation.OpenSession.INSTANCE, answer -> opened(request, answer), sink);
        }
    }

    private FullHttpResponse opened(RestRequest request, Outcome answer) {
        return answer instanceof Outcome.Completed completed && completed.result() instanceof Result.Written written
                ? RestAnswer.json(HttpResponseStatus.OK, out -> out.writeNumberField("session", written.version()))
                : answers.response(request, KeyOperation.OpenSession.INSTANCE, answer);
    }
}

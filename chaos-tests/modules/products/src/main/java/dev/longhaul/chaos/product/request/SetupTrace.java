package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.product.descriptor.Ask;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.Protocols;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.Transcript.Exchange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One pass through a cluster's setup and initial checks, while a user works on the requests. It shows the exchanges,
 * and remembers the steps' responses for later passes, because a step such as an initialization succeeds only once.
 */
public final class SetupTrace {
    /** More time rarely cures a response that is no server error, and the user can try again. */
    private static final long AFTER_REJECTION = TimeUnit.SECONDS.toNanos(3);
    private static final long AFTER_OTHER = TimeUnit.SECONDS.toNanos(20);

    private final ClusterNames names;
    private final Transcript transcript;
    private final Map<String, HttpAnswer> responses;
    private volatile boolean hurried;
    private volatile boolean begun;
    private volatile boolean explainedHost;

    /** @param responses those of earlier passes, to which this one adds */
    public SetupTrace(ClusterNames names, Consumer<String> out, Map<String, HttpAnswer> responses) {
        this.names = names;
        this.responses = responses;
        transcript = new Transcript(out);
    }

    /** Shortens the retries. A request that is under way keeps its time, so that its response is not lost. */
    public void hurry() {
        hurried = true;
    }

    /** @param status of the latest response, or 0 */
    boolean givesUp(long waited, int status) {
        return hurried && waited > (status > 0 && status < 500 ? AFTER_REJECTION : AFTER_OTHER);
    }

    /** Whether the cluster has started far enough to get the file's own requests. */
    public boolean hasBegun() {
        return begun;
    }

    public void begin() {
        begun = true;
    }

    /** Returns the step's position under {@code setup}, from 1, or 0 for any other step. */
    private int number(SetUpStep step) {
        return step.indexIn(names.system().setUp()) + 1;
    }

    /** Variables stay unfilled, so that a new token does not repeat the steps that use it. */
    private static String text(SetUpStep step) {
        Ask ask = step.ask();
        Map<String, String> headers = new TreeMap<>();
        ask.headers().forEach((name, value) -> headers.put(name, value.text()));
        return String.join("\0", ask.method(), ask.path().text(), headers.toString(), ask.body().text());
    }

    private String key(SetUpStep step, String recipient) {
        return (step.at() == SetUpStep.At.ANY ? "" : recipient) + "\0" + text(step) + "\0"
                + names.system().setUp().stream().limit(number(step))
                        .map(SetupTrace::text).filter(text(step)::equals).count();
    }

    /** Ends a step with its earlier response, if that meets the step's present conditions. */
    public boolean replays(SetUpStep step, String recipient, Supplier<Map<String, String>> values) {
        HttpAnswer earlier = step.every() > 0 ? null : responses.get(key(step, recipient));
        if (earlier == null || !names.accept(step, earlier, values.get())) {
            return false;
        }
        if (step.captures().isEmpty()) {
            transcript.note(title(step, recipient) + ": done earlier");
        } else {
            transcript.show(
                    new Exchange(title(step, recipient) + ": done earlier", names.request(step.ask(), values.get()),
                            Optional.of(earlier), true, kept(step, earlier)),
                    names);
        }
        return true;
    }

    private String title(SetUpStep step, String recipient) {
        return (number(step) > 0 ? "setup[" + number(step) + "]" : "start") + " at " + recipient;
    }

    public void answered(SetUpStep step, String recipient, HttpAsked asked, HttpAnswer answer, boolean accepted) {
        if (number(step) > 0) {
            begin();
            if (accepted || answer.status() / 100 == 2) {
                responses.put(key(step, recipient), answer);
            }
        }
        transcript.show(new Exchange(title(step, recipient), asked, Optional.of(answer), !step.captures().isEmpty(),
                accepted ? kept(step, answer) : "not the expected response"), names);
        if (!accepted) {
            rejected(asked, answer);
        }
    }

    /** These are the statuses with which a virtual host turns away a request for another name. */
    public void rejected(HttpAsked asked, HttpAnswer answer) {
        if (!explainedHost && List.of(400, 404, 421).contains(answer.status()) && !asked.setsHost()
                && Protocols.of(asked.method()).overTls()) {
            explainedHost = true;
            transcript.note("  Longhaul does not send a URL's host. If the server needs it, add -H 'Host: NAME' or"
                    + " 'headers: {Host: NAME}'.");
        }
    }

    public void unanswered(SetUpStep step, String recipient, HttpAsked asked, IOException why) {
        if (number(step) > 0) {
            begin();
            transcript.show(new Exchange(title(step, recipient), asked, Optional.empty(), !step.captures().isEmpty(),
                    silence(asked, why)), names);
        }
    }

    private static String kept(SetUpStep step, HttpAnswer answer) {
        return step.captures().keySet().stream().map(name -> step.captures().get(name).from(answer).isEmpty()
                ? "found nothing for ${secret." + name + "}, so check 'keep'"
                : "kept ${secret." + name + "}").collect(Collectors.joining("; "));
    }

    private String silence(HttpAsked asked, IOException why) {
        String scheme = names.system().requirements().tls() ? " over HTTPS" : " over plain HTTP";
        return "no response" + (Protocols.of(asked.method()).overTls() ? scheme : "") + " ("
                + Objects.requireNonNullElse(why.getMessage(), "no connection") + ")";
    }

    /** One exchange with a node. */
    public interface Request {
        HttpAnswer send() throws IOException, InterruptedException;
    }

    /** Sends a request of the initial checks, and shows it if the cluster has a trace. */
    public static HttpAnswer check(ClusterNames names, String title, HttpAsked asked, Request request)
            throws IOException, InterruptedException {
        Optional<SetupTrace> trace = names.trace();
        trace.ifPresent(SetupTrace::begin);
        try {
            HttpAnswer answer = request.send();
            trace.ifPresent(
                    to -> to.transcript.show(new Exchange(title, asked, Optional.of(answer), false, ""), names));
            return answer;
        } catch (IOException why) {
            trace.ifPresent(to -> to.transcript
                    .show(new Exchange(title, asked, Optional.empty(), false, to.silence(asked, why)), names));
            throw why;
        }
    }
}

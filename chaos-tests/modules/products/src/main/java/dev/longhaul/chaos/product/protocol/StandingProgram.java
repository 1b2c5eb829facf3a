package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.cluster.CappedLog;
import dev.longhaul.chaos.cluster.RunNotes;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.ClientProgram;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.protocol.ProgramRequest.Outcome;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;

/**
 * A program that is there as long as it is needed: it is started again when it has ended, and what comes meanwhile waits for that. One thread starts it
 * and hands requests over, so that a program that takes no input holds up nobody but itself.
 */
final class StandingProgram implements AutoCloseable {
    static final String START = "start";
    static final String ECHO = "echo";
    private static final long START_WITHIN = 90_000_000_000L;
    private static final long ECHO_WITHIN = 5_000_000_000L;
    private static final int ECHOES = 200;
    private static final long TELLS_WITHIN = 3_000_000_000L;
    private static final long FIRST_PAUSE = 100_000_000;
    private static final long LONGEST_PAUSE = 5_000_000_000L;
    private static final long CLOSE_MILLIS = 3000;
    /** Above it those that nobody waits for are left out. */
    private static final int MOST_WAITING = 1000;
    private static final int NO_NODE = -1;

    /**
     * What is started, and for whom.
     *
     * @param start what it is told at its start, in braces
     * @param name for people
     * @param shown makes what it prints fit to be read: without secrets
     */
    record Start(ClientProgram program, ProgramHost.Starter process, String start, String name,
            UnaryOperator<String> shown) {}

    /** What the way to a program and back adds to a request, ns: half of the echoes took no longer, and 99 %. */
    record Added(long median, long most) {}

    private final Start what;
    private final RunNotes notes;
    private final CappedLog log;
    private final Thread keeper = new Thread(this::keep, "longhaul-program");
    private final Deque<ProgramRequest> waiting = new ArrayDeque<>();
    private ProgramProcess life;
    private boolean ready;
    private boolean closed;
    private DescriptorFailure never;
    private Optional<String> lastEnd = Optional.empty();

    StandingProgram(Start what, RunNotes notes) {
        this.what = what;
        this.notes = notes;
        log = notes.printed(what.name());
        keeper.setDaemon(true);
        keeper.start();
    }

    /** Waits for its first start. */
    synchronized void awaitReady() throws InterruptedException {
        while (!ready && never == null && !closed) {
            wait();
        }
        if (never != null) {
            throw never;
        }
        if (closed) {
            throw failure("was stopped before it was ready");
        }
    }

    /** Has it asked as soon as it takes requests. */
    ProgramRequest ask(HttpAsked asked, int node, long patience) {
        ProgramRequest request = new ProgramRequest(asked, node, patience);
        synchronized (this) {
            if (closed) {
                request.giveUp();
                return request;
            }
            if (waiting.size() > MOST_WAITING) {
                waiting.removeIf(other -> other.outcome().isDone());
            }
            waiting.addLast(request);
            notifyAll();
        }
        return request;
    }

    /** Measures what the way through it adds, without a node. Nothing else may be asked meanwhile. */
    Added measure() throws InterruptedException {
        long[] took = new long[2 * ECHOES];
        HttpAsked echo = new HttpAsked("", ECHO, Map.of(), "{}");
        for (int i = 0; i < took.length; i++) {
            long begun = System.nanoTime();
            Outcome outcome = await(ask(echo, NO_NODE, ECHO_WITHIN), ECHO_WITHIN);
            took[i] = System.nanoTime() - begun;
            if (outcome.answer().filter(answer -> answer.status() == 200).isEmpty()) {
                throw failure("must answer {\"do\":\"" + ECHO + "\"} immediately with {\"is\":\"done\"}, but it "
                        + (outcome.answer().isPresent()
                                ? "answered " + ProgramReply.quoted(outcome.answer().get().body())
                                : lastEnd()));
            }
        }
        long[] warm = Arrays.copyOfRange(took, ECHOES, took.length);
        Arrays.sort(warm);
        return new Added(warm[ECHOES / 2], warm[ECHOES * 99 / 100]);
    }

    /** What became of a request, which is given up after that time. */
    static Outcome await(ProgramRequest request, long nanos) throws InterruptedException {
        try {
            return request.outcome().get(nanos, TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            request.giveUp();
            return request.outcome().getNow(null);
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private DescriptorFailure failure(String why) {
        return new DescriptorFailure(what.program().place(), "'" + String.join(" ", what.program().command()) + "' "
                + what.shown().apply(why));
    }

    private void keep() {
        long pause = FIRST_PAUSE;
        try {
            while (!isClosed()) {
                long begun = System.nanoTime();
                String why = live();
                ended(why);
                if (isClosed()) {
                    return;
                }
                if (!isReady()) {
                    refuse(failure(why));
                    return;
                }
                log.add("--- Longhaul is restarting the client program, which " + what.shown().apply(why));
                notes.count("client_programs_started_again", what.name(), "the program " + what.shown().apply(why));
                pause = System.nanoTime() - begun > LONGEST_PAUSE ? FIRST_PAUSE : Math.min(2 * pause, LONGEST_PAUSE);
                rest(pause);
            }
        } catch (InterruptedException over) {
            // nobody needs it any more
        } finally {
            giveUpAll();
        }
    }

    /** From its start to its end; what it did then. */
    private String live() throws InterruptedException {
        try (ProgramProcess now = new ProgramProcess(what.process().start(), line -> log.add(what.shown().apply(line)),
                this::wake)) {
            synchronized (this) {
                life = now;
            }
            ProgramRequest start = new ProgramRequest(new HttpAsked("", START, Map.of(), what.start()), NO_NODE,
                    START_WITHIN);
            now.ask(start);
            Outcome said = await(start, START_WITHIN);
            if (now.end().isPresent() || said.answer().isEmpty()) {
                return now.end().orElse("did not answer {\"do\":\"" + START + "\"} within "
                        + TimeUnit.NANOSECONDS.toSeconds(START_WITHIN) + " s. The program must print"
                        + " {\"id\":1,\"is\":\"done\"} as soon as it accepts operations, even if no node is reachable")
                        + printed(now);
            }
            if (said.answer().get().status() != 200) {
                return "failed to start: it answered " + ProgramReply.quoted(said.answer().get().body()) + printed(now);
            }
            begun();
            for (ProgramRequest next = next(now); next != null; next = next(now)) {
                now.ask(next);
            }
            return now.end().orElse("was stopped") + printed(now);
        } catch (IOException none) {
            return "cannot be started: " + none.getMessage();
        }
    }

    private static String printed(ProgramProcess life) throws InterruptedException {
        String words = life.lastWords();
        return words.isEmpty() ? "" : ". Last output: " + words;
    }

    /** Waits for something to ask; null when it has ended, or is to. */
    private synchronized ProgramRequest next(ProgramProcess now) throws InterruptedException {
        while (waiting.isEmpty() && !closed && now.end().isEmpty()) {
            wait();
        }
        return closed || now.end().isPresent() ? null : waiting.pollFirst();
    }

    private synchronized void begun() {
        ready = true;
        notifyAll();
    }

    private synchronized void ended(String why) {
        lastEnd = Optional.of(why);
        notifyAll();
    }

    /** Why it has no answer. */
    private synchronized String lastEnd() throws InterruptedException {
        long until = System.nanoTime() + TELLS_WITHIN;
        for (long left = TELLS_WITHIN; left > 0 && lastEnd.isEmpty(); left = until - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return lastEnd.orElse("did not respond");
    }

    private synchronized boolean isReady() {
        return ready;
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private synchronized void wake() {
        notifyAll();
    }

    private synchronized void refuse(DescriptorFailure why) {
        never = why;
        notifyAll();
    }

    private synchronized void rest(long nanos) throws InterruptedException {
        long until = System.nanoTime() + nanos;
        for (long left = nanos; left > 0 && !closed; left = until - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    private synchronized void giveUpAll() {
        closed = true;
        waiting.forEach(ProgramRequest::giveUp);
        waiting.clear();
        notifyAll();
    }

    /** Ends it. One that does not end by itself, or takes no input, is killed. */
    @Override
    public void close() {
        ProgramProcess last;
        synchronized (this) {
            closed = true;
            last = life;
            notifyAll();
        }
        try {
            keeper.join(CLOSE_MILLIS);
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        }
        if (keeper.isAlive() && last != null) {
            last.kill();
        }
    }
}

package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.cluster.ShortText;
import dev.longhaul.chaos.product.protocol.ProgramReply.NoReply;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * One process of a program, from its start to its end. It ends by itself, or is ended for what it prints: whatever it was asked then has no answer.
 */
final class ProgramProcess implements AutoCloseable {
    static final int MOST_ANSWER = 1 << 20;
    private static final int MOST_PRINTED = 10_000;
    private static final int MOST_UNANSWERED = 10_000;
    private static final int LAST_WORDS = 5;
    private static final long GRACE_SECONDS = 2;
    private static final long LAST_WORDS_MILLIS = 500;

    private final Process process;
    private final OutputStream input;
    private final Consumer<String> printed;
    private final Runnable ended;
    private final Map<Long, ProgramRequest> underWay = new ConcurrentHashMap<>();
    private final AtomicLong asked = new AtomicLong();
    private final Deque<String> lastWords = new ArrayDeque<>();
    private final Thread errors;
    private volatile Optional<String> end = Optional.empty();

    /**
     * @param printed takes what it prints beside its answers
     * @param ended told when it has ended
     */
    ProgramProcess(Process process, Consumer<String> printed, Runnable ended) {
        this.process = process;
        this.printed = printed;
        this.ended = ended;
        input = process.getOutputStream();
        errors = begin("errors", this::readErrors);
        begin("answers", this::readAnswers);
    }

    private Thread begin(String what, Runnable work) {
        Thread thread = new Thread(work, "longhaul-program-" + what);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** What it did that ended it, as a part of a sentence; empty while it goes on. */
    Optional<String> end() {
        return end;
    }

    /** Asks it; waits as long as it takes no input. */
    void ask(ProgramRequest request) {
        if (!request.begin()) {
            return;
        }
        long id = asked.incrementAndGet();
        underWay.put(id, request);
        if (underWay.size() > MOST_UNANSWERED) {
            end("left " + MOST_UNANSWERED + " requests unanswered");
            return;
        }
        try {
            input.write(request.line(id).getBytes(StandardCharsets.UTF_8));
            input.flush();
        } catch (IOException closed) {
            // whoever reads its answers learns why
        }
        if (end.isPresent()) {
            request.giveUp();
        }
    }

    private void readAnswers() {
        String why;
        try (InputStream answered = process.getInputStream()) {
            ShortLines lines = new ShortLines(answered, MOST_ANSWER);
            long answers = 0;
            for (String line = lines.next(); line != null; line = lines.next()) {
                if (line.length() >= MOST_ANSWER) {
                    throw new NoReply("printed a line of more than " + MOST_ANSWER + " bytes");
                }
                ProgramReply reply = ProgramReply.read(line);
                if (reply.id() < 1 || reply.id() > asked.get() || ++answers > asked.get()) {
                    throw new NoReply("printed " + ProgramReply.quoted(line)
                            + ", which does not answer any pending request");
                }
                Optional.ofNullable(underWay.remove(reply.id())).ifPresent(request -> {
                    if (reply.saysNothing()) {
                        request.giveUp();
                    } else {
                        request.answered(reply.answer());
                    }
                });
            }
            why = ended();
        } catch (NoReply wrong) {
            why = wrong.getMessage();
        } catch (IOException closed) {
            why = ended();
        }
        end(why);
    }

    private void end(String why) {
        synchronized (this) {
            end = end.or(() -> Optional.of(why));
        }
        kill();
        underWay.values().forEach(ProgramRequest::giveUp);
        ended.run();
    }

    private String ended() {
        try {
            if (!process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS)) {
                return "closed its standard output";
            }
            // The kill that follows closes the stream, which may still hold the last errors.
            errors.join(LAST_WORDS_MILLIS);
            return "exited with status " + process.exitValue();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return "was stopped";
        }
    }

    private void readErrors() {
        try (InputStream logged = process.getErrorStream()) {
            ShortLines lines = new ShortLines(logged, MOST_PRINTED);
            for (String line = lines.next(); line != null; line = lines.next()) {
                printed.accept(line);
                synchronized (lastWords) {
                    lastWords.addLast(ShortText.beginning(line.strip()));
                    if (lastWords.size() > LAST_WORDS) {
                        lastWords.removeFirst();
                    }
                }
            }
        } catch (IOException closed) {
            // it has ended
        }
    }

    /** The last that it has printed beside its answers, in one line. */
    String lastWords() throws InterruptedException {
        if (end.isPresent()) {
            errors.join(LAST_WORDS_MILLIS);
        }
        synchronized (lastWords) {
            return String.join(" | ", lastWords);
        }
    }

    /** At once, with all that it has started. */
    void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    /** Tells it to end, by the end of its input, and gives it a while. */
    @Override
    public void close() {
        try {
            input.close();
        } catch (IOException gone) {
            // that is what was wanted
        }
        try {
            process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        }
        kill();
    }
}

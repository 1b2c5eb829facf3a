package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.record.Masking;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The output of a run, shared by all its threads: whole lines, and on a terminal a progress bar below them. The bar
 * is redrawn with carriage returns, so the output never contains escape codes.
 */
public final class Console {
    private static final long REDRAW_MILLIS = 500;
    /** A line appears each minute, even if a tick comes late. */
    private static final long LONGEST_SILENCE = 55_000_000_000L;
    /** The terminal echoes Ctrl-C as two characters behind the bar. */
    private static final int ECHO = 2;

    private final PrintStream out;
    private final long begun = System.nanoTime();
    private Display display = Display.LOG;
    /** The phase under way; null between phases. */
    private Supplier<Progress> phase;
    /** The steps under way within the phase. The bar shows the first. */
    private final List<Supplier<Progress>> steps = new CopyOnWriteArrayList<>();
    private Supplier<List<String>> activities = List::of;
    private int drawn;
    private long lastLine = begun;
    private boolean ended;

    public Console(PrintStream out) {
        this.out = out;
    }

    /** Chooses the display; returns itself. */
    public synchronized Console showing(Display chosen) {
        display = chosen;
        return this;
    }

    public synchronized boolean verbose() {
        return display.verbose();
    }

    /** Shows the progress of a phase until {@link #endPhase()}. */
    public void beginPhase(Supplier<Progress> progress) {
        beginPhase(progress, List::of);
    }

    /** @param waits lines that say what the phase is waiting for, which follow a long silence */
    public synchronized void beginPhase(Supplier<Progress> progress, Supplier<List<String>> waits) {
        phase = progress;
        activities = waits;
        Thread ticker = new Thread(() -> follow(progress), "longhaul-progress");
        ticker.setDaemon(true);
        ticker.start();
    }

    /** Runs a long step of the current phase, and shows the step's progress meanwhile. */
    public void during(Supplier<Progress> progress, Runnable step) {
        steps.add(progress);
        try {
            step.run();
        } finally {
            steps.remove(progress);
        }
    }

    /** Work that may read or write the run directory. */
    public interface Work<T> {
        T run() throws IOException;
    }

    /** Runs long work outside any phase, and breaks its silences with a line such as "Still writing the report." */
    public <T> T stillBusy(String activity, Work<T> work) throws IOException {
        ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor();
        try {
            ticker.scheduleWithFixedDelay(() -> breakSilence(System.nanoTime(), () -> activity), REDRAW_MILLIS,
                    REDRAW_MILLIS, TimeUnit.MILLISECONDS);
            return work.run();
        } finally {
            ticker.shutdownNow();
        }
    }

    synchronized void breakSilence(long now, Supplier<String> activity) {
        if (now - lastLine > LONGEST_SILENCE) {
            line("Still " + activity.get() + ".");
        }
    }

    private Progress progress() {
        return steps.stream().findFirst().orElse(phase).get();
    }

    public synchronized void endPhase() {
        erase();
        phase = null;
        notifyAll();
    }

    private synchronized void follow(Supplier<Progress> progress) {
        try {
            while (phase == progress && !ended) {
                tick(System.nanoTime());
                wait(REDRAW_MILLIS);
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    /** Redraws the bar, and breaks a long silence unless the bar says all that is known. */
    synchronized void tick(long now) {
        draw();
        if (phase != null && now - lastLine > LONGEST_SILENCE) {
            List<String> waits = activities.get();
            if (display.terminal().isEmpty() || !waits.isEmpty()) {
                line("Still running: " + progress().text() + ".");
                waits.forEach(wait -> block("  " + wait));
            }
        }
    }

    private void draw() {
        if (phase != null && !ended) {
            display.terminal().ifPresent(terminal -> {
                String bar = progress().bar();
                terminal.print("\r" + bar + " ".repeat(Math.max(0, drawn - bar.length())));
                terminal.flush();
                drawn = Math.max(drawn, bar.length());
            });
        }
    }

    private void erase() {
        if (drawn > 0) {
            PrintStream terminal = display.terminal().orElseThrow();
            terminal.print("\r" + " ".repeat(drawn + ECHO) + "\r");
            terminal.flush();
            drawn = 0;
        }
    }

    /** A line with the time since the start. */
    public synchronized void line(String text) {
        block("[" + Progress.clock(System.nanoTime() - begun) + "] " + text);
    }

    /** A line that only a log shows: a terminal has the progress bar, and a verbose run has a line per trial. */
    public synchronized void progress(String text) {
        if (!verbose() && display.terminal().isEmpty()) {
            line(text);
        }
    }

    /** A line that only a verbose run shows. */
    public synchronized void detail(String text) {
        if (verbose()) {
            line(text);
        }
    }

    /** A block as it is. */
    public synchronized void block(String text) {
        if (!ended) {
            erase();
            out.println(Masking.apply(text));
            out.flush();
            lastLine = System.nanoTime();
            draw();
        }
    }

    /** A block, and below it where the failure came from. */
    public void failure(String text, Throwable failure) {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace, true));
        block(text + System.lineSeparator() + trace);
    }

    /** A block after which nothing is told: what fails from then on fails because the run is being stopped. */
    public synchronized void last(String text) {
        endPhase();
        block(text);
        ended = true;
    }

    /** Prints a block even after {@link #last}. */
    public synchronized void afterLast(String text) {
        ended = false;
        last(text);
    }

    /** For example "1.62 s" or "84 ms": three digits at the most. */
    public static String time(long nanos) {
        double seconds = nanos / 1e9;
        if (seconds >= 99.95) {
            return String.format(Locale.ROOT, "%.0f s", seconds);
        }
        if (seconds >= 9.995) {
            return String.format(Locale.ROOT, "%.1f s", seconds);
        }
        if (seconds >= 0.9995) {
            return String.format(Locale.ROOT, "%.2f s", seconds);
        }
        return nanos >= 9_950_000
                ? String.format(Locale.ROOT, "%.0f ms", nanos / 1e6)
                : String.format(Locale.ROOT, "%.1f ms", nanos / 1e6);
    }
}

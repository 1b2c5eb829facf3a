package dev.longhaul.chaos.runner.host;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * The optimising compiler of the virtual machine, C2. On two cores it takes about half of the processor time of a simulation's first minute, and pays
 * off after two; much earlier where it is told at the start to inline short methods alone, as {@code bin/longhaul} does. No archive can bring an option
 * for it, so the machine is asked to leave it out while it runs.
 */
public final class Optimiser {
    private static final String DIRECTIVES = "[{match: \"*.*\", c2: {Exclude: true}}]";

    /** A property of the start script: {@code thrifty} where the compiler has got its options. */
    private static final String PROPERTY = "longhaul.optimiser";

    private Optimiser() {
    }

    /**
     * Leaves it out of work that is over before it pays off.
     *
     * @param size of the work
     * @param few up to here it does not
     * @param fewThrifty the same where it inlines short methods alone
     */
    public static void leaveOutOf(long size, long few, long fewThrifty) {
        if (size <= ("thrifty".equals(System.getProperty(PROPERTY)) ? fewThrifty : few)) {
            leaveOut();
        }
    }

    /** From now on nothing more is compiled by it; returns at once. Another kind of virtual machine does as it did. */
    public static void leaveOut() {
        beginToAsk();
    }

    /**
     * Leaves it out for a while: beside trials in real time it takes a core from links and nodes, for up to a second at a time.
     *
     * @return lets it in again, for what has not been compiled meanwhile
     */
    static Runnable pause() {
        CompletableFuture<Void> asked = beginToAsk();
        return () -> {
            asked.join();
            try {
                command("compilerDirectivesRemove", new Object[0], new String[0]);
            } catch (JMException | RuntimeException stays) {
                // the rest takes longer, and gives the same
            }
        };
    }

    private static CompletableFuture<Void> beginToAsk() {
        return CompletableFuture.runAsync(Optimiser::ask, work -> {
            Thread asking = new Thread(work, "longhaul-optimiser");
            asking.setDaemon(true);
            asking.start();
        });
    }

    private static void command(String name, Object[] arguments, String[] types) throws JMException {
        ManagementFactory.getPlatformMBeanServer().invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"),
                name, arguments, types);
    }

    private static void ask() {
        try {
            Path file = Files.createTempFile("longhaul-directives", ".json");
            try {
                Files.writeString(file, DIRECTIVES);
                command("compilerDirectivesAdd",
                        new Object[]{new String[]{file.toString()}}, new String[]{String[].class.getName()});
            } finally {
                Files.delete(file);
            }
        } catch (IOException | JMException | RuntimeException nothingSaved) {
            // the run takes longer, and gives the same
        }
    }
}

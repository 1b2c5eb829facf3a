package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.Operation.Kind;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.request.Heard;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Asks a cluster that serves what its clients are going to ask, before anything is measured: who leads, a write, and reads of it. Where the descriptor
 * makes something else of the answers than what was just done it is to blame, not the system, and the place is named. What is wrong has to stay wrong
 * for a while: a system that has just started may be between two leaders.
 */
final class Preflight {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final int ATTEMPTS = 3;
    private static final long PAUSE_MILLIS = 100;

    /** Has a node answer one call. */
    interface Asking {
        Heard ask(int node, Call call, Duration within) throws IOException, InterruptedException;
    }

    /**
     * What depends on who says that he leads.
     *
     * @param any whether anybody has to: clients look for him
     * @param one whether nobody else may: all that is known of leaders is what nodes say
     */
    record Needed(boolean any, boolean one) {}

    private final Blame blame;
    private final Needed needed;
    private final int size;
    private final long staysWrong;
    private final Asking asking;
    private final String key = "longhaul-" + UUID.randomUUID().toString().substring(0, 8) + "-rehearsal";

    /** @param staysWrong nanoseconds for which an answer has to be wrong */
    Preflight(Blame blame, Needed needed, int size, long staysWrong, Asking asking) {
        this.needed = needed;
        this.staysWrong = staysWrong;
        this.blame = blame;
        this.size = size;
        this.asking = asking;
    }

    /** Goes through all of it; nothing is measured of a system that fails. */
    void run(long leaderWithin) throws InterruptedException {
        for (int leader = leaders(leaderWithin).get(0);;) {
            try {
                play(leader);
                return;
            } catch (DescriptorFailure wrong) {
                int next = leaders(leaderWithin).get(0);
                if (next == leader) {
                    throw wrong;
                }
                leader = next;
            }
        }
    }

    private void play(int leader) throws InterruptedException {
        Heard first = written(leader, "first");
        Heard read = read(leader, false, "first");
        Heard second = written(leader, "second");
        versions(first, read, second);
        nothingIsNothing(leader);
        if (blame.system().operations().containsKey(Kind.STALE_GET)) {
            read(leader, true, "second");
        }
    }

    /**
     * The nodes that say that they lead; where clients ask others, and nobody says it, those that take writes.
     *
     * @param within nanoseconds that the system has for electing one
     */
    List<Integer> leaders(long within) throws InterruptedException {
        long begun = System.nanoTime();
        long wrongSince = 0;
        while (true) {
            List<Heard> told = all(new Call.Status());
            List<Integer> leaders = told.stream().filter(Heard::leads).map(Heard::node).toList();
            if (leaders.size() == 1 || leaders.size() > 1 && !needed.one()) {
                return leaders;
            }
            List<Heard> writes = leaders.isEmpty() ? all(put("first")) : List.of();
            List<Integer> served = writes.stream().filter(Heard::done).map(Heard::node).toList();
            if (!served.isEmpty() && !needed.any()) {
                return served;
            }
            boolean wrong = !served.isEmpty() || leaders.size() > 1;
            wrongSince = wrong ? wrongSince == 0 ? System.nanoTime() : wrongSince : 0;
            if (wrong && System.nanoTime() - wrongSince > staysWrong) {
                throw leaders.isEmpty() ? blame.nobodyLeads(told, served.get(0)) : blame.severalLead(told, leaders);
            }
            if (System.nanoTime() - begun > within) {
                throw blame.nobodyServes(writes.stream().findFirst().or(() -> told.stream().findFirst()));
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    /**
     * The one node that says that it leads, when a fault is over; empty where none or several do, which may be so.
     *
     * @throws DescriptorFailure if writes are done and nobody says that it leads
     */
    OptionalInt leaderAfterFault() throws InterruptedException {
        long begun = System.nanoTime();
        while (true) {
            List<Heard> told = all(new Call.Status());
            List<Integer> leaders = told.stream().filter(Heard::leads).map(Heard::node).toList();
            if (!leaders.isEmpty()) {
                return leaders.size() == 1 ? OptionalInt.of(leaders.get(0)) : OptionalInt.empty();
            }
            Optional<Heard> served = all(put("later")).stream().filter(Heard::done).findFirst();
            if (served.isEmpty() || told.isEmpty() || !needed.any()) {
                return OptionalInt.empty();
            }
            if (System.nanoTime() - begun > staysWrong) {
                throw blame.nobodyLeads(told, served.get().node());
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    /** What each node answers; those that do not are left out. */
    private List<Heard> all(Call call) throws InterruptedException {
        List<Heard> answers = new ArrayList<>();
        for (int node = 0; node < size; node++) {
            try {
                answers.add(asking.ask(node, call, PATIENCE));
            } catch (IOException silent) {
                // it may be starting
            }
        }
        return answers;
    }

    private Call.Put put(String value) {
        return new Call.Put(key, key + "-" + value, PATIENCE.toNanos());
    }

    private Heard written(int leader, String value) throws InterruptedException {
        return until(leader, put(value), Heard::done).orElseThrow(heard -> blame.notWritten(heard));
    }

    private Heard read(int leader, boolean stale, String value) throws InterruptedException {
        String wanted = put(value).value();
        return until(leader, new Call.Get(key, stale, PATIENCE.toNanos()),
                heard -> heard.done() && heard.said().body().equals(wanted))
                .orElseThrow(heard -> blame.notRead(heard, wanted));
    }

    /** Checks hold a read to be old by its version. */
    private void versions(Heard first, Heard read, Heard second) {
        long written = first.said().version();
        if (written > 0 && read.said().version() > 0 && written != read.said().version()) {
            throw blame.otherVersion(read, written);
        }
        if (written > 0 && second.said().version() <= written) {
            throw blame.noNewVersion(second, written);
        }
    }

    private void nothingIsNothing(int leader) throws InterruptedException {
        until(leader, new Call.Get(key + "-nowhere", false, PATIENCE.toNanos()),
                heard -> heard.said().kind() != Answer.Kind.DONE || heard.said().body().isEmpty())
                .orElseThrow(heard -> blame.somethingInNothing(heard));
    }

    private Outcome until(int node, Call call, Predicate<Heard> right) throws InterruptedException {
        long begun = System.nanoTime();
        Heard last = null;
        IOException silence = null;
        for (int attempt = 1; attempt <= ATTEMPTS || System.nanoTime() - begun < staysWrong; attempt++) {
            try {
                last = asking.ask(node, call, PATIENCE);
                if (right.test(last)) {
                    return new Outcome(last, true);
                }
            } catch (IOException silent) {
                silence = silent;
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        if (last == null) {
            throw blame.silent(node, silence);
        }
        return new Outcome(last, false);
    }

    /** The last answer, and whether it was right. */
    private record Outcome(Heard heard, boolean right) {
        private interface Told {
            SystemFailure of(Heard wrong);
        }

        Heard orElseThrow(Told told) {
            if (!right) {
                throw told.of(heard);
            }
            return heard;
        }
    }
}

package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.record.Timeouts;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The rules of etcd's tuning guide. */
final class EtcdRules implements ProductFamily {
    private static final long RTTS_PER_TIMEOUT = 10;
    /** The floor of aggressive advice. The Raft thesis (chapter 9) recommends 10 to 20 times the one-way latency. */
    private static final long AGGRESSIVE_RTTS_PER_TIMEOUT = 5;
    /** Election timeouts in heartbeats. etcd refuses to start with fewer than 5. */
    private static final long[] HEARTBEATS = {RTTS_PER_TIMEOUT, 15, 20, 30, 50, 100};
    /** Up to this count, half the heartbeat is tried too. The guide allows half an RTT, and beyond it adds little. */
    private static final long MOST_TO_HALVE = 20;
    private static final long HEARTBEAT_STEP = 10_000_000;

    private final Timing timing = SystemFiles.load("etcd").timing().orElseThrow();
    private final long longestRtt = timing.longest() / RTTS_PER_TIMEOUT;

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public Choice defaultChoice() {
        return Choice.of(timing, timing.usual());
    }

    @Override
    public List<String> systems() {
        return List.of("etcd");
    }

    @Override
    public Choice choice(Timeouts range) {
        return Choice.of(timing, range);
    }

    @Override
    public Choice vendorChoice(long rtt) {
        return choice(heartbeat(rtt), RTTS_PER_TIMEOUT);
    }

    @Override
    public List<Choice> candidates(long rtt, boolean aggressive) {
        long heartbeat = heartbeat(rtt);
        Stream<Choice> shorter = TunedProduct.etcd().choices().stream()
                .filter(choice -> aggressive && electionTimeout(choice) >= AGGRESSIVE_RTTS_PER_TIMEOUT * rtt
                        && electionTimeout(choice) < RTTS_PER_TIMEOUT * heartbeat);
        return Stream.concat(shorter, LongStream.of(HEARTBEATS).filter(count -> count * heartbeat <= timing.longest())
                .boxed().flatMap(count -> count > MOST_TO_HALVE
                        ? Stream.of(choice(heartbeat, count))
                        : Stream.of(choice(heartbeat, count), choice(heartbeat / 2, 2 * count))))
                .toList();
    }

    /** The RTT, rounded up. The guide gives no reason to go below the default on a fast network. */
    private long heartbeat(long rtt) {
        long rounded = (rtt + HEARTBEAT_STEP - 1) / HEARTBEAT_STEP * HEARTBEAT_STEP;
        return Math.min(longestRtt, Math.max(timing.usual().heartbeat(), rounded));
    }

    private Choice choice(long heartbeat, long heartbeats) {
        long timeout = heartbeats * heartbeat;
        return Choice.of(timing, new Timeouts(timeout, Math.round(timeout * timing.spread()), heartbeat));
    }

    /** A follower can time out one heartbeat before the configured timeout. */
    @Override
    public long electionTimeout(Choice choice) {
        return choice.timeouts().min() + choice.timeouts().heartbeat();
    }

    @Override
    public boolean electsAfterDiskStall() {
        return true;
    }

    @Override
    public String label(Choice choice) {
        return choice.words();
    }

    @Override
    public String shortLabel(Choice choice) {
        return "timeout " + Numbers.duration(electionTimeout(choice)) + ", heartbeat "
                + Numbers.duration(choice.timeouts().heartbeat());
    }

    @Override
    public String rule(long rtt) {
        return "etcd's tuning guide recommends a heartbeat interval of about one RTT and an election timeout of at "
                + "least " + RTTS_PER_TIMEOUT + " RTTs. At an RTT of " + Numbers.duration(rtt)
                + ", the default election timeout " + (departure(defaultChoice(), rtt).isEmpty()
                        ? "follows that recommendation."
                        : "is shorter than the guide recommends.");
    }

    @Override
    public Optional<String> departure(Choice choice, long rtt) {
        long timeout = electionTimeout(choice);
        return timeout >= RTTS_PER_TIMEOUT * rtt
                ? Optional.empty()
                : Optional.of("This setting departs from etcd's rule: its election timeout is only "
                        + Numbers.significant(Math.floor(10.0 * timeout / rtt) / 10) + " RTTs instead of "
                        + RTTS_PER_TIMEOUT + ".");
    }

    @Override
    public List<String> exceededLimits(long rtt) {
        return rtt <= longestRtt
                ? List.of()
                : List.of("etcd's election timeout is at most " + Numbers.duration(timing.longest())
                        + ", which suits an RTT of up to " + Numbers.duration(longestRtt) + ".");
    }

    @Override
    public List<String> changes(Choice choice) {
        return List.of("add to the command of every member: " + choice.words());
    }

    @Override
    public List<String> sources() {
        return List.of("https://etcd.io/docs/v3.5/tuning/");
    }
}

package dev.longhaul.chaos.simulator.fuzz;

import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.Site;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Where the nodes and clients of a case are, and how far apart: each is at a place, and between two places there is a delay, which may be
 * another one on the way back.
 *
 * @param nodes place of each node
 * @param clients place of each client
 * @param delays from place to place, and within a place, one way, nanoseconds
 * @param jitter half-width of each delay's uniform jitter, as a share of the delay, 0 to 1
 */
record Topology(List<Integer> nodes, List<Integer> clients, List<List<Long>> delays, double jitter) {
    private static final long MILLI = 1_000_000;
    private static final long[] DELAYS = {100_000, MILLI, 10 * MILLI, 40 * MILLI};
    private static final double[] JITTERS = {0, 0.25, 0.25, 1};
    private static final double CALM_JITTER = 0.25;
    private static final int MOST_PLACES = 4;

    Topology {
        nodes = List.copyOf(nodes);
        clients = List.copyOf(clients);
        delays = delays.stream().map(List::copyOf).toList();
    }

    /** Every second one has all in one place, where all delays are alike. */
    static Topology draw(RandomGenerator random, int nodes, int clients) {
        int places = random.nextBoolean() ? 1 : 2 + random.nextInt(MOST_PLACES - 1);
        boolean oneWay = random.nextInt(4) == 0;
        long[][] delays = new long[places][places];
        for (int from = 0; from < places; from++) {
            for (int to = 0; to <= from; to++) {
                delays[from][to] = DELAYS[random.nextInt(from == to && places > 1 ? 2 : DELAYS.length)];
                delays[to][from] = oneWay && from != to ? DELAYS[random.nextInt(DELAYS.length)] : delays[from][to];
            }
        }
        return new Topology(draws(random, nodes, places), draws(random, clients, places),
                Stream.of(delays).map(row -> LongStream.of(row).boxed().toList()).toList(),
                JITTERS[random.nextInt(JITTERS.length)]);
    }

    private static List<Integer> draws(RandomGenerator random, int count, int bound) {
        return IntStream.range(0, count).mapToObj(i -> random.nextInt(bound)).toList();
    }

    /** One way, nanoseconds. */
    long delay(LinkId link) {
        return delays.get(place(link.from())).get(place(link.to()));
    }

    private int place(Site site) {
        return (site.isNode() ? nodes : clients).get(site.index());
    }

    /** Half-width of the jitter of a delay, nanoseconds. */
    long jitter(long delay) {
        return (long) (delay * jitter);
    }

    /** The longest delay, nanoseconds. */
    long longest() {
        return delays.stream().flatMap(List::stream).mapToLong(Long::longValue).max().orElse(0);
    }

    /** The same places, none farther apart than this and with a jitter that leaves delays alike. */
    Topology within(long most) {
        return new Topology(nodes, clients,
                delays.stream().map(row -> row.stream().map(delay -> Math.min(delay, most)).toList()).toList(),
                Math.min(jitter, CALM_JITTER));
    }

    /** For people: who is where, and the delays from each place to each. */
    String text() {
        StringBuilder text = new StringBuilder();
        for (int place = 0; place < delays.size(); place++) {
            text.append(place == 0 ? "" : " | ");
            append(text, 'n', nodes, place);
            append(text, 'c', clients, place);
            text.append("to");
            for (long delay : delays.get(place)) {
                text.append(String.format(Locale.ROOT, " %.1f", delay / 1e6));
            }
        }
        return text + String.format(Locale.ROOT, " ms, jitter %.0f%%", 100 * jitter);
    }

    private static void append(StringBuilder text, char letter, List<Integer> sites, int place) {
        for (int i = 0; i < sites.size(); i++) {
            if (sites.get(i) == place) {
                text.append(letter).append(i).append(' ');
            }
        }
    }
}
